import type { LogIdentity, TransportHandlers } from '@config-guardian/raft-node';
import type { PinoLogger } from 'nestjs-pino';
import { join } from 'node:path';
import { freePort } from '../../../../../../test/support/common/free-port';
import { temporaryDirectory } from '../../../../../../test/support/postgres/postgres-directory';
import { Readiness } from '../../../common/readiness';
import { parseSettings } from '../../../common/settings/settings';
import { Certificates } from '../../../common/tls/certificates';
import { LogBootstrap } from './log-bootstrap';
import { PeerNetwork } from './peer-network';

const noop = (): void => undefined;
const logger = { info: noop, warn: noop, error: noop, debug: noop } as unknown as PinoLogger;

const handlers = { onUnreachable: noop } as unknown as TransportHandlers;

/** A node with a cluster secret, but without CLUSTER_PEERS or CLUSTER_JOIN. */
async function aNode(nodeId: string) {
  const address = `127.0.0.1:${await freePort()}`;
  const settings = parseSettings({
    NODE_ID: nodeId,
    RAFT_LISTEN: address,
    CLUSTER_SECRET: 'a secret of more than sixteen characters',
  });
  const network = new PeerNetwork(settings, logger, new Certificates(settings, logger));
  await network.start();
  return { environment: settings, network, address };
}

describe('LogBootstrap without data, peers or a cluster to join', () => {
  const directory = temporaryDirectory();
  afterAll(() => directory.remove());
  let one: Awaited<ReturnType<typeof aNode>>;
  let readiness: Readiness;
  const startup = new AbortController();
  const find = () =>
    new LogBootstrap(one.environment, one.network, readiness, logger).findInitialLog(
      join(directory.path, 'log'),
      startup.signal,
    );

  beforeEach(async () => {
    one = await aNode('node-1');
    readiness = new Readiness();
  });
  afterEach(() => one.network.stop());

  it('starts a new cluster if no peer connects', async () => {
    await expect(find()).resolves.toMatchObject({ identity: { nodeId: 'node-1' } });
  });

  it('reports connections from another cluster once it has its own', async () => {
    const two = await aNode('node-2');
    try {
      for (const [{ network }, nodeId] of [
        [one, 'node-1'],
        [two, 'node-2'],
      ] as const) {
        const identity = { nodeId, clusterId: `cluster of ${nodeId}`, incarnation: 'x' } as LogIdentity;
        network.serve({ identity, handlers });
      }
      const foreignPeer = new Promise((resolve) => one.network.onForeignPeer(resolve));
      two.network.transport?.setPeers(new Map([['node-1', one.address]]));
      await expect(foreignPeer).resolves.toMatchObject({ nodeId: 'node-2', clusterId: 'cluster of node-2' });
    } finally {
      await two.network.stop();
    }
  });

  it('does not start a cluster if a member of an existing one connects, and reports what to do', async () => {
    const two = await aNode('node-2');
    try {
      const identity = { nodeId: 'node-2', clusterId: 'the-real-one', incarnation: 'x' } as LogIdentity;
      two.network.serve({ identity, handlers });
      const reported = new Promise<void>((resolve) =>
        readiness.onChange(
          () => readiness.reason?.includes('node-2 of cluster the-real-one is trying to reach') && resolve(),
        ),
      );
      const bootstrap = new LogBootstrap(one.environment, one.network, readiness, logger);
      // A new node's database takes seconds to start, so peers connect before the node looks for its log.
      const connected = new Promise<unknown>((resolve) => one.network.onPeer(resolve));
      two.network.transport?.setPeers(new Map([['node-1', one.address]]));
      await connected;
      const initialLog = bootstrap.findInitialLog(join(directory.path, 'log'), startup.signal);
      await reported;
      startup.abort();
      await expect(initialLog).rejects.toThrow();
    } finally {
      await two.network.stop();
    }
  });
});
