import { eventually } from '../support/common/eventually';
import { type ReceivedDelivery, verifyDelivery, WebhookReceiver } from '../support/delivery/webhook-receiver';
import { type RetryingWriter, startWriters, stopAndVerify } from './clients/retrying-writer';
import { createProject } from './clients/workload';
import { withCluster } from './processes/cluster-of-processes';

const kills = Number(process.env.CLUSTER_KILLS ?? 3);
const changesPerKill = 100;
/** Long enough for a third attempt, which comes after up to six minutes. */
const deliveryTimeoutMs = 600_000;

const countWrites = (writers: readonly RetryingWriter[]): number =>
  writers.reduce((sum, { acknowledged }) => sum + acknowledged + 1, 0);
const changesIn = ({ event }: ReceivedDelivery): readonly string[] =>
  (event.data.changes ?? []).map(({ key, version }) => `${key} ${version}`);

describe('a webhook on three nodes', () => {
  it(
    `receives all of at least ${kills * changesPerKill} changes, through ${kills} leader kills and one full cluster restart`,
    () =>
      withCluster({ size: 3, variables: { WEBHOOK_ALLOWED_HOSTS: '127.0.0.1' } }, async (cluster) => {
        const receiver = await WebhookReceiver.start();
        try {
          const project = await createProject(cluster.admin, 'told', ['a', 'b', 'c', 'd']);
          const path = `/v1/projects/${project.projectId}/webhooks`;
          const { secret } = await cluster.admin.do('POST', path, { url: receiver.url });
          // Verify each message on arrival, because a signature is valid for only five minutes.
          const invalidSignatures: string[] = [];
          const accept: WebhookReceiver['respond'] = (response, received) => {
            try {
              verifyDelivery(String(secret), received);
            } catch (error) {
              invalidSignatures.push(`${received.id}: ${String(error)}`);
            }
            response.writeHead(204).end();
          };
          receiver.respond = accept;
          const urls = (): readonly string[] => cluster.nodes.map(({ url }) => url);
          const writers = await startWriters(cluster.admin, project, urls, { paceMs: 20 });
          const untilWritten = (count: number) =>
            eventually(`${count} changes`, () => countWrites(writers) >= count, deliveryTimeoutMs);
          const expectedChanges = (): readonly string[] =>
            writers.flatMap(({ key, acknowledged }) =>
              Array.from({ length: acknowledged + 1 }, (_, n) => `${key} ${n + 1}`),
            );
          const missing = (): readonly string[] => {
            const delivered = new Set(receiver.received.flatMap(changesIn));
            return expectedChanges().filter((change) => !delivered.has(change));
          };
          const untilAllArrived = async (): Promise<void> => {
            expect(await stopAndVerify(writers)).toEqual([]);
            await eventually('all changes have arrived', (seen) => seen(missing()).length === 0, deliveryTimeoutMs);
          };
          for (let kill = 1; kill <= kills; kill += 1) {
            await untilWritten(kill * changesPerKill);
            const leader = await cluster.leader();
            await leader.kill();
            await Promise.all(writers.map((writer) => writer.next()));
            await leader.start();
          }
          await untilAllArrived();

          // The receiver stops responding, so that messages are pending when all nodes stop.
          receiver.respond = () => undefined;
          for (const writer of writers) writer.start();
          await untilWritten(countWrites(writers) + changesPerKill);
          await Promise.all(writers.map((writer) => writer.pause()));
          await Promise.all(cluster.nodes.map((node) => node.stop()));
          const waiting = missing().length;
          expect(waiting).toBeGreaterThan(0);
          receiver.respond = accept;
          await Promise.all(cluster.nodes.map((node) => node.start()));
          await untilAllArrived();

          const first = new Map<string, ReceivedDelivery>();
          for (const received of receiver.received) {
            const original = first.get(received.id);
            if (original) expect(received.body).toBe(original.body);
            else first.set(received.id, received);
          }
          expect(invalidSignatures).toEqual([]);
          const indexes = [...first.values()].map(({ event }) => event.data.index);
          expect(indexes).toEqual([...indexes].sort((a, b) => a - b));
          expect([new Set(indexes).size, first.size]).toEqual([expectedChanges().length, expectedChanges().length]);
          console.log(
            `${kills} leader kills: all ${expectedChanges().length} changes arrived, ${waiting} of them after a full ` +
              `cluster restart; ${receiver.received.length - first.size} duplicates`,
          );
        } finally {
          await receiver.stop();
        }
      }),
    1_800_000,
  );
});
