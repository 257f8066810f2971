import { ActionIcon, Button, Group, Menu, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import type { ReactNode, Ref } from 'react';
import { useEffect, useState } from 'react';
import { projectProtectionQuery } from '../api/change-requests';
import type { ChangeRequestDetail } from '../api/change-requests';
import { hasCode } from '../api/problem';
import { queryClient } from '../api/queries';
import { PublishTarget } from '../shell/connected-instances';
import { PublishButton } from '../shell/publish-button';
import { ChangeButton } from '../ui/change-button';
import { DateTimeInput } from '../ui/date-time-input';
import { ErrorAlert } from '../ui/error-alert';
import { Icon } from '../ui/icons';
import { useDeferredAction } from '../ui/use-deferred-action';
import { formatApprovals, openRequests } from './request-notices';
import type { RequestInputs } from './request-notices';
import {
  PublishOnApproval,
  ScheduleFields,
  validateTimes,
  emptyTimes,
  timeLabels,
  toScheduleFields,
} from './schedule-fields';
import type { ScheduleTimes } from './schedule-fields';
import { useProtection } from './use-protection';

/** Publish normally (immediately or on approval), on a schedule, or as an emergency change that bypasses approval. */
type PublishMode = 'normal' | keyof ScheduleTimes | 'emergency';

interface PublishActionsProps {
  readonly projectId: string;
  /** The label of the button that applies the change immediately. */
  readonly label: string;
  /** Not needed if `scheduling` requires a time. */
  readonly onPublish?: (emergency?: string) => void;
  readonly isPublishing?: boolean;
  /** The error from the last attempt, if any. */
  readonly error?: unknown;
  /** Builds a change request for the same change. */
  readonly buildRequest: () => RequestInputs | Promise<RequestInputs>;
  /** Called after a change request is opened. */
  readonly onRequested: (request: ChangeRequestDetail) => void;
  /** `none` offers no times, and the name of a time requires that one. By default, the user can choose both. */
  readonly scheduling?: 'none' | keyof ScheduleTimes;
  /** Undefined if there is no previous step. */
  readonly onBack?: (() => void) | undefined;
  readonly backLabel?: string;
  /**
   * Set if the server has already reported whether this change needs approval. Otherwise the project's protection
   * settings decide.
   */
  readonly needsApproval?: boolean | undefined;
  readonly disabledReason?: string | undefined;
  readonly disabled?: boolean;
  /** False while the last edit is being validated, so `disabledReason` may be stale. */
  readonly isValidated?: boolean;
  readonly color?: string;
  readonly title?: string;
  readonly ref?: Ref<HTMLButtonElement>;
  /** Shown before the buttons, in place of the connected instances. */
  readonly children?: ReactNode;
}

/** The footer of a dialog that changes configs. Publishes immediately or opens a change request. */
export function PublishActions({
  projectId,
  label,
  error,
  buildRequest,
  onPublish,
  onRequested,
  ...props
}: PublishActionsProps) {
  const {
    disabledReason,
    disabled = false,
    isValidated = true,
    children = <PublishTarget projectId={projectId} />,
  } = props;
  const { isLoaded, approvals, canBypassApproval } = useProtection(projectId);
  const requiredTime = props.scheduling === 'none' ? undefined : props.scheduling;
  const initialMode = requiredTime ?? 'normal';
  const [mode, setMode] = useState<PublishMode>(initialMode);
  const [publishOnApproval, setPublishOnApproval] = useState(true);
  /** Whether the user has just returned from another mode, so that the focus can be restored. */
  const [hasReturned, setHasReturned] = useState(false);
  const [times, setTimes] = useState(emptyTimes);
  const [reason, setReason] = useState('');
  const wasApprovalRequired = hasCode(error, 'approval-required');
  // An `approval-required` error means that the project was protected after this page loaded, so refetch its settings.
  useEffect(
    () => void (wasApprovalRequired && queryClient.invalidateQueries(projectProtectionQuery(projectId))),
    [wasApprovalRequired, projectId],
  );
  const isEmergency = mode === 'emergency';
  const isScheduled = mode === 'publishAt' || mode === 'until';
  // Ignore `props.needsApproval` when scheduling: an undo may be exempt from approval now, but not once it is
  // scheduled.
  const needsApproval = wasApprovalRequired || ((isScheduled ? undefined : props.needsApproval) ?? approvals > 0);
  const isImmediate = isEmergency || (mode === 'normal' && !needsApproval);
  const waitsOnlyForApproval = needsApproval && !isEmergency && times.publishAt === '' && requiredTime !== 'publishAt';
  const submitRequest = useMutation({
    mutationFn: async () =>
      openRequests(await buildRequest(), {
        ...toScheduleFields(times),
        // The project may have been protected since its settings were loaded, so this is sent even if it seems unneeded.
        ...(times.publishAt === '' && publishOnApproval && { publishOnApproval }),
      }),
    onSuccess: ([request]) => request && onRequested(request),
  });
  const inputError =
    isEmergency && reason.trim() === '' ? 'Enter a reason' : isScheduled ? validateSchedule(times) : undefined;
  const blockedReason = disabledReason ?? inputError;
  const isBlocked = disabled || blockedReason !== undefined;
  const { trigger, isWaiting } = useDeferredAction(isValidated, () => {
    if (isBlocked) return;
    if (isImmediate) onPublish?.(isEmergency ? reason.trim() : undefined);
    else submitRequest.mutate();
  });
  const switchMode = (next: PublishMode): void => {
    setMode(next);
    setHasReturned(next === 'normal');
    setTimes(emptyTimes);
    submitRequest.reset();
  };
  const buttonProps = {
    // A submit button, so that Enter in a form field triggers it.
    type: 'submit' as const,
    ref: props.ref,
    title: props.title,
    onClick: trigger,
    disabledReason: blockedReason,
    isValidated,
    disabled: disabled || !isLoaded,
    loading: props.isPublishing || submitRequest.isPending || isWaiting,
  };
  return (
    <>
      {requiredTime ? (
        <DateTimeInput
          label={timeLabels[requiredTime]}
          value={times[requiredTime]}
          onChange={(time) => setTimes({ ...times, [requiredTime]: time })}
        />
      ) : (
        isScheduled && <ScheduleFields {...{ times, needsApproval }} focus={mode} onChange={setTimes} />
      )}
      {waitsOnlyForApproval && <PublishOnApproval isChecked={publishOnApproval} onChange={setPublishOnApproval} />}
      {isEmergency && (
        <TextInput
          label="Reason for bypassing approval"
          description="Visible to everyone. The change stays flagged until another editor acknowledges it."
          maxLength={500}
          autoFocus
          value={reason}
          onChange={(event) => setReason(event.currentTarget.value)}
        />
      )}
      {wasApprovalRequired && !isEmergency ? (
        <ErrorAlert
          error={new Error('This change requires approval. Your edits are not lost: request approval to continue.')}
        />
      ) : (
        Boolean(error) && <ErrorAlert error={error} />
      )}
      {submitRequest.error && <ErrorAlert error={submitRequest.error} />}
      <Group justify="flex-end" gap="sm" className="foot">
        <div className="audience">
          {children}
          {needsApproval && !isEmergency && (
            <span className="hint">Requires {formatApprovals(Math.max(approvals, 1))}</span>
          )}
        </div>
        {mode === 'normal' && needsApproval && canBypassApproval && (
          <Button variant="subtle" color="gray" px="xs" onClick={() => switchMode('emergency')} disabled={disabled}>
            Emergency…
          </Button>
        )}
        {(mode !== initialMode || props.onBack) && (
          <Button variant="default" onClick={mode === initialMode ? props.onBack : () => switchMode('normal')}>
            {mode === initialMode ? (props.backLabel ?? 'Back') : 'Back'}
          </Button>
        )}
        <Group gap="xs" wrap="nowrap">
          {isImmediate ? (
            <PublishButton {...buttonProps} projectId={projectId} color={isEmergency ? 'red' : props.color}>
              {isEmergency ? `${label} without approval` : label}
            </PublishButton>
          ) : (
            <ChangeButton {...buttonProps}>
              {needsApproval ? 'Request approval' : requiredTime ? label : 'Schedule'}
            </ChangeButton>
          )}
          {mode === 'normal' && props.scheduling === undefined && (
            <ScheduleMenu
              onChoose={switchMode}
              isFocused={hasReturned}
              isDisabled={disabled || disabledReason !== undefined}
            />
          )}
        </Group>
      </Group>
    </>
  );
}

const validateSchedule = (times: ScheduleTimes): string | undefined =>
  times.publishAt === '' && times.until === '' ? 'Choose a time' : validateTimes(times);

interface ScheduleMenuProps {
  readonly onChoose: (mode: PublishMode) => void;
  readonly isFocused: boolean;
  readonly isDisabled: boolean;
}

const ScheduleMenu = ({ onChoose, isFocused, isDisabled }: ScheduleMenuProps) => (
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
