import { ActionIcon, Button, Group, Menu, TextInput } from '@mantine/core';
import type { ReactNode, Ref } from 'react';
import { useEffect, useState } from 'react';
import { hasCode } from '../api/problem';
import { queries } from '../api/queries';
import type { RequestDraft } from '../api/requests';
import { leaveRequest, protection } from '../api/requests';
import { useChange } from '../api/use-change';
import { Audience } from '../shell/audience';
import { PublishButton } from '../shell/publish-button';
import { ChangeButton } from '../ui/change-button';
import { Icon } from '../ui/icons';
import { Trouble } from '../ui/trouble';
import { useDecision } from '../ui/use-decision';
import { approvalsOf, tellAsked } from './asked';
import type { Times } from './chosen-times';
import { ChosenTimes, mistakeIn, noTimes, toRequest } from './chosen-times';
import { useProtection } from './use-protection';

/** Publish normally (immediately or on approval), on a schedule, or as an emergency change that bypasses approval. */
type Way = 'usual' | keyof Times | 'emergency';

interface PublishWaysProps {
  readonly projectId: string;
  /** The label of the button that applies the change immediately. */
  readonly label: string;
  readonly onPublish: (emergency?: string) => void;
  readonly isPublishing: boolean;
  /** The error from the last attempt, if any. */
  readonly error: unknown;
  /** Builds a change request for the same change. */
  readonly wanted: () => RequestDraft | Promise<RequestDraft>;
  /** Called after a change request is opened. */
  readonly onAsked: () => void;
  /** Undefined if there is no previous step. */
  readonly onBack?: (() => void) | undefined;
  readonly back?: string;
  /** Set if the node has already decided. Otherwise the project's protection applies. */
  readonly needsApproval?: boolean | undefined;
  readonly hindrance?: string | undefined;
  readonly disabled?: boolean;
  /** False while the last edit is being validated, so `disabledReason` may be stale. */
  readonly isChecked?: boolean;
  readonly color?: string;
  readonly title?: string;
  readonly ref?: Ref<HTMLButtonElement>;
  /** Shown before the buttons, in place of the connected instances. */
  readonly children?: ReactNode;
}

/** The footer of a dialog that changes configs. Publishes immediately or opens a change request. */
export function PublishWays({ projectId, label, error, wanted, onPublish, onAsked, ...props }: PublishWaysProps) {
  const { hindrance, disabled = false, isChecked = true, children = <Audience projectId={projectId} /> } = props;
  const { isKnown, approvals, mayBeUrgent } = useProtection(projectId);
  const [way, setWay] = useState<Way>('usual');
  /** Whether the user has just returned from another mode, so that the focus can be restored. */
  const [isBack, setIsBack] = useState(false);
  const [times, setTimes] = useState(noTimes);
  const [reason, setReason] = useState('');
  const isRefused = hasCode(error, 'approval-required');
  // The project was protected after the page loaded its protection settings.
  useEffect(() => void (isRefused && queries.invalidateQueries(protection(projectId))), [isRefused, projectId]);
  const ask = useChange(
    async (_input: undefined, header) => leaveRequest({ ...(await wanted()), ...toRequest(times) }, header),
    { changes: [], isQuiet: true, onDone: (request) => (tellAsked(request), onAsked()) },
  );
  const isUrgent = way === 'emergency';
  const isTimed = way === 'publishAt' || way === 'until';
  // An undo that needs no approval right now does need it when scheduled.
  const needsApproval = isRefused || ((isTimed ? undefined : props.needsApproval) ?? approvals > 0);
  const isAtOnce = isUrgent || (way === 'usual' && !needsApproval);
  const missing = isUrgent && reason.trim() === '' ? 'Enter a reason' : isTimed ? missingIn(times) : undefined;
  const why = hindrance ?? missing;
  const isHindered = disabled || why !== undefined;
  const { decide, isWaiting } = useDecision(isChecked, () => {
    if (isHindered) return;
    if (isAtOnce) onPublish(isUrgent ? reason.trim() : undefined);
    else ask.mutate(undefined);
  });
  const choose = (next: Way): void => {
    setWay(next);
    setIsBack(next === 'usual');
    setTimes(noTimes);
    ask.reset();
  };
  const button = {
    // A submit button, so that Enter in a form field triggers it.
    ...{ type: 'submit' as const, ref: props.ref, title: props.title, onClick: decide, hindrance: why, isChecked },
    ...{ disabled: disabled || !isKnown, loading: props.isPublishing || ask.isPending || isWaiting },
  };
  return (
    <>
      {isTimed && <ChosenTimes {...{ times, needsApproval }} first={way} onChange={setTimes} />}
      {isUrgent && (
        <TextInput
          label="Reason for bypassing approval"
          description="Visible to everyone. The change stays flagged until another editor acknowledges it."
          maxLength={500}
          autoFocus
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
        />
      )}
      {isRefused && !isUrgent ? (
        <Trouble
          error={new Error('This change requires approval. Your edits are not lost: request approval to continue.')}
        />
      ) : (
        Boolean(error) && <Trouble error={error} />
      )}
      {ask.error && <Trouble error={ask.error} />}
      <Group justify="flex-end" gap="sm" className="foot">
        <div className="audience">
          {children}
          {needsApproval && !isUrgent && <span className="hint">Requires {approvalsOf(Math.max(approvals, 1))}</span>}
        </div>
        {way === 'usual' && needsApproval && mayBeUrgent && (
          <Button variant="subtle" color="gray" px="xs" onClick={() => choose('emergency')} disabled={disabled}>
            Emergency…
          </Button>
        )}
        {(way !== 'usual' || props.onBack) && (
          <Button variant="default" onClick={way === 'usual' ? props.onBack : () => choose('usual')}>
            {way === 'usual' ? (props.back ?? 'Back') : 'Back'}
          </Button>
        )}
        <Group gap="xs" wrap="nowrap">
          {isAtOnce ? (
            <PublishButton {...button} projectId={projectId} color={isUrgent ? 'red' : props.color}>
              {isUrgent ? `${label} without approval` : label}
            </PublishButton>
          ) : (
            <ChangeButton {...button}>{needsApproval ? 'Request approval' : 'Schedule'}</ChangeButton>
          )}
          {way === 'usual' && (
            <OtherWays onChoose={choose} isFocused={isBack} isDisabled={disabled || hindrance !== undefined} />
          )}
        </Group>
      </Group>
    </>
  );
}

const missingIn = (times: Times): string | undefined =>
  times.publishAt === '' && times.until === '' ? 'Choose a time' : mistakeIn(times);

interface OtherWaysProps {
  readonly onChoose: (way: Way) => void;
  readonly isFocused: boolean;
  readonly isDisabled: boolean;
}

const OtherWays = ({ onChoose, isFocused, isDisabled }: OtherWaysProps) => (
  <Menu position="top-end" returnFocus={false}>
    <Menu.Target>
      <ActionIcon
        variant="default"
        size={36}
        aria-label="Scheduling options"
        title="Schedule this change or set an expiry"
        autoFocus={isFocused}
        disabled={isDisabled}
      >
        <Icon name="clock" />
      </ActionIcon>
    </Menu.Target>
    <Menu.Dropdown>
      <Menu.Item onClick={() => onChoose('publishAt')}>Publish later…</Menu.Item>
      <Menu.Item onClick={() => onChoose('until')}>Set an expiry…</Menu.Item>
    </Menu.Dropdown>
  </Menu>
);
