import { RunningValues } from './running-values';
import { type LoadOptions, ServiceLoads, type WrittenValues } from './service-loads';
import type { TurnCandidate, TurnValues } from './turn-messages';

const candidate: TurnCandidate = { key: 'env', rollout: 'r', attempt: 5 };
const sidecar = { hasChild: false, restartsChild: false, hadFiles: true };

/** An agent with two projects. The config `env` belongs to the first. */
class Agent {
  now = 0;
  urgentReports = 0;
  received: readonly [TurnValues, TurnValues] = [
    { index: 1, candidates: [] },
    { index: 100, candidates: [] },
  ];
  readonly loads: ServiceLoads;

  constructor(options: LoadOptions = { hasChild: true, restartsChild: true, hadFiles: false }, needsReload = false) {
    const now = (): number => this.now;
    this.loads = new ServiceLoads(new RunningValues(now, () => false), options, {
      now,
      getReceivedValues: () => this.received,
      onLoadOrStop: () => void (this.urgentReports += 1),
      onValuesChange: () => undefined,
    });
    this.write('a', { needsReload });
    if (options.hasChild) this.loads.onStarted();
  }

  receive(index: number, candidates: readonly TurnCandidate[] = []): void {
    this.received = [{ index, candidates }, this.received[1]];
  }

  change(text: string, index: number, write: Partial<WrittenValues> = {}): void {
    this.receive(index);
    this.loads.running.recordChange(['env']);
    this.write(text, write);
  }

  write(text: string, write: Partial<WrittenValues> = {}): void {
    this.loads.onWritten({
      configs: new Map([['env', { text, version: 1 }]]),
      unwrittenKeys: new Set(),
      hasChangedFiles: false,
      hasReplacedCandidate: false,
      needsReload: true,
      hasRejectedChange: false,
      ...write,
    });
  }

  restart(): void {
    this.loads.beforeActions();
    this.loads.onStopOrdered();
    this.now += 200;
    this.loads.onStarted();
    this.loads.afterActions(true);
  }

  get index(): number | undefined {
    return this.loads.describe()?.index;
  }
}

it('keeps the old index until the new process starts, and reports the stop and the start immediately', () => {
  const agent = new Agent();
  agent.now = 9_000;
  agent.change('b', 2);
  agent.loads.beforeActions();
  agent.loads.onStopOrdered();
  agent.now += 200;
  const whileStopping = agent.loads.describe();
  agent.loads.onStarted();
  agent.loads.afterActions(true);
  agent.now += 1_000;

  expect(whileStopping).toEqual({ index: 1, candidates: [], serviceUptimeMs: 9_200, stopAgeMs: 200 });
  expect(agent.loads.describe()).toEqual({ index: 2, candidates: [], serviceUptimeMs: 1_000, stopAgeMs: 1_200 });
  expect(agent.urgentReports).toBe(3);
});

it('gives each project its own index', () => {
  const { loads } = new Agent();

  expect([loads.describe(0)?.index, loads.describe(1)?.index]).toEqual([1, 100]);
});

it('advances the index without a restart when a change returns to the running text', () => {
  const agent = new Agent();
  agent.change('b', 2);
  const whileWaiting = agent.index;
  agent.change('a', 3);

  expect([whileWaiting, agent.index]).toEqual([1, 3]);
});

it('names a candidate until its rollout publishes it', () => {
  const agent = new Agent();
  agent.receive(5, [candidate]);
  agent.write('b');
  agent.restart();
  const whileHolding = agent.loads.describe();
  agent.receive(8);

  expect(whileHolding).toMatchObject({ index: 5, candidates: [candidate] });
  expect(agent.loads.describe()).toMatchObject({ index: 8, candidates: [] });
});

it('does not claim a change that is held back, or not written yet', () => {
  const agent = new Agent();
  agent.receive(2);
  agent.loads.running.recordChange(['env']);
  const beforeWrite = agent.index;
  agent.write('a', { needsReload: false, hasRejectedChange: true });

  expect([beforeWrite, agent.index]).toEqual([1, 1]);
});

it('does not claim the new values if a signal cancels the restart', () => {
  const agent = new Agent();
  agent.change('b', 2);
  agent.loads.beforeActions();
  agent.loads.onStopOrdered();
  agent.loads.afterActions(true);

  expect(agent.index).toBe(1);
});

it('has unknown values after a failed reload, until one succeeds without an order to end', () => {
  const agent = new Agent(sidecar);
  agent.change('b', 2);
  agent.loads.beforeActions();
  agent.loads.afterActions(false);
  const afterFailure = agent.index;
  agent.now = 4_000;
  agent.loads.beforeActions();
  agent.loads.afterActions(true);

  expect(afterFailure).toBe(0);
  expect(agent.loads.describe()).toEqual({ index: 2, candidates: [], serviceUptimeMs: 0 });
});

it('does not know the values of a service that it finds with outdated files', () => {
  expect(new Agent(sidecar, true).index).toBe(0);
});
