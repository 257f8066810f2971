import { Alert, Button, Stack } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { cacheRequest, type ChangeItem, type ChangeRequestDetail } from '../../api/change-requests';
import { Dialog } from '../../ui/dialog';
import { api, dataOf } from '../../api/client';
import { configQuery, queryClient } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { repeatPatch } from '../../api/json-patches';
import { parseTextValue } from '../../json/text-values';
import { PublishActions } from '../../editing/publishing/publish-actions';
import type { WriteIntent } from '../../editing/publishing/use-publish-form';
import { truncateTitle } from '../../editing/publishing/request-notices';
import { fetchUndoPlan, toUndoBody } from '../../editing/publishing/undo-changes';
import { NoteInput } from '../../ui/note-input';
import { notifySuccess, notifyWarning } from '../../ui/notices';
import { QueryView } from '../../ui/query-view';
import { UserText } from '../../ui/user-text';
import type { RequestedItem } from './change-groups';
import { PatchList } from './patch-list';
import { TextList } from '../../ui/text-list';
import { pinnedPreview } from '../../ui/use-pinned';

const labels = { keep: 'Make permanent', extend: 'Extend', expire: 'Expire now' } as const;
type Action = keyof typeof labels;

/**
 * The buttons of a running temporary change. The change owns the values that its expiry would restore. Make permanent
 * and Extend take those values over, by publishing a patch that sets them again.
 */
export function TemporaryChangeActions({ request, size }: { request: ChangeRequestDetail; size?: 'compact-sm' }) {
  const [action, setAction] = useState<Action>();
  const close = (): void => setAction(undefined);
  // An expiry that is overdue has failed, and a new time would not fix its cause.
  const actions: readonly Action[] = request.state === 'failed' ? ['keep', 'expire'] : ['keep', 'extend', 'expire'];
  return (
    <>
      {request.actions.includes('expire') &&
        actions.map((each) => (
          <Button key={each} variant="default" size={size} onClick={() => setAction(each)}>
            {labels[each]}
          </Button>
        ))}
      {action && (
        <Dialog onClose={close} size="lg" title={`${labels[action]}: ${request.title}`}>
          {action === 'expire' ? (
            <Expire request={request} onClose={close} />
          ) : (
            <TakeOver request={request} isExtension={action === 'extend'} onClose={close} />
          )}
        </Dialog>
      )}
    </>
  );
}

interface DialogProps {
  readonly request: ChangeRequestDetail;
  readonly onClose: () => void;
}

/** Bypasses the cache, which returns the old state if the page stops showing the change request during the fetch. */
const fetchRequest = (requestId: string) =>
  dataOf(api.GET('/v1/requests/{requestId}', { params: { path: { requestId } } }));

/** The item that sets the temporary values of one config again, or nothing if a patch can take none of them over. */
async function buildTakeover({
  projectId,
  key,
  operation,
  currentVersion,
  owned,
}: RequestedItem): Promise<ChangeItem[]> {
  if (!owned?.paths?.length || operation === 'delete') return [];
  const { content } = await queryClient.fetchQuery({ ...configQuery(projectId, key), staleTime: 0 });
  const patch = [...repeatPatch(owned.paths, content.text)];
  return [{ projectId, key, operation: 'patch', patch, expectedVersion: currentVersion }];
}

/** Names what a patch cannot take over in one config. */
function describeLeftovers({ key, operation, owned, content }: RequestedItem): readonly string[] {
  if (!owned) return [];
  if (operation === 'delete') return [`The deletion of ${key}`];
  const values = parseTextValue(content.text)
    ? `The lines of ${key}, because another temporary change shares this text`
    : `The values of ${key}, which are too many`;
  return [...(owned.schema ? [`The schema of ${key}`] : []), ...(owned.paths === null ? [values] : [])];
}

async function planTakeover(requestId: string) {
  const { items } = await fetchRequest(requestId);
  return { items: (await Promise.all(items.map(buildTakeover))).flat(), leftovers: items.flatMap(describeLeftovers) };
}

