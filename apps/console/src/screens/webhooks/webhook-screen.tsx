import { webhookLabel } from '@config-guardian/values';
import { Button, Modal } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { queries, webhook } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { bringBack } from '../../shell/bring-back';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { Awaited } from '../../ui/awaited';
import { Brief } from '../../ui/brief';
import { ConfirmButton } from '../../ui/confirm-button';
import { Empty } from '../../ui/empty';
import { TextLink } from '../../ui/links';
import { tellDone } from '../../ui/notices';
import { Screen } from '../../ui/screen';
import { When } from '../../ui/when';
import { ChangeWebhook } from './change-webhook';
import { SecretOnce } from './create-webhook';
import { deletedWebhook } from './deleted-webhook';
import { Deliveries } from './deliveries';
import { whenTold } from './told-events';
import { WebhookState } from './webhook-state';

export function WebhookScreen() {
  const { projectId, webhookId } = useParams({ from: '/projects/$projectId/webhooks/$webhookId' });
  const answer = useQuery(webhook(projectId, webhookId));
  if (hasCode(answer.error, 'webhook-not-found'))
    return (
      <Empty icon="webhooks" title="Webhook not found">
        <TextLink to="/projects/$projectId/webhooks" params={{ projectId }}>
          All webhooks
        </TextLink>
      </Empty>
    );
  return (
    <Awaited answer={answer} height={200}>
      {(found) => <OneWebhook projectId={projectId} found={found} />}
    </Awaited>
  );
}

function OneWebhook({ projectId, found }: { projectId: string; found: Shapes['WebhookDto'] }) {
  const { id: webhookId, description, events, enabled, failingSince, includeEnvironments } = found;
  const url = webhookLabel(found);
  const [isChanging, changing] = useDisclosure();
  const [isDeleting, deleting] = useDisclosure();
  const navigate = useNavigate();
  const path = { projectId, webhookId };
  const changes = [
    ['project', projectId, 'webhooks'],
    ['project', projectId, 'deliveries', webhookId],
  ];
  const route = '/v1/projects/{projectId}/webhooks/{webhookId}';
  const turn = useChange(
    (next: boolean, header) => dataOf(api.PATCH(route, { params: { path, header }, body: { enabled: next } })),
    { changes, done: (changed) => (changed.enabled ? 'Webhook enabled.' : 'Webhook paused.') },
  );
  const test = useChange(
    (_input: undefined, header) => dataOf(api.POST(`${route}/test`, { params: { path, header } })),
    {
      changes,
      done: () => 'Test event queued.',
    },
  );
  const replace = useChange(
    (_input: undefined, header) => dataOf(api.POST(`${route}/rotate-secret`, { params: { path, header } })),
    { changes },
  );
  const remove = useChange((_input: undefined, header) => dataOf(api.DELETE(route, { params: { path, header } })), {
    changes: [],
    onDone: () => {
      // Navigate away first, or this screen would refetch the deleted webhook.
      void navigate({ to: '/projects/$projectId/webhooks', params: { projectId } }).then(() =>
        queries.invalidateQueries({ queryKey: ['project', projectId, 'webhooks'] }),
      );
      tellDone('Webhook deleted.', {
        label: 'Undo delete',
        run: () => void bringBack(deletedWebhook(found)),
      });
    },
  });
  return (
    <Screen
      title={url}
      isWritten
      back={
        <TextLink to="/projects/$projectId/webhooks" params={{ projectId }} inherit>
          Webhooks
        </TextLink>
      }
      about={
        <>
          {description && (
            <div>
              <Brief text={description} />
            </div>
          )}
          <WebhookState webhook={found} />
          {failingSince && (
            <>
              {' '}
              since <When time={failingSince} />
            </>
          )}
          {` · triggers ${whenTold(events)}${includeEnvironments ? ', including in environments' : ''}`}
        </>
      }
      actions={
        <>
          <Button variant="default" onClick={() => test.mutate(undefined)} loading={test.isPending}>
            Send test event
          </Button>
          <Button variant="default" onClick={() => turn.mutate(!enabled)} loading={turn.isPending}>
            {enabled ? 'Pause' : 'Enable'}
          </Button>
          <Button variant="default" onClick={changing.open}>
            Edit
          </Button>
          <ConfirmButton
            size="sm"
            label="Rotate secret"
            question="The old secret stays valid for one more day."
            onConfirm={() => replace.mutate(undefined)}
          />
          <Button variant="default" onClick={deleting.open}>
            Delete
          </Button>
        </>
      }
    >
      <Deliveries projectId={projectId} webhookId={webhookId} url={url} />
      {isDeleting && (
        <DeletionDialog
          kind="other"
          path={`/v1/projects/${projectId}/webhooks/${webhookId}`}
          name={url}
          onConfirm={() => remove.mutate(undefined)}
          onClose={deleting.close}
        >
          <p>
            Nothing more will be sent to this URL. If you restore the webhook, it only receives new events. To stop it
            temporarily, pause it instead.
          </p>
        </DeletionDialog>
      )}
      {isChanging && <ChangeWebhook present={found} onClose={changing.close} />}
      <Modal
        opened={replace.data !== undefined}
        onClose={replace.reset}
        title="New signing secret"
        size="lg"
        closeOnClickOutside={false}
        closeOnEscape={false}
      >
        <SecretOnce secret={replace.data?.secret} onDone={replace.reset} />
      </Modal>
    </Screen>
  );
}
