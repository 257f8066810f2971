import { InstanceRegistry, type InstanceStream } from './instance-registry';
import { identityOf } from './instance';
import { mergeInstances } from './merge-instances.rules';

const second = 1_000;
const grant = { projectId: 'p', apiKeyHash: 'hash', name: 'default', permitted: null };
const shop = { app: 'shop', instance: 'a', client: '1' };

function aRegistry() {
  const time = { now: 0 };
  const registry = new InstanceRegistry(() => time.now);
  const listed = () =>
    registry.list('p').map(({ instance, presence, appliedIndex }) => [instance, presence, appliedIndex]);
  return { registry, time, listed };
}

function aStream(appliedIndex: number): InstanceStream {
  const stream = { appliedIndex, acknowledge: (index: number) => void (stream.appliedIndex = index) };
  return stream;
}

describe('InstanceRegistry', () => {
  it('lists an instance while it streams, marks it lost for a minute, and then removes it', () => {
    const { registry, time, listed } = aRegistry();
    const onClose = registry.registerStream('p', shop, 'sdk', aStream(5));
    expect(registry.acknowledge('p', { ...shop, index: 7 })).toBe(true);
    time.now += 3_600 * second;
    expect(listed()).toEqual([['a', 'streaming', 7]]);
    onClose();
    expect(listed()).toEqual([['a', 'lost', 7]]);
    time.now += 59 * second;
    expect(listed()).toEqual([['a', 'lost', 7]]);
    time.now += second;
    expect(listed()).toEqual([]);
  });

  it('does not list an instance again for a report that its goodbye has overtaken', () => {
    const { registry, listed } = aRegistry();
    registry.leave('p', shop);
    registry.report(grant, { ...shop, index: 5 }, 'sdk');
    registry.report(grant, { ...shop, client: 'successor', index: 7 }, 'sdk');
    expect(listed()).toEqual([['a', 'polling', 7]]);
  });

  it('counts a process as short-lived for a minute, even if it reconnects, unless it is a worker of a pool', () => {
    const { registry, time } = aRegistry();
    const shortLived = () => registry.list('p').map(({ isShortLived }) => isShortLived);
    registry.registerStream('p', shop, 'sdk', aStream(5))();
    registry.registerStream('p', { ...shop, client: '2' }, 'sdk', aStream(5), grant, { pool: 'pool' });
    time.now += 59 * second;
    registry.registerStream('p', shop, 'sdk', aStream(5));
    expect(shortLived()).toEqual([true, undefined]);
    time.now += second;
    expect(shortLived()).toEqual([undefined, undefined]);
  });

  it('does not mark an instance lost if it reconnects before the old stream ends, or leaves cleanly', () => {
    const { registry, listed } = aRegistry();
    const onClose = registry.registerStream('p', shop, 'sdk', aStream(5));
    const onSecondClose = registry.registerStream('p', shop, 'sdk', aStream(6));
    onClose();
    expect(listed()).toEqual([['a', 'streaming', 6]]);
    registry.leave('p', shop);
    onSecondClose();
    expect(listed()).toEqual([]);
  });

  it('lists an instance that polls, and marks it lost when it stops', () => {
    const { registry, time, listed } = aRegistry();
    expect(registry.acknowledge('p', { ...shop, index: 7 })).toBe(false);
    registry.report(grant, { ...shop, index: 7 }, 'sdk');
    time.now += 29 * second;
    expect(listed()).toEqual([['a', 'polling', 7]]);
    time.now += second;
    expect(listed()).toEqual([['a', 'lost', 7]]);
    registry.report(grant, { ...shop, index: 8 }, 'sdk');
    expect(listed()).toEqual([['a', 'polling', 8]]);
  });

  it('marks an instance refused from its first request with an invalid key until it uses a valid one', () => {
    const { registry, time, listed } = aRegistry();
    const onClose = registry.registerStream('p', shop, 'sdk', aStream(5));
    expect(registry.recordInvalidKey(shop)).toBe(false);
    onClose();
    expect(registry.recordInvalidKey({ ...shop, client: '2' })).toBe(false);
    expect(registry.recordInvalidKey(shop)).toBe(true);
    time.now += 59 * second;
    expect(listed()).toEqual([['a', 'refused', 5]]);
    registry.registerStream('p', shop, 'sdk', aStream(6));
    expect(listed()).toEqual([['a', 'streaming', 6]]);
  });

  it('is warming up until the node has served for 15 seconds', () => {
    const { registry, time } = aRegistry();
    time.now += 60 * second;
    expect(registry.isStarting).toBe(true);
    registry.open();
    time.now += 14 * second;
    registry.open();
    expect(registry.isStarting).toBe(true);
    time.now += second;
    expect(registry.isStarting).toBe(false);
  });

  it('holds at most 10,000 instances per project, and frees room as they expire', () => {
    const { registry, time } = aRegistry();
    const accepted = Array.from({ length: 10_000 }, (_, n) =>
      registry.report(grant, { ...shop, client: `${n}`, index: 1 }, ''),
    );
    expect(accepted).not.toContain(false);
    expect(registry.report(grant, { ...shop, client: 'more', index: 1 }, '')).toBe(false);
    expect(registry.report({ ...grant, projectId: 'other' }, { ...shop, index: 1 }, '')).toBe(true);
    time.now += 90 * second;
    expect(registry.report(grant, { ...shop, client: 'more', index: 1 }, '')).toBe(true);
  });
});

describe('mergeInstances', () => {
  const common = { ...shop, sdk: '', connectedSince: '2026-01-01T00:00:00.000Z' };
  const lost = { ...common, node: 'n1', appliedIndex: 9, presence: 'lost', silentMs: 100 } as const;
  const polling = { ...common, node: 'n2', appliedIndex: 5, presence: 'polling', silentMs: 9_000 } as const;
  const streaming = { ...common, node: 'n3', appliedIndex: 6, presence: 'streaming', silentMs: 0 } as const;

  it('prefers the node with the stream, and otherwise the node with the latest contact', () => {
    const newer = { ...polling, node: 'n4', silentMs: 10 };
    expect(mergeInstances([lost, polling, streaming])).toEqual([streaming]);
    expect(mergeInstances([polling, newer, lost])).toEqual([newer]);
  });

  it('keeps two processes with the same names separate', () => {
    expect(mergeInstances([lost, { ...streaming, client: '2' }])).toHaveLength(2);
  });
});

it.each([
  [
    { 'x-config-app': 'caf%C3%A9', 'x-config-instance': 'a' },
    { app: 'café', instance: 'a', client: '' },
  ],
  [{ 'x-config-app': 'shop' }, undefined],
  [{ 'x-config-app': '%', 'x-config-instance': 'a' }, undefined],
  [{ 'x-config-app': 'x'.repeat(65), 'x-config-instance': 'a' }, undefined],
  [{ 'x-config-app': 'shop', 'x-config-instance': 'a', 'x-config-client': '%00' }, undefined],
])('parses the instance identity from the headers %j', (headers, identity) =>
  expect(identityOf(headers)).toEqual(identity),
);
