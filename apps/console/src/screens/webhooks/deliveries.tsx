import { Button, Group } from '@mantine/core';
import { useDisclosure } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { deliveries, delivery } from '../../api/queries';
import { useChange } from '../../api/use-change';
import { Awaited } from '../../ui/awaited';
import { Empty } from '../../ui/empty';
import { More } from '../../ui/more';
import { ClockTime, When } from '../../ui/when';
import { Written } from '../../ui/written-text';
import { eventName } from './told-events';

type Delivery = Shapes['WebhookDeliveryDto'];

interface DeliveriesProps {
  readonly projectId: string;
  readonly webhookId: string;
  /** The URL for display, masked if it is a credential. */
  readonly url: string;
}

/** Lists a webhook's deliveries, each expandable to show its request. */
export function Deliveries({ projectId, webhookId, url }: DeliveriesProps) {
  const list = useInfiniteQuery({
    ...deliveries(projectId, webhookId),
    refetchInterval: ({ state }) =>
      state.data?.pages.some(({ items }) => items.some(({ status }) => status === 'waiting')) ? 2_000 : false,
  });
  return (
    <>
      <Awaited answer={list}>
        {(found) =>
          found.length === 0 ? (
            <Empty icon="webhooks" title="No deliveries yet">
              Send a test event, or change a config.
            </Empty>
          ) : (
            <table className="rows">
              <thead>
                <tr>
                  <th>Event</th>
                  <th>Status</th>
                  <th>Response</th>
                  <th>Last attempt</th>
                  <th>
                    <span className="sr-only">Actions</span>
                  </th>
                </tr>
              </thead>
              <tbody>
                {found.map((each) => (
                  <Row key={each.id} projectId={projectId} webhookId={webhookId} url={url} found={each} />
                ))}
              </tbody>
            </table>
          )
        }
      </Awaited>
      <More {...list} />
    </>
  );
}

function Row({ projectId, webhookId, url, found }: DeliveriesProps & { readonly found: Delivery }) {
  const [isOpen, details] = useDisclosure();
  const route = '/v1/projects/{projectId}/webhooks/{webhookId}/deliveries/{deliveryId}/redeliver';
  const again = useChange(
    (deliveryId: string, header) =>
      dataOf(api.POST(route, { params: { path: { projectId, webhookId, deliveryId }, header } })),
    { changes: [['project', projectId, 'deliveries', webhookId]], done: () => 'Redelivery queued.' },
  );
  return (
    <>
      <tr>
        <td>
          {eventName(found.type)}{' '}
          <button type="button" className="link" aria-expanded={isOpen} onClick={details.toggle}>
            {isOpen ? 'Hide request' : 'Show request'}
          </button>
        </td>
        <td>
          <Progress {...found} />
        </td>
        <td data-label="Response">
          <Result {...found} />
        </td>
        <td className="col-narrow">{found.lastAttemptAt && <When time={found.lastAttemptAt} />}</td>
        <td className="col-narrow">
          <Group justify="flex-end">
            <Button size="compact-sm" variant="default" onClick={() => again.mutate(found.id)}>
              Redeliver
            </Button>
          </Group>
        </td>
      </tr>
      {isOpen && (
        <tr className="detail">
          <td colSpan={5}>
            <Message projectId={projectId} webhookId={webhookId} url={url} found={found} />
          </td>
        </tr>
      )}
    </>
  );
}

/** The status of a delivery and the time of its next retry. */
function Progress({ status, attempts, nextAttemptAt }: Delivery) {
  if (status === 'delivered') return 'delivered';
  if (attempts === 0) return nextAttemptAt ? 'pending' : 'waiting for the webhook to be enabled';
  return (
    <>
      failed {attempts === 1 ? 'once' : `${attempts} times`}
      {nextAttemptAt ? (
        <>
          , next attempt <When time={nextAttemptAt} isToCome />
        </>
      ) : (
        ', waiting for the webhook to be enabled'
      )}
    </>
  );
}

/** The status code of the last response, or the reason why there was none. */
const Result = ({ lastResult }: Pick<Delivery, 'lastResult'>) =>
  lastResult !== null && (
    <span className="tag" data-is={/^2\d\d$/.test(lastResult) ? undefined : 'error'}>
      <Written>{lastResult}</Written>
    </span>
  );

const lasting = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`);

/** The request, and the result of the last attempt. */
function Message({ projectId, webhookId, url, found }: DeliveriesProps & { readonly found: Delivery }) {
  const { id, lastAttemptAt, lastResult, lastDurationMs } = found;
  const answer = useQuery(delivery(projectId, webhookId, id));
  return (
    <Awaited answer={answer} height={120}>
      {({ body }) => (
        <dl className="facts">
          <dt>Request</dt>
          <dd>
            <Written isCode>POST {url}</Written>
            <pre tabIndex={0} aria-label="Request body">
              {JSON.stringify(JSON.parse(body), null, 2)}
            </pre>
          </dd>
          <dt>Response</dt>
          <dd>{lastResult === null ? 'none yet' : <Result lastResult={lastResult} />}</dd>
          {lastDurationMs !== null && (
            <>
              <dt>Duration</dt>
              <dd>{lasting(lastDurationMs)}</dd>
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
            <Written isCode>{id}</Written>
          </dd>
        </dl>
      )}
    </Awaited>
  );
}
