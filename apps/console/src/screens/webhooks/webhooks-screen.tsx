import { webhookLabel } from '@config-guardian/values';
import { Button } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useParams } from '@tanstack/react-router';
import { deletedWebhooksQuery } from '../../api/deletion';
import { webhooksQuery } from '../../api/queries';
import { DeletedList } from '../../shell/deleted-list';
import { QueryView } from '../../ui/query-view';
import { ClampedText } from '../../ui/clamped-text';
import { Empty } from '../../ui/empty';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { Screen } from '../../ui/screen';
import { Table } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';
import { CreateWebhook } from './create-webhook';
import { toRestorableWebhook } from './deleted-webhook';
import { describeTriggers } from './event-labels';
import { WebhookState } from './webhook-state';

export function WebhooksScreen() {
  const { projectId } = useParams({ from: '/projects/$projectId/webhooks' });
  const list = useQuery(webhooksQuery(projectId));
  const [isCreating, createDialog] = useDisclosure();
  const createButton = (
    <Button leftSection={<Icon name="add" />} onClick={createDialog.open}>
      Add webhook
    </Button>
  );
  return (
    <Screen
      title="Webhooks"
      subtitle="Notify other systems when something changes in this project."
      actions={list.data?.length !== 0 && createButton}
    >
      <QueryView query={list}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="webhooks" title="No webhooks yet">
              <p>A webhook sends an HTTP request to your endpoint whenever a config changes.</p>
              {createButton}
            </Empty>
          ) : (
            <Table columns={['URL', 'Triggers', 'Status']}>
              {items.map((webhook) => (
                <tr key={webhook.id}>
                  <td className="row-link">
                    <TextLink
                      to="/projects/$projectId/webhooks/$webhookId"
                      params={{ projectId, webhookId: webhook.id }}
                      fw={600}
                    >
                      <UserText isCode>{webhookLabel(webhook)}</UserText>
                    </TextLink>
                    {webhook.description && <UserNote text={webhook.description} />}
                  </td>
                  <td>
                    <ClampedText text={describeTriggers(webhook.events)} />
                  </td>
                  <td className="col-narrow">
                    <WebhookState webhook={webhook} />
                  </td>
                </tr>
              ))}
            </Table>
          )
        }
      </QueryView>
      <DeletedList query={deletedWebhooksQuery(projectId)} toRestorable={toRestorableWebhook} />
      {isCreating && <CreateWebhook projectId={projectId} onClose={createDialog.close} />}
    </Screen>
  );
}
