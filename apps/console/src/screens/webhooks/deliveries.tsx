import { Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { deliveriesQuery, deliveryQuery } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { QueryView } from '../../ui/query-view';
import { Empty } from '../../ui/empty';
import { PagedView } from '../../ui/load-more';
import { ClockTime, RelativeTime } from '../../ui/relative-time';
import { Table, RowButton } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { eventName } from './event-labels';

type Delivery = ApiSchemas['WebhookDeliveryDto'];

interface DeliveriesProps {
  readonly projectId: string;
  readonly webhookId: string;
  /** The URL for display, masked if it is a credential. */
  readonly url: string;
  readonly isOnHold: boolean;
}

export const describeQueued = (subject: string, isOnHold: boolean): string =>
  isOnHold ? `${subject} queued. It will be sent when the hold ends.` : `${subject} queued.`;

/** Lists a webhook's deliveries, each expandable to show its request. */
export function Deliveries(props: DeliveriesProps) {
  const list = useInfiniteQuery(deliveriesQuery(props.projectId, props.webhookId));
  return (
    <PagedView query={list}>
      {(items) =>
        items.length === 0 ? (
          <Empty icon="webhooks" title="No deliveries yet">
            Send a test event, or change a config.
          </Empty>
        ) : (
          <Table columns={['Event', 'Status', 'Response', 'Last attempt']} hasActions>
            {items.map((item) => (
              <Row key={item.id} {...props} item={item} />
            ))}
          </Table>
        )
      }
    </PagedView>
  );
}

type DeliveryProps = DeliveriesProps & { readonly item: Delivery };

function Row(props: DeliveryProps) {
  const { projectId, webhookId, isOnHold, item } = props;
  const [isOpen, details] = useDisclosure();
  const route = '/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver';
  const redeliver = useChange(
    (deliveryId: string, header) =>
      dataOf(api.POST(route, { params: { path: { projectId, webhookId, deliveryId }, header } })),
    { successMessage: () => describeQueued('Redelivery', isOnHold) },
  );
  return (
    <>
      <tr>
        <td>
          {eventName(item.type)}{' '}
          <button type="button" className="link" aria-expanded={isOpen} onClick={details.toggle}>
            {isOpen ? 'Hide request' : 'Show request'}
          </button>
        </td>
        <td>
          <DeliveryStatus {...props} />
        </td>
        <td data-label="Response">
          <DeliveryResult {...item} />
        </td>
        <td className="col-narrow">{item.lastAttemptAt && <RelativeTime time={item.lastAttemptAt} />}</td>
        <td className="col-narrow">
          <Group justify="flex-end">
            <RowButton label="Redeliver" onClick={() => redeliver.mutate(item.id)} />
          </Group>
        </td>
      </tr>
      {isOpen && (
        <tr className="detail">
          <td colSpan={5}>
            <DeliveryDetails {...props} />
          </td>
        </tr>
      )}
    </>
  );
}

/** The status of a delivery and the time of its next retry. */
function DeliveryStatus({ item: { status, attempts, nextAttemptAt }, isOnHold }: DeliveryProps) {
  if (status === 'delivered') return 'delivered';
  if (attempts === 0 && isOnHold) return 'on hold';
  if (attempts === 0) return nextAttemptAt ? 'queued' : 'waiting for the webhook to be enabled';
  return (
    <>
      failed {attempts === 1 ? 'once' : `${attempts} times`}
      {nextAttemptAt ? (
        <>
          , next attempt <RelativeTime time={nextAttemptAt} isFuture />
        </>
      ) : (
        ', waiting for the webhook to be enabled'
      )}
    </>
  );
}

/** The status code of the last response, or the reason why there was none. */
const DeliveryResult = ({ lastResult }: Pick<Delivery, 'lastResult'>) =>
  lastResult !== null && (
    <span className="tag" data-is={/^2\d\d$/.test(lastResult) ? undefined : 'error'}>
      <UserText>{lastResult}</UserText>
    </span>
  );

const formatDuration = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`);

/** The request, and the result of the last attempt. */
function DeliveryDetails({ projectId, webhookId, url, item }: DeliveryProps) {
  const { id, lastAttemptAt, lastResult, lastDurationMs } = item;
  const query = useQuery(deliveryQuery(projectId, webhookId, id));
  return (
    <QueryView query={query} height={120}>
      {({ body }) => (
        <dl className="facts">
          <dt>Request</dt>
          <dd>
            <UserText isCode>POST {url}</UserText>
            <pre tabIndex={0} aria-label="Request body">
              {JSON.stringify(JSON.parse(body), null, 2)}
            </pre>
          </dd>
          <dt>Response</dt>
          <dd>{lastResult === null ? 'none yet' : <DeliveryResult lastResult={lastResult} />}</dd>
          {lastDurationMs !== null && (
            <>
              <dt>Duration</dt>
              <dd>{formatDuration(lastDurationMs)}</dd>
            </>
          )}
          {lastAttemptAt && (
            <>
              <dt>Sent</dt>
              <dd>
                <ClockTime time={lastAttemptAt} />
              </dd>
            </>
          )}
          <dt>webhook-id</dt>
          <dd>
            <UserText isCode>{id}</UserText>
          </dd>
        </dl>
      )}
    </QueryView>
  );
}
