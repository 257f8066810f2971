import { Alert, Button, Checkbox, Group, Stack, Text } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { queryOptions, useQuery } from '@tanstack/react-query';
import { pluralize } from '@config-guardian/values';
import { Dialog } from '../../ui/dialog';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { snapshot } from '../../api/freshness';
import { hasCode } from '../../api/problem';
import { queryClient } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import type { DraftKey } from '../../editing/document/drafts';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { InlineLink } from '../../ui/links';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import { DialogButtons } from '../../ui/dialog-buttons';

type Erasure = ApiSchemas['ErasureDto'];

const route = '/v1/projects/{projectId}/configs/{key}/erasures';
const maxVersions = 100;

const dryRunQuery = (config: DraftKey, versions: readonly number[]) =>
  queryOptions({
    queryKey: ['erasure', config, versions],
    ...snapshot,
    queryFn: ({ signal }) =>
      dataOf(api.POST(route, { params: { path: config }, body: { versions: [...versions], dryRun: true }, signal })),
  });

const formatVersions = (versions: readonly number[]): string =>
  `${pluralize(versions.length, 'version')} ${versions.join(', ')}`;

interface EraseDialogProps {
  readonly config: DraftKey;
  readonly version: number;
  readonly onClose: () => void;
}

/** Previews an erasure with a dry run, and afterwards stays open to list the copies that remain. */
export function EraseDialog({ config, version, onClose }: EraseDialogProps) {
  const { projectId, key } = config;
  const [includesCopies, setIncludesCopies] = useInputState(false);
  const erase = useChange(
    (versions: readonly number[], header) =>
      dataOf(api.POST(route, { params: { path: config, header }, body: { versions: [...versions] } })),
    {
      showsErrorsInline: true,
      // A refetching query would go on showing the erased content, so these are dropped.
      onDone: () => {
        for (const queryKey of [['project', projectId, 'revision', key], ['changeset'], ['request'], ['activity']])
          void queryClient.resetQueries({ queryKey });
      },
    },
  );
  const enabled = !erase.isSuccess;
  const { data: { remainingCopies = [] } = {} } = useQuery({ ...dryRunQuery(config, [version]), enabled });
  const otherVersions = remainingCopies
    .flatMap((copy) => (copy.projectId === projectId && !copy.isCurrent ? (copy.version ?? []) : []))
    .slice(0, maxVersions - 1);
  const preview = useQuery({ ...dryRunQuery(config, [version, ...(includesCopies ? otherVersions : [])]), enabled });
  if (erase.data)
    return (
      <Dialog onClose={onClose} size="lg" title={`Erased ${formatVersions(erase.data.versions)} of ${key}`}>
        <Stack>
          <RemainingCopies erasure={erase.data} configKey={key} />
          <Group justify="flex-end">
            <Button onClick={onClose} autoFocus>
              Done
            </Button>
          </Group>
        </Stack>
      </Dialog>
    );
  return (
    <Dialog onClose={onClose} size="lg" title={`Erase version ${version} of ${key}?`}>
      <Stack>
        <Text>The content is erased permanently. The version keeps its number, author, time and note.</Text>
        {otherVersions.length > 0 && (
          <Checkbox
            label={`Also erase the copies in ${formatVersions(otherVersions)}`}
            checked={includesCopies}
            onChange={setIncludesCopies}
          />
        )}
        {hasCode(preview.error, 'version-in-use') ? (
          <ErrorAlert title="A version is in use" error={preview.error} />
        ) : (
          <QueryView query={preview} height={80}>
            {(erasure) => <RemainingCopies erasure={erasure} configKey={key} />}
          </QueryView>
        )}
        {erase.error && <ErrorAlert error={erase.error} />}
        <DialogButtons onCancel={onClose} isCancelFocused>
          <ChangeButton
            color="red"
            disabled={!preview.isSuccess}
            loading={erase.isPending}
            onClick={() => preview.isSuccess && erase.mutate(preview.data.versions)}
          >
            Erase permanently
          </ChangeButton>
        </DialogButtons>
      </Stack>
    </Dialog>
  );
}

/** An empty search result does not prove that a value is gone, so this always states what was not searched. */
function RemainingCopies({ erasure, configKey }: { readonly erasure: Erasure; readonly configKey: string }) {
  const { remainingCopies: copies, isSearchComplete, dryRun } = erasure;
  return (
    <>
      {copies.length > 0 && (
        <Alert color="orange" role="alert" title={dryRun ? 'Copies would remain' : 'Copies remain'}>
          <ul className="changes">
            {copies.map((copy) => (
              <Copy
                key={`${copy.projectId} ${copy.version} ${copy.requestId} ${copy.commentId}`}
                copy={copy}
                configKey={configKey}
              />
            ))}
          </ul>
          {copies.some(({ projectName }) => projectName === null) && (
            <p>
              Restore deleted environments first, or erase their history on the home page a day after their deletion.
            </p>
          )}
          {copies.some(({ version }) => version !== null) && (
            <p>Erase each version in its own project. Replace a current version first.</p>
          )}
          {copies.some(({ commentId }) => commentId) && <p>Delete each comment on the page of its change request.</p>}
          {copies.some(({ returnsOnExpiry }) => returnsOnExpiry) && (
            <p>
              To keep an expiry from restoring the value,{' '}
              {dryRun ? 'publish a permanent value before you erase' : 'publish a permanent value now'}.
            </p>
          )}
          {copies.some((copy) => copy.requestId !== null && !copy.commentId && !copy.returnsOnExpiry) && (
            <p>
              {dryRun
                ? 'Withdraw unpublished change requests before you erase. The erasure skips them, and cannot search for them later.'
                : 'To clear a change request, withdraw it if it is unpublished, then erase the version that it was based on.'}
            </p>
          )}
        </Alert>
      )}
      {!isSearchComplete && (
        <Alert color="orange" role="alert" title="The search for copies was incomplete">
          Either the value is still in the current version or too short to search for, a content was already gone, or
          there was too much to search. Check the other versions and the environments yourself.
        </Alert>
      )}
      {isSearchComplete && copies.length === 0 && (
        <Text>
          The search found no copy of the replaced strings of 8 or more characters under this key, in the project or its
          environments.
        </Text>
      )}
      <Text size="sm" c="dimmed">
        Check the current version yourself: a value that it still has is not reported. Nor are other keys, notes,
        titles, or values under 8 characters. Backups, the Raft log and client caches can keep copies, so revoke a
        leaked credential.
      </Text>
    </>
  );
}

function Copy({
  copy,
  configKey: key,
}: {
  readonly copy: Erasure['remainingCopies'][number];
  readonly configKey: string;
}) {
  const { projectId, projectName, environment, version, requestId, match, isCurrent } = copy;
  return (
    <li>
      <UserText>{[projectName ?? 'a deleted project', environment].filter(Boolean).join('/')}</UserText>:{' '}
      {requestId === null ? (
        <InlineLink
          to="/projects/$projectId/configs/$key"
          params={{ projectId, key }}
          search={{ tab: 'history' }}
          target="_blank"
        >
          version {version}
        </InlineLink>
      ) : (
        <InlineLink to="/requests/$requestId" params={{ requestId }} target="_blank">
          {copy.commentId !== undefined && 'a comment on '}change request {requestId.slice(0, 8)}
        </InlineLink>
      )}{' '}
      {copy.returnsOnExpiry
        ? 'publishes one of the values again when it expires'
        : `has ${match === 'content' ? 'the same content' : 'one of the values'}`}
      {isCurrent && projectName !== null && ', and services can still read it'}
    </li>
  );
}
