import type {
  AwaitedInstance,
  FailedRestart,
  WatchedProcess,
} from '../../../apps/server/src/safety/change-health/rule/evidence.rules';
import { type ChangeHealth, healthOf } from '../../../apps/server/src/safety/change-health/rule/health.rules';
import { NotedChanges } from '../../../apps/server/src/safety/change-health/rule/noted-changes';
import { stepWindow, type WindowLedger } from '../../../apps/server/src/safety/change-health/rule/window-step.rules';
import {
  counterPeriods,
  type HealthWindow,
  type NotedChange,
  reportMs,
  type Transition,
  watchMs,
} from '../../../apps/server/src/safety/change-health/rule/window.rules';
import type { Count, Counters } from '../../../apps/server/src/safety/instances/counters.rules';

type Shares = Readonly<Partial<Record<'errors' | 'refusals', number>>>;

export type ScriptedProcess = { -readonly [Field in keyof WatchedProcess]: WatchedProcess[Field] } & {
  isIdle: boolean;
  /** Set if it reads "checkout" only at startup, to the content that it has read. */
  startupContent?: string;
  /** Set if it gets no candidate. */
  isControl?: boolean;
  /** Replaces the project's shares. */
  shares?: Shares;
  /** The cumulative responses at each second of its life. */
  readonly totals: (Count & { readonly refused: number })[];
};

const responsesPerSecond = 10;

function countBetween({ totals, startedAt }: ScriptedProcess, from: number, to: number): Counters {
  const secondOf = (at: number): number => Math.max(0, Math.floor((at - startedAt) / 1_000));
  const first = totals[secondOf(from)]!;
  const last = totals[secondOf(to)]!;
  const responses = { all: last.all - first.all, bad: last.bad - first.bad };
  const refusals = { all: responses.all - responses.bad, bad: last.refused - first.refused };
  return { seconds: secondOf(to) - secondOf(from), counts: { responses, refusals } };
}

/** Runs the rule of change health without noise. It starts with two instances of "web" that use two configs. */
export class WatchedProject {
  now = 0;
  errorShare = 0;
  hasCandidate = false;
  rolloutStartedAt: number | undefined;
  hasGap = false;
  failedRestarts: readonly FailedRestart[] = [];
  awaitedInstances: readonly AwaitedInstance[] = [];
  ledger: WindowLedger | undefined;
  writeCount = 0;
  readonly processes: ScriptedProcess[] = [];
  readonly windows = new Map<number, HealthWindow>();
  readonly transitions: Transition[] = [];
  noted = new NotedChanges();
  /** The value of "checkout". */
  content = 'initial';
  readonly #changes: NotedChange[] = [];
  #appliedIndex = 0;

  constructor() {
    this.start('a');
    this.start('b');
    this.run(700);
  }

  /** The newest window in the log. */
  get window(): HealthWindow {
    return [...this.windows.values()].at(-1)!;
  }

