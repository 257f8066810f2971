import { setImmediate as nextTurn } from 'node:timers/promises';
import { Readiness } from '../../../common/readiness';
import type { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { projectDeleted } from '../../../access/projects/project.events';
import { type Watcher, Watchers } from './watchers';

/** Resolves after the next call, before the event loop's next turn. */
const nextCall = (callback: jest.Mock): Promise<unknown> =>
  new Promise((resolve) => callback.mockImplementationOnce(resolve));

/** Projects are woken in order, so a change to another project arrives after all that are pending. */
async function finishDeliveries(watchers: Watchers): Promise<void> {
  const last = aWatcher('last');
  const remove = watchers.add({ ...last, end: last.wake });
  watchers.wakeProject('last');
  await nextCall(last.wake);
  remove();
}

function setUp() {
  const events = new DomainEvents();
  const readiness = new Readiness();
  readiness.open();
  const keys = new Map([['hash', { projectId: 'p' }]]);
  const consensus = { state: { of: () => keys } } as unknown as ConsensusService;
  return { watchers: new Watchers(consensus, readiness, events), events, readiness, keys };
}

function aWatcher(projectId = 'p') {
  const watcher = {
    kind: 'stream',
    credential: { projectId, apiKeyHash: 'hash', name: 'default', permitted: null },
  } as const;
  return { ...watcher, wake: jest.fn(), sendHeartbeat: jest.fn(), end: jest.fn() } satisfies Watcher;
}

const publishChange = (events: DomainEvents, projectId: string): void =>
  events.publish([
    { type: 'config.updated', payload: { config: { projectId } }, index: 1, term: 1, at: '', actorId: null },
  ]);

describe('Watchers', () => {
  it('wakes the watchers of a changed project, once for all changes in a turn', async () => {
    const { watchers, events } = setUp();
    const [affected, unaffected] = [aWatcher(), aWatcher('other')];
    watchers.add(affected);
    watchers.add(unaffected);
    for (let n = 0; n < 3; n += 1) publishChange(events, 'p');
    // The writer and the other nodes are notified first.
    await nextTurn();
    expect(affected.wake).not.toHaveBeenCalled();
    await finishDeliveries(watchers);
    expect(affected.wake).toHaveBeenCalledTimes(1);
    expect(unaffected.wake).not.toHaveBeenCalled();
    expect(unaffected.end).not.toHaveBeenCalled();
    watchers.stop();
  });

  it('wakes many watchers over several turns, so that other work can run', async () => {
    const { watchers, events } = setUp();
    const many = Array.from({ length: 1_000 }, () => aWatcher());
    for (const watcher of many) watchers.add(watcher);
    publishChange(events, 'p');
    await Promise.race(many.map(({ wake }) => nextCall(wake)));
    await nextTurn();
    const woken = (): number => many.filter(({ wake }) => wake.mock.calls.length > 0).length;
    expect(woken()).toBeLessThan(1_000);
    await finishDeliveries(watchers);
    expect(woken()).toBe(1_000);
    watchers.stop();
  });

  it('notices a change, a departure and a revoked key during a delivery', async () => {
    const { watchers, events, keys } = setUp();
    const { credential } = aWatcher();
    const many = Array.from({ length: 200 }, () => ({ ...aWatcher(), credential }));
    const removals = many.map((watcher) => watchers.add(watcher));
    publishChange(events, 'p');
    await Promise.race(many.map(({ wake }) => nextCall(wake)));
    removals[199]?.();
    keys.delete('hash');
    publishChange(events, 'p');
    await finishDeliveries(watchers);
    expect(many[0]?.wake).toHaveBeenCalledTimes(1);
    expect(many[198]?.wake).not.toHaveBeenCalled();
    expect([0, 198, 199].map((n) => many[n]?.end.mock.calls.length !== 0)).toEqual([true, true, false]);
    watchers.stop();
  });

  it('ends watchers when their API key is revoked or the node is not ready', async () => {
    const { watchers, events, readiness, keys } = setUp();
    const [first, second] = [aWatcher(), aWatcher()];
    watchers.add(first);
    keys.delete('hash');
    events.publish([{ ...projectDeleted({ projectId: 'p' }), index: 1, term: 1, at: '', actorId: null }]);
    await finishDeliveries(watchers);
    expect(first.end).toHaveBeenCalledWith(expect.objectContaining({ code: 'invalid-api-key' }));
    keys.set('hash', { projectId: 'p' });
    watchers.add(second);
    readiness.close('it is damaged');
    publishChange(events, 'p');
    await finishDeliveries(watchers);
    expect(second.end).toHaveBeenCalledWith(expect.objectContaining({ code: 'not-ready' }));
    expect([first.wake.mock.calls.length, second.wake.mock.calls.length]).toEqual([0, 0]);
    watchers.stop();
  });

  it('rejects watchers beyond the limit, and accepts them again when one leaves', () => {
    const { watchers } = setUp();
    const removals = Array.from({ length: 9_000 }, () => watchers.add(aWatcher()));
    // One project cannot use up the node's whole limit.
    expect(() => watchers.add(aWatcher())).toThrow(expect.objectContaining({ code: 'overloaded' }));
    for (let n = 0; n < 1_000; n += 1) watchers.add(aWatcher('another'));
    expect(() => watchers.add(aWatcher('third'))).toThrow(expect.objectContaining({ code: 'overloaded' }));
    removals[0]?.();
    removals[0]?.();
    expect(watchers.counts).toEqual({ stream: 9_999, poll: 0 });
    watchers.add(aWatcher());
    expect(() => watchers.add(aWatcher())).toThrow(expect.objectContaining({ code: 'overloaded' }));
    watchers.stop();
  });

  it('rejects new watchers while the node is stopping', () => {
    const { watchers } = setUp();
    const watcher = aWatcher();
    watchers.add(watcher);
    watchers.stop();
    expect(watcher.end).toHaveBeenCalledTimes(1);
    expect(() => watchers.add(aWatcher())).toThrow(expect.objectContaining({ code: 'not-ready' }));
  });
});
