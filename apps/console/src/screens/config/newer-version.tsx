import { Alert, Button, Group } from '@mantine/core';
import { type ReactNode, useState } from 'react';
import {
  type BaseVersion,
  type EditSession,
  type PublishedVersion,
  toBaseVersion,
} from '../../editing/document/edit-session';
import type { Merge } from '../../json/json-merge';
import { Icon } from '../../ui/icons';
import { notifySuccess } from '../../ui/notices';
import { MergeDialog } from './merge-dialog';
import type { DraftState } from './use-draft-state';

const mergeButtonId = 'merge-newer-version';
/** Scrolls the notice into view by focusing its button. */
export const goToNewerVersion = (): void => document.getElementById(mergeButtonId)?.focus();

interface NewerVersionProps {
  /** Undefined for a schema. */
  readonly configKey: string | undefined;
  readonly current: PublishedVersion;
  readonly editSession: EditSession;
  readonly state: Pick<DraftState, 'base' | 'root'>;
  /** The author of the newer version. */
  readonly children: ReactNode;
}

/** Warns that another user has published a newer version. The draft is unchanged until the user merges. */
export function NewerVersion({ configKey, current, editSession, state, children }: NewerVersionProps) {
  const [pendingMerge, setPendingMerge] = useState<{ readonly theirs: BaseVersion; readonly outcome: Merge }>();
  const merge = (): void => {
    const theirs = toBaseVersion(current);
    const outcome = editSession.compareWith(theirs);
    if (!outcome) return;
    if (outcome.conflicts.length > 0) return setPendingMerge({ theirs, outcome });
    editSession.mergeInto(theirs, outcome);
    notifySuccess(`Merged your changes with version ${theirs.version}. There were no conflicts.`);
  };
  return (
    <Alert color="orange" icon={<Icon name="alert" />} role="alert" title={`Version ${current.version} was published`}>
      <Group justify="space-between">
        <span>
          {children}, while you were editing version {state.base.version}. Your draft is intact.
        </span>
        <Button
          id={mergeButtonId}
          size="xs"
          onClick={merge}
          disabled={!state.root}
          title={state.root ? undefined : 'Your draft is not valid JSON'}
        >
          Merge
        </Button>
      </Group>
      {pendingMerge && (
        <MergeDialog
          configKey={configKey}
          outcome={pendingMerge.outcome}
          version={pendingMerge.theirs.version}
          onClose={() => setPendingMerge(undefined)}
          onResolved={(resolutions) => editSession.mergeInto(pendingMerge.theirs, pendingMerge.outcome, resolutions)}
        />
      )}
    </Alert>
  );
}
