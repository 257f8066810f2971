import type { Count, SignalSource, SignalTotals } from '../../../../../libs/client/src/signals/signal-source';
import type { AgentLog } from '../agent-log';
import { type CounterMessage, countSignals, type ProcessTotals, timeSignals } from './counter-message';

/** A counter reports every second. If it is silent for this long, its process is blocked. */
const maxSilenceMs = 3_000;
/** `read` is called every second. After a longer gap, the agent itself was blocked, and may have unread messages. */
const maxReadGapMs = 2_000;
/** A counter's first message can arrive just after the response to a probe. */
const messageDelayMs = 1_000;
/** Without `--health`, the service gets this long to start its server. */
const startupMs = 60_000;

const noCount: Count = { all: 0, bad: 0 };

const statusMessages = {
  counting: 'Counting the requests of the service.',
  missing:
    '--count-requests: no counter has appeared in the service, so failing requests cannot halt a rollout. ' +
    "The counter supports Node 18.7 or later, and Python 3.10 or later under gunicorn, uvicorn, hypercorn, daphne, waitress or Django's runserver. " +
    'The command must pass on its environment variables. For other services, use --metrics or an SDK.',
};

export interface CountedService {
  /** Returns monotonic milliseconds. */
  readonly now: () => number;
  readonly log: Pick<AgentLog, 'info' | 'warn'>;
  /** Whether the command has been started, and has neither exited nor been asked to. */
  readonly isRunning: () => boolean;
  readonly health?: { readonly isStarting: boolean; readonly paths?: readonly string[] } | undefined;
}

interface CountedProcess {
  readonly message: CounterMessage;
  readonly heardAt: number;
  readonly wasServing: boolean;
  /** Whether the time since the message has been counted as a stall. */
  isSilent: boolean;
}

/**
 * Adds up the counts that the processes of a service report, as the signals that rollouts judge. It counts only while
 * the service is serving: not before it has passed a probe, and not after the agent has asked it to stop.
 */
export class CountedRequests implements SignalSource {
  /** The processes of the current start, by any object that identifies them. */
  readonly #processes = new Map<object, CountedProcess>();
  readonly #totals: { -readonly [Signal in keyof ProcessTotals]: ProcessTotals[Signal] } = {
    responses: noCount,
    refusals: noCount,
  };
  /** A restart keeps the status until the new processes report, or turn out to have no counter. */
  #status: keyof typeof statusMessages | undefined;
  #awaitsCounter = false;
  #servingSince: number | undefined;
  #readAt = -Infinity;

  constructor(private readonly service: CountedService) {}

  /** Announces a new start. The caller must pass on no more messages from earlier ones, which ran other values. */
  onStarted(): void {
    this.#processes.clear();
    this.#awaitsCounter = true;
    this.#servingSince = undefined;
  }

  onMessage(process: object, message: CounterMessage): void {
    const previous = this.#processes.get(process);
    const isServing = this.#isServing;
    this.#processes.set(process, { message, heardAt: this.service.now(), wasServing: isServing, isSilent: false });
    this.#awaitsCounter = false;
    this.#setStatus('counting');
    // The increase since a message from before the service was serving would include failures during its start.
    const includesStartup = previous?.wasServing === false;
    if (isServing && !includesStartup) this.#addIncrease(previous, message.totals);
  }

  /** The requests that a process leaves unanswered have failed. */
  onGone(process: object): void {
    const message = this.#processes.get(process)?.message;
    this.#processes.delete(process);
    if (!message || !this.#isServing) return;
    this.#add('responses', { all: message.unanswered, bad: message.unanswered });
  }

  /** Call it every second. */
  read(): SignalTotals {
    const now = this.service.now();
    if (this.#isServing) {
      this.#checkForCounter(now);
      this.#countSilences(now);
    }
    this.#readAt = now;
    return this.#status === 'counting' ? { ...this.#totals } : {};
  }

  get #isServing(): boolean {
    return this.service.isRunning() && !this.service.health?.isStarting;
  }

  #checkForCounter(now: number): void {
    this.#servingSince ??= now;
    const graceMs = this.service.health ? messageDelayMs : startupMs;
    if (this.#awaitsCounter && now - this.#servingSince >= graceMs) this.#setStatus('missing');
  }

  /** Counts the time of each silent process as a stall, because a process that stays blocked never reports its own. */
  #countSilences(now: number): void {
    const elapsedMs = now - this.#readAt;
    if (elapsedMs > maxReadGapMs) return;
    for (const process of this.#processes.values()) {
      if (now - process.heardAt < maxSilenceMs) continue;
      process.isSilent = true;
      this.#addSeconds('stalls', { all: elapsedMs / 1_000, bad: elapsedMs / 1_000 });
    }
  }

  #addIncrease(previous: CountedProcess | undefined, current: ProcessTotals): void {
    const earlier = previous?.message.totals ?? {};
    for (const signal of countSignals) if (current[signal]) this.#add(signal, minus(current[signal], earlier[signal]));
    for (const signal of timeSignals) {
      const wasCountedAsSilence = signal === 'stalls' && previous?.isSilent;
      if (current[signal] && !wasCountedAsSilence) this.#addSeconds(signal, minus(current[signal], earlier[signal]));
    }
    this.#addLatency(earlier, current);
  }

  #addLatency(earlier: ProcessTotals, current: ProcessTotals): void {
    if (!current.latency) return;
    const { all = 0, totalMs = 0 } = this.#totals.latency ?? {};
    this.#totals.latency = {
      all: all + current.latency.all - (earlier.latency?.all ?? 0),
      totalMs: totalMs + current.latency.totalMs - (earlier.latency?.totalMs ?? 0),
    };
  }

  /** The processes share the instance's time, so that a second counts once, however many workers there are. */
  #addSeconds(signal: (typeof timeSignals)[number], { all, bad }: Count): void {
    const measuring = [...this.#processes.values()].filter(({ message }) => message.totals[signal] !== undefined);
    const share = 1 / Math.max(1, measuring.length);
    this.#add(signal, { all: all * share, bad: bad * share });
  }

  #add(signal: Exclude<keyof ProcessTotals, 'latency'>, increase: Count): void {
    const { all, bad } = this.#totals[signal] ?? noCount;
    this.#totals[signal] = { all: all + increase.all, bad: bad + increase.bad };
  }

  #setStatus(status: keyof typeof statusMessages): void {
    if (status === this.#status) return;
    this.#status = status;
    if (status === 'missing') this.service.log.warn(statusMessages.missing);
    else this.service.log.info(statusMessages[status]);
  }
}

const minus = (current: Count, earlier = noCount): Count => ({
  all: current.all - earlier.all,
  bad: current.bad - earlier.bad,
});
