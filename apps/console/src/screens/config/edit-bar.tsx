import { ActionIcon, Button, Group, Tooltip } from '@mantine/core';
import { useId } from 'react';
import { formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/client';
import { useSubject } from '../../api/subject';
import type { EditSession } from '../../editing/document/edit-session';
import { CurrentEnvironment } from '../../shell/current-environment';
import { Icon } from '../../ui/icons';
import { disabledAttributes } from '../../ui/use-deferred-action';
import { goToNewerVersion } from './newer-version';
import { ScheduleValues } from './schedule-values';
import { newerVersionReason } from './use-disabled-reason';
import type { DraftState } from './use-draft-state';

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
  // If there are no changes, the reason is shown in place of the change count.
  const showsReason = disabledReason !== undefined && !isUnchanged;
  return (
    <div className="edit-bar">
      <Group gap={4} wrap="nowrap">
        <Tooltip label="Undo edit (Ctrl+Z)">
          <ActionIcon
            variant="subtle"
            color="gray"
            size="lg"
            onClick={undo}
            disabled={!view.canUndo}
            aria-label="Undo edit"
          >
            <Icon name="undo" />
          </ActionIcon>
        </Tooltip>
        <Tooltip label="Redo edit (Ctrl+Shift+Z)">
          <ActionIcon
            variant="subtle"
            color="gray"
            size="lg"
            onClick={redo}
            disabled={!view.canRedo}
            aria-label="Redo edit"
          >
            <Icon name="redo" />
          </ActionIcon>
        </Tooltip>
      </Group>
      <span role="status" className="edit-bar-state" id={`${id}-state`}>
        {changes === undefined ? 'Invalid JSON' : isUnchanged ? disabledReason : formatCount(changes.length, 'change')}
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
        <ScheduleValues current={current} />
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
