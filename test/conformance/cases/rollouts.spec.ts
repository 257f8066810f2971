import { existsSync, readFileSync } from 'node:fs';
import { rankOf } from '../../../libs/client/src/rollouts/rollout-offer';
import type { ScriptedNode } from '../../../libs/client/test/scripted-node';
import {
  advance,
  advanceUntil,
  caughtUp,
  pathOf,
  type Report,
  reported,
  reportsTo,
  sdk,
  startNode,
  until,
} from '../scenario';

let node: ScriptedNode;
beforeEach(async () => {
  node = await startNode({ a: 1, b: 1 });
});

const rollout = (contents: Readonly<Record<string, unknown>>, fields: object = {}): object => ({
  id: 'r',
  attempt: 1,
  everyone: true,
  cuts: [],
  reportMs: 5_000,
  counters: { warmUpMs: 0, beforeMs: 10_000 },
  candidates: Object.entries(contents).map(([key, content]) => ({ key, content })),
  ...fields,
});

const health = (fields: Report, stepMs?: number): Promise<Report> => reported(node, 'health', fields, stepMs);
const notifiedValues = async (count: number): Promise<unknown[]> => (await sdk.calls(count)).map(({ after }) => after);

async function offer(...rollouts: readonly object[]): Promise<void> {
  node.offer(rollouts);
  await caughtUp(node);
}

it('are not announced with rollouts: false', async () => {
  await sdk.connect({ rollouts: false });
  const watch = await until(() => node.requestsTo('/v1/watch')[0]);
  expect(watch.headers).not.toHaveProperty('x-config-rollouts');
});

it('do not delay the start on a node that has none', async () => {
  node.rollouts = null;
  await sdk.connect();
  expect(await sdk.get('a')).toBe(1);
});

