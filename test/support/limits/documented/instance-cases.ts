import type { Socket } from 'node:net';
import { eventually } from '../../common/eventually';
import { poll } from '../../common/poll';
import type { RawRequest } from '../raw-client';
import { type LimitCases, long, testedIn } from './limit-case';
import { get, type LimitScene, post, type Project, times } from './limit-scene';
import { openStream } from './watch-stream';

const safety = 'apps/server/src/safety';
const concurrentConnects = 100;
const maxStreamsPerProject = 9_000;

const healthHeaders = { 'X-Config-Rollouts': '1', 'X-Config-Health': '1' };

const identityOf = (n: number) => ({ app: 'web', instance: `web-${n}`, client: `${n}` });

const report = ({ apiKey }: Project, path: string, body: object): RawRequest => ({
  ...post(`/v1/watch/${path}`, body),
  headers: { 'x-api-key': apiKey },
});

async function connectInstance(scene: LimitScene, n: number, headers: Record<string, string>): Promise<Socket> {
  const { app, instance, client } = identityOf(n);
  const identity = { 'X-Config-App': app, 'X-Config-Instance': instance, 'X-Config-Client': client };
  const socket = await openStream(scene, scene.project, { ...identity, ...headers });
  // The stream stays open until the node is killed at the end of the case.
  return socket.on('error', () => undefined).resume();
}

async function connectInstances(
  scene: LimitScene,
  count: number,
  headers: Record<string, string> = {},
): Promise<Socket[]> {
  const sockets: Socket[] = [];
  while (sockets.length < count) {
    const size = Math.min(concurrentConnects, count - sockets.length);
    sockets.push(...(await Promise.all(times(size, (n) => connectInstance(scene, sockets.length + n, headers)))));
  }
  return sockets;
}

/** Tries to delete the config, and returns the streams that are asked about it, now or later. */
async function surveyDeletion(
  scene: LimitScene,
  key: string,
  sockets: readonly Socket[],
): Promise<ReadonlySet<Socket>> {
  const asked = new Set<Socket>();
  for (const socket of sockets) socket.on('data', (chunk: Buffer) => chunk.includes(key) && asked.add(socket));
  const deletion = { method: 'DELETE', path: `${scene.project.path}/configs/${key}?expectedVersion=1` };
  await scene.refuses(deletion, 409, 'deletes-followed-config');
  return asked;
}

/** Waits for up to 25 s, and returns the status. A busy node may respond with 503, and agents then ask again. */
async function askForTurn(scene: LimitScene, identity: object, index: number): Promise<string> {
  const ask = { ...identity, index, command: 'start', keys: ['env'], maxUnavailable: '999999' };
  const { status, text } = await scene.node.client.send(report(scene.project, 'turns', ask));
  if (status === 503) return 'unavailable';
  expect({ status, text }).toMatchObject({ status: 200 });
  return (JSON.parse(text) as { readonly status: string }).status;
}

async function exceedTurns(scene: LimitScene, limit: number): Promise<void> {
  const { project } = scene;
  const { modIndex: index } = await scene.accepts<{ readonly modIndex: number }>(scene.createConfig('env', 1));
  await connectInstances(scene, limit + 2, { ...healthHeaders, 'X-Config-Turns': '1' });
  let waiting = times(limit + 1, (n) => identityOf(n + 1));
  const pending = { index: index - 1, unreadKeys: ['env'] };
  await scene.acceptsAll(waiting.map((identity) => report(project, 'applied', { ...identity, ...pending })));
  // The others get no turn until one instance has restarted, and its trial of 30 s has ended.
  await eventually('the first turn', async () => (await askForTurn(scene, identityOf(0), index)) === 'granted');
  await scene.accepts(
    report(project, 'turns/results', { ...identityOf(0), index, command: 'start', result: 'healthy' }),
  );
  for (let round = 0; round < 10 && waiting.length > 1; round++) {
    const statuses = await Promise.all(waiting.map((identity) => askForTurn(scene, identity, index)));
    waiting = waiting.filter((_identity, position) => statuses[position] !== 'granted');
  }
  expect(waiting.length).toBe(1);
  expect(await askForTurn(scene, waiting[0]!, index)).not.toBe('granted');
}

export const instanceCases: LimitCases = {
  'Reporting instances per app in a rollout': testedIn(`${safety}/rollouts/rule/cuts.rules.spec.ts`),
  'Apps that the halting rule covers': testedIn(`${safety}/rollouts/rule/cuts.rules.spec.ts`),
  'Evidence of an attempt': testedIn(`${safety}/rollouts/evidence/recording.rules.spec.ts`),
  'Turns per project': long(exceedTurns),
  'Duration of a turn': testedIn(`${safety}/turns/rule/turn.rules.spec.ts`),
  'Apps per project in health after a change': testedIn(`${safety}/change-health/rule/change-watch.rules.spec.ts`),
  'Listed instances per project and node': long(async (scene, limit) => {
    // Instances that only report expire, so most have a stream.
    await connectInstances(scene, maxStreamsPerProject);
    const polling = times(limit - maxStreamsPerProject + 1, (n) => identityOf(maxStreamsPerProject + n));
    const reportAndCount = async (): Promise<number> => {
      await scene.acceptsAll(polling.map((identity) => report(scene.project, 'applied', { ...identity, index: 1 })));
      const list = get(`${scene.project.path}/instances`);
      return (await scene.accepts<{ readonly items: readonly unknown[] }>(list)).items.length;
    };
    // On a busy machine, the first reports can expire before the last have arrived.
    expect(await poll(reportAndCount, (count) => count >= limit, 600_000)).toBe(limit);
  }),
  'Instances that are asked whether they follow a config': long(async (scene, limit) => {
    for (const key of ['at-limit', 'over-limit']) await scene.accepts(scene.createConfig(key, 1));
    const sockets = await connectInstances(scene, limit, healthHeaders);
    const askedAtLimit = await surveyDeletion(scene, 'at-limit', sockets);
    // The few instances that report their health after the configs were created are not asked, but are sent the keys.
    await eventually('most instances are asked', () => askedAtLimit.size > limit / 2);
    await connectInstance(scene, limit, healthHeaders);
    expect((await surveyDeletion(scene, 'over-limit', sockets)).size).toBeLessThan(limit / 2);
  }),
};
