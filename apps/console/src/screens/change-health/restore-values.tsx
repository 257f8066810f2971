import { Button, Modal } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { Activity } from '../../api/activity';
import { changesetQuery, queryClient } from '../../api/queries';
import { proposeRollback } from '../activity/rollback-proposal';
import { RolloutsToHalt } from '../activity/rollback-to-time-dialog';
import { type Proposal, PublishItems } from '../drafts/publish-items';
import { type SuspectConfigs, toRestoreTargets } from './restore-targets';

interface RestoreValuesProps {
  /** The likely suspects, without rotations. A rollback does not restore secrets. */
  readonly suspects: readonly Activity[];
  /** The projects with a failing app that the user can edit. */
  readonly projectIds: readonly string[];
}

const title = 'Restore the values from before the failure';
/** Each poll is a dry run on the server. The user's own changes refresh it immediately. */
const pollIntervalMs = 30_000;

/** The feed lists only the first few configs of a changeset. */
async function fetchConfigs({ at, items, configs, changesetId }: Activity): Promise<SuspectConfigs> {
  if (changesetId === null || items.length >= configs) return { at, configs: items };
  return { at, configs: (await queryClient.fetchQuery(changesetQuery(changesetId))).items };
}

const proposeRestore = async ({ suspects, projectIds }: RestoreValuesProps): Promise<Proposal> =>
  proposeRollback(toRestoreTargets(await Promise.all(suspects.map(fetchConfigs)), projectIds));

/** Offers to roll the suspects' configs back, which also discards the failed fixes that came after them. */
export function RestoreValues(props: RestoreValuesProps) {
  const { suspects, projectIds } = props;
  const [isOpen, dialog] = useDisclosure();
  const queryKey = ['restore', suspects.map(({ index }) => index), projectIds];
  const { data: isRestored } = useQuery({
    queryKey: ['activity', ...queryKey],
    queryFn: () => proposeRestore(props),
    select: ({ items, skippedKeys = [] }) => items.length === 0 && skippedKeys.length === 0,
    refetchInterval: pollIntervalMs,
  });
  return (
    <>
      {isRestored ? (
        <strong>The configs have their values from before the failure. No recovery seen yet.</strong>
      ) : (
        <Button size="xs" color="red" className="incident-restore" onClick={dialog.open}>
          {title}
        </Button>
      )}
      {isOpen && (
        <Modal opened onClose={dialog.close} size="xl" title={title}>
          {projectIds.map((projectId) => (
            <RolloutsToHalt key={projectId} projectId={projectId} />
          ))}
          <PublishItems
            queryKey={queryKey}
            fetchProposal={() => proposeRestore(props)}
            title={title}
            submitLabel="Restore"
            successMessage={(subject) => `Restored ${subject}.`}
            emptyMessage="The configs already have their values from before the failure."
            intro={
              <p>Each config returns to just before its first likely suspect. Its later changes are discarded too.</p>
            }
            isInitiallySelected
            onClose={dialog.close}
          />
        </Modal>
      )}
    </>
  );
}
