import { webhookLabel } from '@config-guardian/values';
import { Alert, Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useNavigate, useParams } from '@tanstack/react-router';
import { useState } from 'react';
import { Dialog } from '../../ui/dialog';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { hasCode } from '../../api/problem';
import { webhookQuery } from '../../api/queries';
import { ifUnchanged } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import { notifyDeleted } from '../../shell/restore-deleted';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { QueryView } from '../../ui/query-view';
import { ClampedText } from '../../ui/clamped-text';
import { ConfirmButton } from '../../ui/confirm-button';
import { Empty } from '../../ui/empty';
import { TextLink, BackLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { ClockTime, RelativeTime } from '../../ui/relative-time';
import { SecretReveal } from './create-webhook';
import { toRestorableWebhook } from './deleted-webhook';
import { Deliveries, describeQueued } from './deliveries';
import { describeTriggers } from './event-labels';
import { WebhookState } from './webhook-state';
import { WebhookForm, type WebhookInput } from './webhook-form';
import { OpenButton } from '../../ui/dialog-buttons';

type RotatedWebhook = ApiSchemas['RotatedWebhookSecretDto'];

export function WebhookScreen() {
  const { projectId, webhookId } = useParams({ from: '/projects/$projectId/webhooks/$webhookId' });
  const query = useQuery(webhookQuery(projectId, webhookId));
  // The secret is shown only once, so its dialog must outlive the webhook's data.
  const [rotated, setRotated] = useState<RotatedWebhook>();
  const closeSecret = (): void => setRotated(undefined);
  return (
    <>
      {hasCode(query.error, 'webhook-not-found') ? (
        <Empty isPage icon="webhooks" title="Webhook not found">
          <TextLink to="/projects/$projectId/webhooks" params={{ projectId }}>
            All webhooks
          </TextLink>
        </Empty>
      ) : (
        <QueryView query={query} height={200}>
          {(current) => <WebhookDetails current={current} onRotated={setRotated} />}
        </QueryView>
      )}
      <Dialog size="lg" opened={rotated !== undefined} onClose={closeSecret} title="New signing secret" showsCredential>
        <SecretReveal secret={rotated?.secret} onDone={closeSecret} />
      </Dialog>
    </>
  );
}

interface WebhookProps {
  readonly current: ApiSchemas['WebhookDto'];
  readonly onRotated: (rotated: RotatedWebhook) => void;
}

function WebhookDetails({ current, onRotated }: WebhookProps) {
  const { id: webhookId, description, events, enabled, failingSince, includeEnvironments } = current;
  const { projectId, retryAfter, previousSecretUntil } = current;
  const url = webhookLabel(current);
  const [isDeleting, deleteDialog] = useDisclosure();
  const { setEnabled, sendTestEvent, rotateSecret, remove } = useWebhookActions({ current, onRotated });
  return (
    <Screen
      title={url}
      isUserText
      back={<BackLink to="/projects/$projectId/webhooks" params={{ projectId }} label="Webhooks" />}
      subtitle={
        <>
          {description && (
            <div>
              <ClampedText text={description} />
            </div>
          )}
          <WebhookState webhook={current} />
          {failingSince && !retryAfter && (
            <>
              {' '}
              since <RelativeTime time={failingSince} />
            </>
          )}
          {` · triggers ${describeTriggers(events)}${includeEnvironments ? ', including in environments' : ''}`}
        </>
      }
      actions={
        <>
          <Button variant="default" onClick={() => sendTestEvent.mutate(undefined)} loading={sendTestEvent.isPending}>
            Send test event
          </Button>
          <Button variant="default" onClick={() => setEnabled.mutate(!enabled)} loading={setEnabled.isPending}>
            {enabled ? 'Pause' : 'Enable'}
          </Button>
          <OpenButton label="Edit">{(onClose) => <EditWebhook webhook={current} onClose={onClose} />}</OpenButton>
          <ConfirmButton
            size="sm"
            label="Rotate secret"
            message="The old secret stays valid for one more day."
            onConfirm={() => rotateSecret.mutate(undefined)}
          />
          <Button variant="default" onClick={deleteDialog.open}>
            Delete
          </Button>
        </>
      }
    >
      {retryAfter && (
        <Alert color="orange" role="status">
          The receiver asked for a pause with Retry-After. No events or redeliveries are sent until{' '}
          <ClockTime time={retryAfter} />.
          <Button display="block" mt="xs" size="xs" variant="default" onClick={() => setEnabled.mutate(true)}>
            Resume now
          </Button>
        </Alert>
      )}
      {previousSecretUntil && (
        <p className="hint">
          The old secret stays valid until <ClockTime time={previousSecretUntil} />. Deliveries are signed with both.
        </p>
      )}
      <Deliveries projectId={projectId} webhookId={webhookId} url={url} isOnHold={retryAfter !== undefined} />
      {isDeleting && (
        <DeletionDialog
          kind="other"
          path={`/v1/projects/${projectId}/webhooks/${webhookId}`}
          name={url}
          onConfirm={() => remove.mutate(undefined)}
          onClose={deleteDialog.close}
        >
          <p>
            Nothing more will be sent to this URL. If you restore the webhook, it only receives new events. To stop it
            temporarily, pause it instead.
          </p>
        </DeletionDialog>
      )}
    </Screen>
  );
}

function useWebhookActions({ current, onRotated }: WebhookProps) {
  const { projectId, id: webhookId } = current;
  const navigate = useNavigate();
  const path = { projectId, webhookId };
  const route = '/v1/projects/{projectId}/webhooks/{webhookId}';
  const setEnabled = useChange(
    (next: boolean, header) => dataOf(api.PATCH(route, { params: { path, header }, body: { enabled: next } })),
    { successMessage: (changed) => (changed.enabled ? 'Webhook enabled.' : 'Webhook paused.') },
  );
  const sendTestEvent = useChange(
    (_input: undefined, header) => dataOf(api.POST(`${route}/test`, { params: { path, header } })),
    { successMessage: () => describeQueued('Test event', current.retryAfter !== undefined) },
  );
  const rotateSecret = useChange(
    (_input: undefined, header) => dataOf(api.POST(`${route}/rotate-secret`, { params: { path, header } })),
    { onDone: onRotated },
  );
  const remove = useChange((_input: undefined, header) => dataOf(api.DELETE(route, { params: { path, header } })), {
    onDone: () => {
      void navigate({ to: '/projects/$projectId/webhooks', params: { projectId } });
      notifyDeleted('Webhook deleted.', toRestorableWebhook(current));
    },
  });
  return { setEnabled, sendTestEvent, rotateSecret, remove };
}

interface EditWebhookProps {
  readonly webhook: ApiSchemas['WebhookDto'];
  readonly onClose: () => void;
}

/** The dialog that edits a webhook. Editing keeps the signing secret, so the receiver needs no changes. */
function EditWebhook({ webhook, onClose }: EditWebhookProps) {
  const { projectId, id: webhookId } = webhook;
  const updateWebhook = useChange(
    ({ description, ...edits }: Partial<WebhookInput>, header) =>
      dataOf(
        api.PATCH('/v1/projects/{projectId}/webhooks/{webhookId}', {
          params: { path: { projectId, webhookId }, header: ifUnchanged(header, webhook) },
          body: { ...edits, description: description === '' ? null : description },
        }),
      ),
    { successMessage: () => 'Webhook updated.', onDone: onClose, showsErrorsInline: true },
  );
  return (
    <Dialog onClose={onClose} title="Edit webhook" size="lg">
      <WebhookForm
        projectId={projectId}
        webhook={webhook}
        label="Save"
        onSubmit={(_input, edits) => (Object.keys(edits).length > 0 ? updateWebhook.mutate(edits) : onClose())}
        isPending={updateWebhook.isPending}
        error={updateWebhook.error}
      />
    </Dialog>
  );
}
