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
  /** As it may be shown. */
  readonly url: string;
}

/** What was sent, and how it ended. Each delivery opens. */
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
            <Empty icon="webhooks" title="Nothing was sent yet">
              Send a test, or change a config.
            </Empty>
          ) : (
            <table className="rows">
              <thead>
                <tr>
                  <th>Event</th>
                  <th>State</th>
                  <th>Answer</th>
                  <th>Tried</th>
                  <th>
                    <span className="unseen">Actions</span>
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
    { changes: [['project', projectId, 'deliveries', webhookId]], done: () => 'It is sent again.' },
  );
  return (
    <>
      <tr>
        <td>
          {eventName(found.type)}{' '}
          <button type="button" className="link" aria-expanded={isOpen} onClick={details.toggle}>
            {isOpen ? 'Hide the request' : 'Show the request'}
          </button>
        </td>
        <td>
          <Progress {...found} />
        </td>
        <td data-label="Answer">
          <Result {...found} />
        </td>
        <td className="least">{found.lastAttemptAt && <When time={found.lastAttemptAt} />}</td>
        <td className="least">
          <Group justify="flex-end">
            <Button size="compact-sm" variant="default" onClick={() => again.mutate(found.id)}>
              Send again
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

/** The state of a delivery, and when it is tried again. */
function Progress({ status, attempts, nextAttemptAt }: Delivery) {
  if (status === 'delivered') return 'delivered';
  if (attempts === 0) return nextAttemptAt ? 'on its way' : 'waits until the webhook is on';
  return (
    <>
      failed {attempts === 1 ? 'once' : `${attempts} times`}
      {nextAttemptAt ? (
        <>
          , next attempt <When time={nextAttemptAt} isToCome />
        </>
      ) : (
        ', waits until the webhook is on'
      )}
    </>
  );
}

/** The status of the last answer, or why there was none. */
const Result = ({ lastResult }: Pick<Delivery, 'lastResult'>) =>
  lastResult !== null && (
    <span className="tag" data-is={/^2\d\d$/.test(lastResult) ? undefined : 'wrong'}>
      <Written>{lastResult}</Written>
    </span>
  );

const lasting = (ms: number): string => (ms < 1_000 ? `${ms} ms` : `${(ms / 1_000).toFixed(1)} s`);

/** What is sent, and how the last attempt went. */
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
            <pre tabIndex={0} aria-label="Body of the request">
              {JSON.stringify(JSON.parse(body), null, 2)}
            </pre>
          </dd>
          <dt>Answer</dt>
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
