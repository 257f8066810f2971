import { Group, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { type Share, sharesQuery } from '../../api/shares';
import { Empty } from '../../ui/empty';
import { fullNameOf, ProjectName } from '../../ui/environment';
import { FormDialog } from '../../ui/form-dialog';
import { Person } from '../../ui/people';
import { QueryView } from '../../ui/query-view';
import { RelativeTime } from '../../ui/relative-time';
import { RowButton, Table } from '../../ui/table';
import { useChange } from '../../ui/use-change';
import { CopyReaders, useCopyReaders } from './copy-readers';
import { ShareDialog } from './share-dialog';
import { usePermission } from '../../api/use-permission';
import { OpenButton } from '../../ui/dialog-buttons';

function describeState({ isLinked, isConsumerDeleted }: Share): string {
  if (isConsumerDeleted) return 'project deleted';
  return isLinked ? 'linked' : 'not linked yet';
}

/** Lists the consumers of a config, and lets an admin share and unshare it. */
export function SharingTab({ current: { projectId, key } }: { readonly current: ApiSchemas['ConfigDto'] }) {
  const query = useQuery(sharesQuery(projectId, key));
  const canShare = usePermission(projectId, 'project.update');
  const [shareToEnd, setShareToEnd] = useState<Share>();
  return (
    <Stack gap="xs">
      <Group justify="space-between">
        <span className="hint">
          A change of this config reaches all linked projects, and a rollout tries it in each.
        </span>
        {canShare && (
          <OpenButton label="Share…">
            {(onClose) => <ShareDialog projectId={projectId} configKey={key} onClose={onClose} />}
          </OpenButton>
        )}
      </Group>
      <QueryView query={query}>
        {(shares) =>
          shares.length === 0 ? (
            <Empty icon="link" title="Not shared">
              An admin can share this config. The services of other projects then read it with their own API keys.
            </Empty>
          ) : (
            <Table columns={['Consumer', 'Status', 'Shared by']} hasActions={canShare}>
              {shares.map((share) => (
                <tr key={share.consumer.projectId}>
                  <td>
                    <ProjectName {...share.consumer} />
                  </td>
                  <td>{describeState(share)}</td>
                  <td data-label="Shared by">
                    <Person id={share.createdBy} name={share.createdByName} />, <RelativeTime time={share.createdAt} />
                  </td>
                  {canShare && (
                    <td className="col-narrow">
                      <RowButton
                        label="Unshare"
                        target={`with ${fullNameOf(share.consumer)}`}
                        onClick={() => setShareToEnd(share)}
                      />
                    </td>
                  )}
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      {shareToEnd && (
        <UnshareDialog projectId={projectId} share={shareToEnd} onClose={() => setShareToEnd(undefined)} />
      )}
    </Stack>
  );
}

interface UnshareDialogProps {
  readonly projectId: string;
  readonly share: Share;
  readonly onClose: () => void;
}

function UnshareDialog({ projectId, share: { key, consumer, isLinked }, onClose }: UnshareDialogProps) {
  const consumerName = fullNameOf(consumer);
  const readers = useCopyReaders(projectId, consumer.projectId, key);
  const unshare = useChange(
    (_input: undefined, header) => {
      // If the consumer has linked the config since the list loaded, the server must still ask about its readers.
      const params = { path: { projectId, key, consumerId: consumer.projectId }, query: { confirm: isLinked }, header };
      return dataOf(api.DELETE('/v1/projects/{projectId}/shares/{key}/{consumerId}', { params }));
    },
    {
      showsErrorsInline: true,
      successMessage: () => `${key} is no longer shared with ${consumerName}.`,
      onDone: onClose,
    },
  );
  return (
    <FormDialog
      title={`Stop sharing ${key} with ${consumerName}?`}
      submitLabel="Unshare"
      canSubmit={!isLinked || readers.count !== undefined}
      mutation={unshare}
      onSubmit={() => unshare.mutate(undefined)}
      onClose={onClose}
    >
      {isLinked ? (
        <>
          <p>This deletes the consumer’s copy immediately.</p>
          <CopyReaders {...readers} />
        </>
      ) : (
        <p>The consumer has no copy now, and can no longer link the config.</p>
      )}
      <p>
        If the consumer could ever read a secret in this config, rotate that secret afterwards, without keeping the
        previous value.
      </p>
    </FormDialog>
  );
}