  publish(key = 'checkout', ...otherKeys: string[]): number {
    const change = { index: ++this.#appliedIndex, at: this.now, keys: [key, ...otherKeys] };
    this.#changes.push(change);
    this.noted.note(change);
    return change.index;
  }

  /** Publishes a change after which this share of the responses fails, and runs for some time. */
  publishWithErrors(errorShare: number, seconds: number): number {
    const index = this.publish();
    this.errorShare = errorShare;
    this.run(seconds);
    return index;
  }

  /** Publishes a value of "checkout", which may be one that it had before. */
  publishContent(content: string): number {
    this.content = content;
    return this.publish();
  }

  /** Replaces a process with one that has read the current value at startup. */
  restart(process: ScriptedProcess, fields: Partial<ScriptedProcess> = {}): ScriptedProcess {
    this.end(process, { hasLeft: true });
    this.run(2);
    return this.start(process.instance, { startupContent: this.content, ...fields });
  }

  start(instance: string, fields: Partial<ScriptedProcess> = {}): ScriptedProcess {
    const process: ScriptedProcess = {
      app: 'web',
      instance,
      client: String(this.processes.length),
      group: '',
      startedAt: this.now,
      lastSeenAt: this.now,
      isConnected: true,
      hasLeft: false,
      keys: null,
      placedAt: null,
      report: null,
      failures: [],
      heldCandidateAt: null,
      isIdle: false,
      totals: [{ all: 0, bad: 0, refused: 0 }],
      ...fields,
    };
    this.processes.push(process);
    return process;
  }

  end(process: ScriptedProcess, fields: Partial<ScriptedProcess>): void {
    if (process.pool) this.#report(process, 0);
    Object.assign(process, { isConnected: false }, fields);
  }

  endAll(fields: Partial<ScriptedProcess>): void {
    for (const process of this.#running) this.end(process, fields);
  }

  run(seconds: number): void {
    for (let second = 0; second < seconds; second++) {
      this.now += 1_000;
      for (const process of this.#running) this.#serve(process);
      this.#step();
      for (const process of this.#running) this.#report(process, reportMs);
    }
  }

  healthOf(index: number): ChangeHealth | undefined {
    const change = this.#changes.find((known) => known.index === index)!;
    const windows = [...this.windows.values()];
    const scope = { projectId: 'shop', keys: change.keys, windows, live: this.ledger?.window, isFollowed: true };
    return healthOf(change, [scope], this.now);
  }

  get #running(): readonly ScriptedProcess[] {
    return this.processes.filter(({ isConnected }) => isConnected);
  }

  #serve(process: ScriptedProcess): void {
    const { all, bad, refused } = process.totals.at(-1)!;
    const { errors = this.errorShare, refusals = 0 } = process.shares ?? {};
    const count = process.isIdle ? 0 : responsesPerSecond;
    process.totals.push({ all: all + count, bad: bad + count * errors, refused: refused + count * refusals });
    process.lastSeenAt = this.now;
    const isPending = (process.startupContent ?? this.content) !== this.content;
    process.unreadKeys = isPending ? ['checkout'] : undefined;
    process.baseline = isPending ? countBetween(process, this.now - counterPeriods.beforeMs, this.now) : undefined;
    if (this.hasCandidate && !process.isControl) process.heldCandidateAt = this.now;
    this.#report(process, reportMs);
  }

  #report(process: ScriptedProcess, intervalMs: number): void {
    const { now, window } = this;
    if (this.windows.size === 0 || window.closedAt !== null) return;
    if (process.report?.window === window.id && now - process.report.at < intervalMs) return;
    const published = this.#changes.at(-1)!;
    const change = published.index > window.lastChange.index ? published : window.lastChange;
    const counters = {
      before: countBetween(process, window.startedAt - counterPeriods.beforeMs, window.startedAt),
      recent: countBetween(process, change.at - counterPeriods.recentMs, change.at),
      since: countBetween(process, window.startedAt, now),
    };
    process.placedAt ??= now;
    process.report = {
      at: now,
      window: window.id,
      change: change.index,
      used: ['checkout', 'limits'],
      unreadKeys: process.unreadKeys,
      startupKeys: process.startupContent === undefined ? undefined : ['checkout'],
      counters,
    };
  }

  #step(): void {
    const { now, window, ledger, hasGap, failedRestarts, awaitedInstances, rolloutStartedAt } = this;
    const processes = this.processes.filter(({ lastSeenAt }) => now - lastSeenAt < watchMs);
    const candidateKeys = this.hasCandidate ? ['checkout'] : [];
    const evidence = { now, processes, hasGap, failedRestarts, awaitedInstances, rolloutStartedAt, candidateKeys };
    const changes = this.noted.list(now);
    const step = stepWindow({ window, ledger, changes, appliedIndex: this.#appliedIndex, evidence });
    this.#appliedIndex += step.writes.length;
    this.ledger = step.ledger;
    this.transitions.push(...step.transitions);
    this.writeCount += step.writes.length;
    for (const written of step.writes)
      this.windows.set(written.id, JSON.parse(JSON.stringify(written)) as HealthWindow);
  }
}