/** Sets the values again, which takes them over from the temporary change: permanently, or until another time. */
function TakeOver({ request, isExtension, onClose }: DialogProps & { readonly isExtension: boolean }) {
  const [note, setNote] = useState('');
  const query = useQuery({
    ...pinnedPreview,
    queryKey: ['takeover', request.id],
    queryFn: () => planTakeover(request.id),
  });
  const { items = [], leftovers = [] } = query.data ?? {};
  const extensionPrefix = 'Extend: ';
  const subject = request.title.slice(request.title.startsWith(extensionPrefix) ? extensionPrefix.length : 0);
  const title = (isExtension ? extensionPrefix : 'Make permanent: ') + subject;
  const buildChangeset = () => ({ title: truncateTitle(title), note: note || null, items });
  const checkResult = async (successMessage?: string): Promise<void> => {
    const latest = await fetchRequest(request.id).catch(() => null);
    if (latest) cacheRequest(latest);
    if (!latest) notifyWarning(`Published, but “${request.title}” could not be checked for values that still expire.`);
    else if (latest.isLive) notifyWarning(`A part of “${request.title}” still expires at its original time.`);
    else if (successMessage !== undefined) notifySuccess(successMessage);
  };
  const keep = useChange(
    async (intent: WriteIntent, header, query) => {
      const body = { ...buildChangeset(), ...intent };
      await dataOf(api.POST('/v1/changesets', { params: { header, query }, body }));
      await checkResult(`“${request.title}” is now permanent.`);
    },
    { showsErrorsInline: true, onDone: onClose },
  );
  return (
    <Stack>
      <QueryView query={query}>
        {() =>
          items.length === 0 ? (
            leftovers.length === 0 && (
              <p>Later changes have replaced all of its values, so nothing is left to expire.</p>
            )
          ) : (
            <>
              <p>
                {isExtension
                  ? 'These values stay until the new time, and then return to what they were originally:'
                  : 'These values stay, and no longer expire:'}
              </p>
              {items.map(({ projectId, key, patch = [] }) => (
                <div key={`${projectId} ${key}`}>
                  <b>
                    <UserText isCode>{key}</UserText>
                  </b>
                  <PatchList configKey={key} patch={patch} />
                </div>
              ))}
            </>
          )
        }
      </QueryView>
      {leftovers.length > 0 && (
        <Alert color="orange" role="status" title={`This cannot be ${isExtension ? 'extended' : 'made permanent'}`}>
          <TextList items={[...new Set(leftovers)]} />
          Choose “{labels.expire}”, then repeat the change {isExtension ? 'with the new expiry' : 'without an expiry'}.
          Services read the original config in between.
        </Alert>
      )}
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        projectId={items[0]?.projectId ?? request.projectIds[0] ?? ''}
        label={labels[isExtension ? 'extend' : 'keep']}
        scheduling={isExtension ? 'until' : 'none'}
        currentExpiry={request.until}
        onPublish={keep.mutate}
        mutation={keep}
        onOutdated={() => void query.refetch()}
        disabled={items.length === 0}
        changes={items.map(({ projectId }) => ({ projectId, operation: 'update' }))}
        buildRequest={buildChangeset}
        onRequested={(opened) => {
          if (opened.state === 'published') void checkResult();
          onClose();
        }}
        onBack={onClose}
      />
    </Stack>
  );
}

const undoOperations = { create: 'delete', delete: 'create', update: 'update', rollback: 'update' } as const;

function Expire({ request, onClose }: DialogProps) {
  const { id: requestId, title, projectIds, items, events } = request;
  const [note, setNote] = useState('');
  const expire = useChange(
    (intent: WriteIntent, header) => {
      const body = { ...(note && { note }), ...intent };
      return dataOf(api.POST('/v1/requests/{requestId}/expire', { params: { path: { requestId }, header }, body }));
    },
    {
      showsErrorsInline: true,
      onDone: (result) => {
        cacheRequest(result);
        if (result.isLive) notifyWarning(`“${title}” has not fully expired. ${result.problem ?? ''}`);
        else notifySuccess(`“${title}” has expired.`);
        onClose();
      },
    },
  );
  /** An early expiry cannot be requested, but an undo can, and it also ends the temporary change. */
  const buildRequest = async () => {
    const plan = await fetchUndoPlan(events.find(({ type }) => type === 'published')?.index ?? 0);
    // Undoing an extension would only bring the earlier expiry back.
    if (
      plan.items.length === 0 ||
      plan.preview.some(({ operation, changes }) => operation === 'update' && changes.length === 0)
    )
      throw new Error('This change cannot be ended by an undo. Edit its values and request approval for that instead.');
    return { ...toUndoBody(title, plan), ...(note && { note }) };
  };
  return (
    <Stack>
      <p>
        The temporary values in <UserText isCode>{[...new Set(items.map(({ key }) => key))].join(', ')}</UserText>{' '}
        return to what they were originally. In an environment, those that came from the base get its last promoted
        value. Values that were changed later stay as they are.
      </p>
      <NoteInput value={note} onChange={setNote} />
      <PublishActions
        projectId={projectIds[0] ?? ''}
        label={labels.expire}
        scheduling="none"
        // An early expiry needs no approval within the undo window. Only the server can tell, so it is tried first.
        needsApproval={false}
        onPublish={expire.mutate}
        mutation={expire}
        changes={items.map((item) => ({ ...item, operation: undoOperations[item.operation] }))}
        buildRequest={buildRequest}
        onRequested={onClose}
        onBack={onClose}
      />
    </Stack>
  );
}
