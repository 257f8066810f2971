import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { polled } from '../../api/freshness';
import { proposeRollback } from '../activity/rollback-proposal';
import { Dialog } from '../../ui/dialog';
import { PublishItems } from '../drafts/publish-items';

interface RestoreValuesProps {
  /** Changes with the failure, so that a new one gets a new proposal. */
  readonly incidentId: string;
  /** The projects with a worse app that the user can edit. */
  readonly projectIds: readonly string[];
}

const title = 'Restore the last good values';
const proposeLastGood = (projectIds: readonly string[]) =>
  proposeRollback(projectIds.map((projectId) => ({ projectId, lastGood: true })));

export const lastGoodQuery = ({ incidentId, projectIds }: RestoreValuesProps) =>
  queryOptions({
    queryKey: ['activity', 'restore', projectIds, incidentId],
    queryFn: () => proposeLastGood(projectIds),
    ...polled('slow'),
  });

/** Offers the server's proposal, which also discards the failed fixes that came after the suspects. */
export function RestoreValues({ incidentId, projectIds }: RestoreValuesProps) {
  const [isOpen, dialog] = useDisclosure();
  const { data: proposal, isError } = useQuery(lastGoodQuery({ incidentId, projectIds }));
  const { items = [], worseApps = [], skippedKeys = [], changedSecrets = [], linkedConfigs = [] } = proposal ?? {};
  // The dialog explains an error, or why a config is skipped.
  const isOffered = isError || items.length + skippedKeys.length > 0;
  const isRestored = !isOffered && worseApps.length > 0 && changedSecrets.length + linkedConfigs.length === 0;
  return (
    <>
      {isRestored && <strong>The configs have their last good values. The recovery is not confirmed yet.</strong>}
      {isOffered && (
        <Button size="xs" color="red" onClick={dialog.open}>
          {title}
        </Button>
      )}
      {isOpen && (
        <Dialog onClose={dialog.close} size="xl" title={title}>
          <PublishItems
            queryKey={['restore', projectIds]}
            fetchProposal={() => proposeLastGood(projectIds)}
            title={title}
            submitLabel="Restore"
            successMessage={(subject) => `Restored ${subject}.`}
            emptyMessage="There is nothing to restore."
            intro={<p>Each config returns to the last value that worked well. Its later changes are discarded.</p>}
            isInitiallySelected
            onClose={dialog.close}
          />
        </Dialog>
      )}
    </>
  );
}