describe('a candidate', () => {
  it('arrives with connect and with all digits, is never cached, and ends with close', async () => {
    const digits = '12345678901234567890';
    const cacheFile = pathOf('cache');
    node.offer(JSON.stringify([rollout({ a: 'digits' })]).replace('"digits"', digits));
    await sdk.connect({ cacheFile });
    expect(await sdk.text('a')).toBe(digits);
    node.change({ b: 'later' });
    await advanceUntil(() => existsSync(cacheFile) && readFileSync(cacheFile, 'utf8').includes('later'));
    expect(readFileSync(cacheFile, 'utf8')).not.toContain(digits);
    await sdk.close();
    expect(await sdk.get('a')).toBe(1);
  });

  it.each([
    ['finishes', 2, [2]],
    ['halts', undefined, [2, 1]],
    ['is overtaken by an emergency', 3, [2, 3]],
  ])('calls listeners once per content when the rollout %s', async (_, written, expected) => {
    await sdk.connect();
    await sdk.listen('a');
    await offer(rollout({ a: 2 }));
    await sdk.calls(1);
    await offer(rollout({ a: 2 }, { reportMs: 500 }));
    node.resync();
    if (written !== undefined) node.change({ a: written });
    await offer();
    await sdk.calls(expected.length);
    node.change({ a: 'last' });
    expect(await notifiedValues(expected.length + 1)).toEqual([...expected, 'last']);
  });

  // JSON encoders differ in how they escape these characters, and the rank is a hash of JSON.
  it.each(['one', 'é<&>"\\/\u2028😀'])(
    'is taken by the instance %j only up to the cut of its app',
    async (instance) => {
      await sdk.connect({ instance });
      const rank = rankOf('r', { app: 'test', instance });
      const valueAt = async (app: string, cut: number): Promise<unknown> => {
        await offer(rollout({ a: 2 }, { everyone: false, cuts: [{ app, cut, reportCut: null }] }));
        return sdk.get('a');
      };
      expect(await valueAt('other', rank)).toBe(1);
      expect(await valueAt('test', rank - 1)).toBe(1);
      expect(await valueAt('test', rank)).toBe(2);
    },
  );

  it('is reported above the report cut only if it is rejected', async () => {
    const rank = rankOf('r', { app: 'test', instance: 'one' });
    await sdk.connect();
    await offer(rollout({ a: 'invalid' }, { cuts: [{ app: 'test', cut: rank, reportCut: rank - 1 }] }));
    expect(await sdk.get('a')).toBe('invalid');
    await advance(6_000);
    await caughtUp(node);
    await sdk.bind('a');
    await health({ status: 'rejected' });
    expect(reportsTo(node, 'health').filter(({ status }) => status !== 'rejected')).toEqual([]);
  });

  it('is reported periodically, and as used only after a read', async () => {
    await sdk.connect();
    await sdk.record('jobs', true);
    await advance(3_000);
    await offer(rollout({ a: 2 }));
    const client = node.requestsTo('/v1/watch')[0]?.headers['x-config-client'];
    expect(await health({ status: 'healthy' })).toEqual({
      app: 'test',
      instance: 'one',
      client,
      rollout: 'r',
      attempt: 1,
      status: 'healthy',
      used: false,
      uptimeMs: expect.any(Number),
      healthyMs: expect.any(Number),
      counters: expect.anything(),
    });
    await sdk.get('b');
    const later = await advanceUntil(() =>
      reportsTo(node, 'health').find(({ healthyMs }) => Number(healthyMs) >= 5_000),
    );
    expect(later.used).toBe(false);
    expect(Number(later.uptimeMs) - Number(later.healthyMs)).toBeGreaterThanOrEqual(2_999);
    await sdk.get('a');
    await health({ used: true }, 500);
  });

  it('is reported as used if it has a listener', async () => {
    await sdk.connect();
    await sdk.listen('a');
    await offer(rollout({ a: 2 }));
    await health({ status: 'healthy', used: true });
    expect(await sdk.bound('a')).toBe(2);
  });

  it('is reported as used if it equals the published value', async () => {
    await sdk.connect();
    await offer(rollout({ a: 1 }));
    await health({ status: 'healthy', used: true });
  });

  it('is replaced within an attempt when a secret is rotated', async () => {
    await sdk.connect();
    await offer(rollout({ a: 'old secret' }));
    await offer(rollout({ a: 'new secret' }));
    expect(await sdk.get('a')).toBe('new secret');
  });

  it('is dropped for this attempt after a minute without a stream', async () => {
    await sdk.connect();
    await offer(rollout({ a: 2 }));
    node.mode = 'stopping';
    node.endStreams();
    await advance(59_000);
    expect(await sdk.get('a')).toBe(2);
    await advanceUntil(async () => (await sdk.get('a')) === 1);
    node.mode = 'healthy';
    node.index += 1;
    await advanceUntil(async () => (await sdk.status()).index === node.index);
    await health({ status: 'dropped' }, 500);
    expect(await sdk.get('a')).toBe(1);
  });

  it('is removed by a new stream that states no candidates', async () => {
    await sdk.connect();
    await offer(rollout({ a: 2 }));
    node.rollouts = '[]';
    node.endStreams();
    await advanceUntil(async () => (await sdk.get('a')) === 1, 200);
    expect(await sdk.warnings()).toEqual([]);
  });
});

