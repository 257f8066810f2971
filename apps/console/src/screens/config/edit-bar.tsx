import { ActionIcon, Button, Group, Tooltip, Checkbox, Stack, TextInput } from '@mantine/core';
import { useId, useMemo, useState } from 'react';
import { formatCount, jsonText, parseStored, tokensOf, truncate, valueAt } from '@config-guardian/values';
import { useInputState } from '@mantine/hooks';
import type { ApiSchemas } from '../../api/client';
import { Dialog } from '../../ui/dialog';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { CurrentEnvironment } from '../../shell/current-environment';
import { Icon } from '../../ui/icons';
import { disabledAttributes } from '../../ui/use-deferred-action';
import { goToNewerVersion } from './newer-version';
import { newerVersionReason } from './use-disabled-reason';
import type { DraftState } from './use-draft-state';
import { repeatPatch, schedulablePaths } from '../../api/json-patches';
import { PublishActions } from '../../editing/publishing/publish-actions';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { formatPointer } from '../../json/pointer-labels';
import { NoteInput } from '../../ui/note-input';
import { UserText } from '../../ui/user-text';
import { OpenButton } from '../../ui/dialog-buttons';

const iconStyle = { variant: 'subtle', color: 'gray', size: 'lg' } as const;

interface EditBarProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly state: DraftState;
  readonly isReadOnly: boolean;
  /** Why publishing is currently disabled. */
  readonly disabledReason: string | undefined;
  /** Whether the review dialog will open as soon as validation finishes. */
  readonly isWaiting: boolean;
  readonly onReview: () => void;
  /** Jumps to the first error. */
  readonly onGoToError: () => void;
}

/**
 * The bar below the editor. It shows the number of changes and errors, and has the button that opens the review
 * dialog.
 */
export function EditBar({
  current,
  editSession,
  state,
  isReadOnly,
  disabledReason,
  isWaiting,
  onReview,
  onGoToError,
}: EditBarProps) {
  const isDraftSaved = useSubject(editSession.isDraftSaved);
  const { view, changes, errors } = state;
  const { undo, redo } = editSession.document;
  const id = useId();
  if (isReadOnly)
    return (
      <div className="edit-bar" role="status">
        You have read-only access. Editing requires the editor role.
      </div>
    );
  const isUnchanged = changes?.length === 0;
  const changeCount = changes === undefined ? 'Invalid JSON' : formatCount(changes.length, 'change');
  // If there are no changes, the reason is shown in place of the change count.
  const showsReason = disabledReason !== undefined && !isUnchanged;
  return (
    <div className="edit-bar">
      <Group gap={4} wrap="nowrap">
        <Tooltip label="Undo edit (Ctrl+Z)">
          <ActionIcon {...iconStyle} onClick={undo} disabled={!view.canUndo} aria-label="Undo edit">
            <Icon name="undo" />
          </ActionIcon>
        </Tooltip>
        <Tooltip label="Redo edit (Ctrl+Shift+Z)">
          <ActionIcon {...iconStyle} onClick={redo} disabled={!view.canRedo} aria-label="Redo edit">
            <Icon name="redo" />
          </ActionIcon>
        </Tooltip>
      </Group>
      <span role="status" className="edit-bar-state" id={`${id}-state`}>
        {isUnchanged ? disabledReason : changeCount}
        {errors.length > 0 && (
          <>
            {', '}
            <button type="button" className="link error" onClick={onGoToError}>
              {formatCount(errors.length, 'error')}
            </button>
          </>
        )}
        {!isDraftSaved && ' · too large to save as a draft'}
      </span>
      {isUnchanged ? (
        <OpenButton label="Set again later…" variant="subtle" color="gray">
          {(onClose) => <ScheduleValuesDialog current={current} onClose={onClose} />}
        </OpenButton>
      ) : (
        <Button variant="subtle" color="gray" onClick={() => editSession.discard()}>
          Discard
        </Button>
      )}
      <Group gap="sm" wrap="nowrap" ms="auto">
        {showsReason && (
          <span id={`${id}-why`} className="hint">
            {disabledReason === newerVersionReason ? (
              <button type="button" className="link" onClick={goToNewerVersion}>
                {disabledReason}
              </button>
            ) : (
              disabledReason
            )}
          </span>
        )}
        <CurrentEnvironment projectId={current.projectId} />
        <Tooltip label="Review the diff and publish (Ctrl+S)">
          <Button
            flex="none"
            onClick={onReview}
            loading={isWaiting}
            {...disabledAttributes(disabledReason !== undefined, state.isValidated)}
            aria-describedby={`${id}-${showsReason ? 'why' : 'state'}`}
          >
            Review
          </Button>
        </Tooltip>
      </Group>
    </div>
  );
}

type Config = ApiSchemas['ConfigDto'];

const maxListed = 12;
const maxValueLength = 60;

/** Schedules values that the config has now. A draft cannot express that, because it equals the published version. */
function ScheduleValuesDialog({ current, onClose }: { current: Config; onClose: () => void }) {
  // Captured once, so that exactly what the user saw is scheduled.
  const [{ projectId, key, content }] = useState(current);
  const [selected, setSelected] = useState<readonly string[]>([]);
  const [filter, setFilter] = useInputState('');
  const [note, setNote] = useState('');
  const document = useMemo(() => parseStored(content.text), [content]);
  const paths = useMemo(() => [...schedulablePaths(document)], [document]);
  const matches = paths.filter((path) => path.toLowerCase().includes(filter.trim().toLowerCase()));
  const listed = new Set([...matches.slice(0, maxListed), ...selected]);
  const describe = (path: string): string =>
    `${formatPointer(path)}: ${truncate(jsonText(valueAt(document, tokensOf(path) ?? []) ?? null), maxValueLength)}`;
  return (
    <Dialog onClose={onClose} size="lg" title={`Set values of ${key} again later`}>
      <Stack>
        <p>
          The selected values are set to what they are now, even if another change replaces them before then. Values in
          lists cannot be scheduled this way.
        </p>
        {paths.length > maxListed && (
          <TextInput
            label="Find a field"
            description={`Showing the first ${maxListed} matches`}
            value={filter}
            onChange={setFilter}
          />
        )}
        <Stack gap="xs">
          {[...listed].map((path) => (
            <Checkbox
              key={path}
              label={<UserText isCode>{describe(path)}</UserText>}
              checked={selected.includes(path)}
              onChange={({ currentTarget: { checked } }) =>
                setSelected(checked ? [...selected, path] : selected.filter((other) => other !== path))
              }
            />
          ))}
        </Stack>
        <NoteInput value={note} onChange={setNote} />
        <PublishActions
          projectId={projectId}
          label="Schedule"
          scheduling="publishAt"
          canRollOut
          disabledReason={selected.length === 0 ? 'Select at least one value' : undefined}
          buildRequest={() => ({
            title: truncateTitle(`${key}: ${selected.map(formatPointer).join(', ')}`),
            note: note || null,
            items: [{ projectId, key, operation: 'patch', patch: [...repeatPatch(selected, content.text)] }],
          })}
          onRequested={onClose}
          onBack={onClose}
        />
      </Stack>
    </Dialog>
  );
}
