import { SimulatedClock } from '../../../../../libs/client/test/simulated-clock';
import type { NeededRestart, TurnAsk, TurnCluster, TurnReply, TurnResult } from './turn-messages';
import { type RestartDecision, type TurnDependencies, type TurnOptions, TurnTaker } from './turn-taker';

/** Holds each request until the test responds. */
class ManualCluster implements TurnCluster {
  isConnected = true;
  readonly results: TurnResult[] = [];
  openAsk: { readonly ask: TurnAsk; readonly onReply: (reply: TurnReply) => void } | undefined;
  #onDone: ((isDelivered: boolean) => void) | undefined;

  ask(ask: TurnAsk, onReply: (reply: TurnReply) => void): () => void {
    this.openAsk = { ask, onReply };
    return () => (this.openAsk = undefined);
  }

  report(result: TurnResult, onDone: (isDelivered: boolean) => void): () => void {
    this.results.push(result);
    this.#onDone = onDone;
    return () => (this.#onDone = undefined);
  }

  reply(reply: TurnReply): void {
    const { openAsk } = this;
    if (!openAsk) throw new Error('no ask is open');
    this.openAsk = undefined;
    openAsk.onReply(reply);
  }

  acknowledge(isDelivered = true): void {
    this.#onDone?.(isDelivered);
  }
}

const granted = { status: 'granted', drain: true } as const;
const unreachable = { status: 'error', reason: 'ECONNREFUSED' } as const;
const [startMs, drainMs, spreadMs] = [8_000, 10_000, 5_000];

let clock: SimulatedClock;
let cluster: ManualCluster;
let taker: TurnTaker;
let needed: NeededRestart;
let decisions: RestartDecision[];

function create(options: Partial<TurnOptions> = {}, deps: Partial<TurnDependencies> = {}): void {
  clock = new SimulatedClock();
  cluster = new ManualCluster();
  decisions = [];
  taker = new TurnTaker(
    { maxUnavailable: '25%', drainMs, spreadMs, ...options },
    {
      clock,
      random: () => 0.5,
      cluster,
      log: { info: jest.fn(), warnIfNew: jest.fn() },
      describeRestart: () => needed,
      onDecision: (decision) => decisions.push(decision),
      ...deps,
    },
  );
}

function startServing(): void {
  taker.onStarted({ index: 1, candidates: [] });
  clock.advance(startMs);
  taker.onProbe('good');
  cluster.acknowledge();
  cluster.results.length = 0;
}

function change(fields: Partial<NeededRestart> = {}): void {
  needed = { index: 2, candidates: [], keys: ['env'], dropsCandidate: false, ...fields };
  taker.requestRestart();
}

function restartInTurn(): void {
  change();
  cluster.reply({ status: 'granted', drain: false });
  taker.onStarted({ index: 2, candidates: [] });
}

const sentResults = (): readonly string[] => cluster.results.map(({ result }) => result);

beforeEach(() => {
  create();
  startServing();
});

describe('a serving instance', () => {
  it('waits for its turn, drains, restarts, and ends the turn at its first good probe', () => {
    change();
    expect(cluster.openAsk?.ask).toMatchObject({ index: 2, keys: ['env'], maxUnavailable: '25%' });
    for (const status of ['waiting', 'stopped'] as const) {
      cluster.reply({ status });
      clock.advance(60_000);
    }
    expect([taker.isReady, taker.unreadKeys]).toEqual([true, ['env']]);
    cluster.reply(granted);
    clock.advance(drainMs - 1);
    expect([taker.isReady, decisions]).toEqual([false, []]);
    clock.advance(1);
    expect(decisions).toEqual(['restart']);

    // The old process passes probes until it has stopped.
    taker.onProbe('good');
    taker.onStarted({ index: 2, candidates: [] });
    clock.advance(startMs);
    expect([taker.isReady, taker.unreadKeys, cluster.results]).toEqual([false, ['env'], []]);
    taker.onProbe('good');
    taker.onProbe('good');
    expect([taker.isReady, taker.unreadKeys]).toEqual([true, []]);
    expect(cluster.results).toEqual([{ result: 'healthy', index: 2, candidates: [], serviceUptimeMs: startMs }]);
  });

  it('needs three failed probes in a row to restart without a turn', () => {
    taker.onProbe('failed');
    change();
    for (const result of ['failed', 'good', 'failed', 'failed'] as const) taker.onProbe(result);
    expect([taker.isReady, decisions]).toEqual([true, []]);
    taker.onProbe('failed');
    expect([decisions, cluster.openAsk]).toEqual([['restart'], undefined]);
  });

  it('is unready as soon as its port is closed', () => {
    taker.onProbe('closed');
    expect(taker.isReady).toBe(false);
  });

  it('continues its drain if a further change is granted, and otherwise takes traffic again', () => {
    change();
    cluster.reply(granted);
    clock.advance(drainMs / 2);
    change({ index: 3 });
    clock.advance(drainMs / 2);
    expect([taker.isReady, decisions]).toEqual([true, []]);
    cluster.reply(granted);
    clock.advance(drainMs / 2);
    change({ index: 4 });
    cluster.reply(granted);
    clock.advance(drainMs / 2);
    expect(decisions).toEqual(['restart']);
  });

  it('gives its turn back if the change is undone during the drain', () => {
    change();
    cluster.reply(granted);
    change({ keys: [] });
    cluster.acknowledge();
    clock.advance(60_000);
    expect([decisions, sentResults(), taker.isReady, taker.unreadKeys]).toEqual([['skip'], ['skipped'], true, []]);
  });

  it.each([
    ['repeats a skip once if its ask got no response', false, ['skipped', 'skipped']],
    ['does not repeat a skip after a new ask', true, ['skipped']],
  ])('%s', (_behavior, asksAgain, results) => {
    change();
    change({ keys: [] });
    cluster.acknowledge();
    if (asksAgain) change();
    for (let n = 0; n < 3; n += 1) {
      clock.advance(30_000);
      cluster.acknowledge();
    }
    expect(sentResults()).toEqual(results);
  });

  it('is unready and gives back an unused turn when it is told to stop', () => {
    change();
    cluster.reply(granted);
    taker.stop();
    const onDelivered = jest.fn();
    taker.whenDelivered(onDelivered);
    clock.advance(drainMs);
    expect([taker.isReady, decisions, sentResults()]).toEqual([false, [], ['skipped']]);
    expect(onDelivered).not.toHaveBeenCalled();
    cluster.acknowledge();
    expect(onDelivered).toHaveBeenCalled();
  });

  it('reports no failure for values under which it has been healthy', () => {
    taker.onFailure({ kind: 'exit', exitCode: 1 });
    expect(cluster.results).toEqual([]);
  });
});

describe('an instance that has restarted', () => {
  beforeEach(restartInTurn);

  it('restarts again immediately while it is starting', () => {
    change({ index: 3 });
    expect([decisions, cluster.openAsk]).toEqual([['restart', 'restart'], undefined]);
  });

  it('reports a failure once, and a late recovery', () => {
    taker.onFailure({ kind: 'unhealthy' });
    taker.onFailure({ kind: 'unhealthy' });
    taker.onProbe('good');
    expect(cluster.results).toMatchObject([{ index: 2, failure: { kind: 'unhealthy' } }, { result: 'healthy' }]);
  });

  it('keeps its turn, and reports no failure, if it is told to stop', () => {
    taker.stop();
    taker.onFailure({ kind: 'exit', exitCode: 143 });
    expect(cluster.results).toEqual([]);
  });

  it('delivers its result before it asks for the next turn', () => {
    taker.onProbe('good');
    change({ index: 3 });
    cluster.acknowledge(false);
    clock.advance(5_000);
    expect([sentResults(), cluster.openAsk]).toEqual([['healthy', 'healthy'], undefined]);
    cluster.acknowledge();
    expect(cluster.openAsk?.ask.index).toBe(3);
  });
});

describe('a live instance that is not ready', () => {
  it('gets no traffic and keeps its turn while it warms up', () => {
    restartInTurn();
    for (let seconds = 0; seconds < 20; seconds += 2) {
      taker.onProbe('unready');
      clock.advance(2_000);
      expect([taker.isReady, taker.unreadKeys, cluster.results]).toEqual([false, ['env'], []]);
    }
    taker.onProbe('good');
    expect([taker.isReady, sentResults()]).toEqual([true, ['healthy']]);
  });

  it('needs a turn, and asks again whenever its readiness changes', () => {
    change();
    taker.onProbe('unready');
    taker.onProbe('unready');
    expect([taker.isReady, cluster.openAsk?.ask.unready]).toEqual([false, undefined]);
    taker.onProbe('unready');
    expect([cluster.openAsk?.ask.unready, decisions]).toEqual([true, []]);
    taker.onProbe('good');
    expect(cluster.openAsk?.ask).not.toHaveProperty('unready');
  });

  it('gets no traffic after one probe that fails both checks', () => {
    taker.onProbe('failed', true);
    expect(taker.isReady).toBe(false);
  });

  it('restarts in its turn without a drain', () => {
    restartInTurn();
    taker.onProbe('unready');
    change({ index: 3 });
    expect([cluster.openAsk?.ask.unready, decisions]).toEqual([true, ['restart']]);
    cluster.reply(granted);
    expect(decisions).toEqual(['restart', 'restart']);
  });

  it('does not give back the turn of its start if a further change is undone', () => {
    restartInTurn();
    taker.onProbe('unready');
    change({ index: 3 });
    change({ index: 4, keys: [] });
    expect([decisions, cluster.results]).toEqual([['restart', 'skip'], []]);
  });
});

it('reports every failed start, and leaves new values to the next start', () => {
  restartInTurn();
  taker.onFailedStart(1);
  taker.onStarted({ index: 2, candidates: [] });
  taker.onFailedStart(0);
  change({ index: 3 });
  expect([decisions, cluster.openAsk, taker.unreadKeys]).toEqual([['restart'], undefined, []]);
  needed = { ...needed, keys: [] };
  taker.onStarted({ index: 3, candidates: [] });
  taker.onProbe('good');
  expect(decisions).toEqual(['restart', 'skip']);
  expect(cluster.results).toMatchObject([
    { result: 'failed', index: 2, failure: { kind: 'exit', exitCode: 1 } },
    { result: 'failed', index: 2, failure: { kind: 'exit', exitCode: 0 } },
    { result: 'healthy', index: 3 },
  ]);
});

it('does not vouch for values that it failed to reload, although the service keeps serving', () => {
  change();
  cluster.reply({ status: 'granted', drain: false });
  taker.onRestartFailed({ index: 2, candidates: [] });
  taker.onProbe('good');
  expect(cluster.results).toMatchObject([{ result: 'failed', index: 2, failure: { kind: 'reload' } }]);
  expect(taker.isReady).toBe(true);
});

it('reports the failure of a first start', () => {
  create();
  taker.onStarted({ index: 1, candidates: [] });
  taker.onFailure({ kind: 'exit', exitCode: 1 });
  expect(cluster.results).toMatchObject([{ result: 'failed', failure: { kind: 'exit', exitCode: 1 } }]);
});

it.each([
  ['good', true, []],
  ['failed', false, []],
  ['closed', false, ['restart']],
] as const)('lets a %s first probe decide for a service that is older than the agent', (result, asks, expected) => {
  create();
  change();
  taker.onProbe(result);
  expect([cluster.openAsk !== undefined, decisions]).toEqual([asks, expected]);
});

describe('before a restart in a turn', () => {
  let finishReread: ((error: string | undefined) => void) | undefined;

  function drain(fields: Partial<NeededRestart> = {}): void {
    change(fields);
    cluster.reply(granted);
    clock.advance(drainMs);
  }

  beforeEach(() => {
    finishReread = undefined;
    const reread = (onDone: typeof finishReread) => {
      finishReread = onDone;
      return () => (finishReread = undefined);
    };
    create({}, { reread });
    startServing();
  });

  it('an instance stays drained until a reread has confirmed its values', () => {
    drain();
    expect([taker.isReady, decisions]).toEqual([false, []]);
    finishReread?.(undefined);
    expect(decisions).toEqual(['restart']);
  });

  it('an instance asks again if the reread finds other values', () => {
    drain();
    change({ index: 3 });
    expect([finishReread, cluster.openAsk?.ask.index, decisions]).toEqual([undefined, 3, []]);
  });

  it('an instance that cannot reread serves on and gives its turn back, until it can', () => {
    drain();
    for (let attempts = 0; attempts < 3; attempts += 1) {
      finishReread?.('no node');
      cluster.acknowledge();
      clock.advance(60_000);
    }
    expect([taker.isReady, sentResults(), cluster.openAsk, decisions]).toEqual([true, ['skipped'], undefined, []]);
    finishReread?.(undefined);
    clock.advance(1);
    expect(cluster.openAsk?.ask.keys).toEqual(['env']);
  });

  it('an instance that cannot reread still drops a withdrawn candidate', () => {
    drain({ dropsCandidate: true });
    finishReread?.('no node');
    expect(decisions).toEqual(['restart']);
  });
});

describe('without a reachable node', () => {
  /** Fails every ask, and returns how long it takes until the instance begins to drain. */
  function failAsks(limitMs: number): number | undefined {
    for (let elapsedMs = 0; elapsedMs < limitMs; elapsedMs += 100) {
      if (cluster.openAsk) cluster.reply(unreachable);
      if (!taker.isReady) return elapsedMs;
      clock.advance(100);
    }
    return undefined;
  }

  it('a waiting instance keeps serving', () => {
    cluster.isConnected = false;
    change();
    expect([failAsks(600_000), decisions]).toEqual([undefined, []]);
  });

  it('a holder drops its candidate at a random time within ten times the duration of its start', () => {
    cluster.isConnected = false;
    change({ dropsCandidate: true });
    expect(failAsks(600_000)).toBe(0.5 * 10 * startMs);
    clock.advance(drainMs);
    expect(decisions).toEqual(['restart']);
  });

  it('a holder waits for its turn again once a node holds its ask', () => {
    change({ dropsCandidate: true });
    cluster.reply(unreachable);
    clock.advance(10 * startMs);
    expect([taker.isReady, decisions]).toEqual([true, []]);
    cluster.reply(unreachable);
    expect(taker.isReady).toBe(false);
  });
});

describe('without turns', () => {
  it('an instance that only has a ready port drains after the random delay', () => {
    create({ maxUnavailable: undefined });
    startServing();
    change();
    clock.advance(spreadMs / 2);
    expect([taker.isReady, decisions]).toEqual([false, []]);
    clock.advance(drainMs);
    expect(decisions).toEqual(['restart']);
  });
});