describe('a rejection', () => {
  it('by a parser keeps all candidates of its rollout from the service, but not those of another', async () => {
    node.change({ c: 1 });
    await sdk.connect();
    await sdk.bind('b');
    await sdk.listen('a');
    await offer(rollout({ a: 2, b: 'invalid' }), rollout({ c: 2 }, { id: 'other' }));
    await health({ rollout: 'r', status: 'rejected', healthyMs: 0, reason: expect.stringMatching(/^b: /) });
    expect([await sdk.get('a'), await sdk.bound('b'), await sdk.get('c')]).toEqual([1, 1, 2]);
    node.change({ a: 'last' });
    expect(await notifiedValues(1)).toEqual(['last']);
  });

  it('by a parser that is added after connect takes effect before the next read', async () => {
    node.offer([rollout({ a: 'invalid' })]);
    await sdk.connect();
    await sdk.bind('a');
    expect([await sdk.bound('a'), await sdk.get('a')]).toEqual([1, 1]);
  });

  it('by a listener returns it to the published value until the next attempt', async () => {
    await sdk.connect();
    await sdk.listen('a');
    await offer(rollout({ a: 'harmful' }));
    await health({ status: 'rejected', reason: expect.stringMatching(/^a: /) });
    await sdk.calls(2);
    expect(await sdk.warnings()).not.toEqual([]);
    await offer();
    await offer(rollout({ a: 'harmful' }));
    await offer(rollout({ a: 2 }, { attempt: 2 }));
    expect(await notifiedValues(3)).toEqual(['harmful', 1, 2]);
  });

  it.each([200, 503])("reaches another node before the goodbye after a proxy's %d", async (status) => {
    const other = await startNode();
    node.reportStatus = () => status;
    node.offer([rollout({ a: 'invalid' })]);
    await sdk.connect();
    await sdk.bind('a');
    await sdk.close();
    // An earlier report that was already under way may arrive later. Nodes ignore it, because a rejection is final.
    const bodies = other.requests.map(({ body }) => body).join('\n');
    expect(bodies).toMatch(/"status": ?"rejected"[^]*"leaving": ?true/);
  });

  it('that no node accepts is repeated, and replaces the goodbye', async () => {
    node.reportStatus = () => 503;
    node.offer([rollout({ a: 'invalid' })]);
    await sdk.connect();
    await sdk.bind('a');
    await advanceUntil(() => reportsTo(node, 'health').filter(({ status }) => status === 'rejected').length > 1);
    await sdk.close(200);
    expect(reportsTo(node, 'applied').filter(({ leaving }) => leaving)).toEqual([]);
  });
});

describe('the counters', () => {
  it.each([
    ['a holder', { a: 2 }],
    ['a control', {}],
  ])('of %s are split at the offer, and leave out the warm-up', async (_, candidates) => {
    await sdk.connect();
    await sdk.record('jobs', false, 100);
    await advance(4_000);
    await sdk.record('jobs', true, 5);
    await sdk.record('jobs', false, 1);
    await advance(4_000);
    await offer(rollout(candidates, { counters: { warmUpMs: 2_000, beforeMs: 600_000 } }));
    await health({ attempt: 1 });
    await sdk.record('jobs', false, 3);
    const counted = (all: number, bad: number): unknown =>
      expect.objectContaining({ outcomes: { jobs: { all, bad } } });
    await health({ counters: { before: counted(6, 1), since: counted(3, 3) } }, 500);
  });

  it('leave out a halted candidate from the time before the next attempt', async () => {
    await sdk.connect();
    const expectFailuresBefore = async (attempt: number, delayMs: number, bad: number): Promise<void> => {
      await advance(delayMs);
      await sdk.record('jobs', false, attempt);
      await offer(rollout({ a: 2 }, { attempt }));
      expect(await health({ attempt })).toHaveProperty('counters.before.outcomes.jobs.bad', bad);
      await sdk.record('jobs', false);
      await offer();
    };
    await expectFailuresBefore(1, 2_000, 1);
    await expectFailuresBefore(2, 2_000, 1);
    await expectFailuresBefore(3, 12_000, 3);
  });

  it('include a published candidate in the time before the next rollout', async () => {
    await sdk.connect();
    await offer(rollout({ a: 2 }));
    await sdk.record('jobs', false);
    node.change({ a: 2 });
    await advance(2_000);
    await offer(rollout({ b: 2 }, { id: 'next' }));
    expect(await health({ rollout: 'next' })).toHaveProperty('counters.before.outcomes.jobs.bad', 1);
  });
});
