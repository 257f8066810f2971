import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Rejected, reject } from '../../../common/problems/rejected';
import { Readiness } from '../../../common/readiness';
import { onConfigChanges } from '../../../content/configs/config.events';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import {
  apiKeyRegenerated,
  apiKeyRevoked,
  apiKeysExpired,
  projectDeleted,
} from '../../../access/projects/project.events';
import { apiKeys, namedApiKeys } from '../../../access/projects/projects.table';

/** A user, whose token and role are checked again before each event. */
interface UserCredential {
  readonly projectId: string;
  /** Returns the reason why the user can no longer watch, or undefined if they still can. */
  readonly checkAccess: () => Rejected | undefined;
}

/** The credential of a watcher. */
export type WatchCredential = ApiKeyGrant | UserCredential;

export type WatcherKind = 'stream' | 'poll';

/** A stream or long poll that waits for changes in a project. Its methods must not throw. */
export interface Watcher {
  readonly kind: WatcherKind;
  readonly credential: WatchCredential;
  /** Signals that the project may have changed. Spurious calls are possible. */
  wake(): unknown;
  /** Sends a heartbeat. */
  sendHeartbeat(): void;
  /** Ends the watcher on this node. */
  end(cause: Rejected): void;
}

type Signal = 'change' | 'heartbeat';

const maxWatchers = 10_000;
/** Lower than the total limit, so that one project cannot crowd out the others. */
const maxWatchersPerProject = 9_000;
/**
 * Event loop turns to wait before waking watchers, so that the writer gets its response and the other nodes learn of
 * the commit first.
 */
const wakeDelayTurns = 5;
/** Watchers woken per turn, so that other requests can run in between. */
const maxWakesPerTurn = 50;
const tickMs = 1_000;
const ticksPerHeartbeat = 10;

/** All watchers on this node. A change in a project wakes that project's watchers. */
@Injectable()
export class Watchers implements OnModuleDestroy {
  readonly counts: Record<WatcherKind, number> = { stream: 0, poll: 0 };
  #slowClientCloses = 0;
  readonly #byProject = new Map<string, Set<Watcher>>();
  /** Watchers are spread across ticks, so that their heartbeats are not all sent at once. */
  readonly #heartbeatSlots = Array.from({ length: ticksPerHeartbeat }, () => new Set<Watcher>());
  /** The projects and heartbeat slots that are due, in order. A heartbeat therefore never interrupts a delivery. */
  readonly #queue = new Map<ReadonlySet<Watcher>, Signal>();
  #isDraining = false;
  #tickTimer: NodeJS.Timeout | undefined;
  #tickCount = 0;
  #isStopped = false;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly readiness: Readiness,
    events: DomainEvents,
  ) {
    const wake = (projectId: string): void => this.wakeProject(projectId);
    onConfigChanges(events, wake);
    events.on(apiKeyRegenerated, ({ payload }) => wake(payload.project.id));
    events.on(apiKeyRevoked, ({ payload }) => wake(payload.projectId));
    events.on(apiKeysExpired, ({ payload }) => wake(payload.projectId));
    events.on(projectDeleted, ({ payload }) => wake(payload.projectId));
    events.onReplaced(() => this.#byProject.forEach((watchers) => this.#enqueue(watchers, 'change')));
  }

  /** The number of streams that were closed because their clients stopped reading. */
  get slowClientCloses(): number {
    return this.#slowClientCloses;
  }

  wakeProject(projectId: string): void {
    this.#enqueue(this.#byProject.get(projectId), 'change');
  }

  countSlowClientClose(): void {
    this.#slowClientCloses += 1;
  }

  /**
   * Returns a function that removes the watcher. Rejects with `overloaded` if there are too many watchers, and with
   * `not-ready` if the node is stopping.
   */
  add(watcher: Watcher): () => void {
    if (this.#isStopped) throw stoppingRejection();
    const { kind, credential } = watcher;
    const projectWatchers = this.#byProject.get(credential.projectId) ?? new Set();
    if (this.counts.stream + this.counts.poll >= maxWatchers)
      rejectOverloaded(`This node has reached its limit of ${maxWatchers} watchers`);
    if (projectWatchers.size >= maxWatchersPerProject)
      rejectOverloaded(`This project has reached its limit of ${maxWatchersPerProject} watchers on this node`);
    this.#byProject.set(credential.projectId, projectWatchers.add(watcher));
    const slot = this.#heartbeatSlots[this.counts[kind]++ % ticksPerHeartbeat];
    slot?.add(watcher);
    this.#tickTimer ??= setInterval(() => this.#onTick(), tickMs).unref();
    return () => {
      if (!projectWatchers.delete(watcher)) return;
      if (projectWatchers.size === 0) this.#byProject.delete(credential.projectId);
      slot?.delete(watcher);
      this.counts[kind] -= 1;
    };
  }

  /** Returns the reason why the credential can no longer watch, or undefined if it still can. */
  checkAccess(credential: WatchCredential): Rejected | undefined {
    if (this.readiness.reason !== null)
      return new Rejected('not-ready', { detail: this.readiness.reason, retryAfterSeconds: 1 });
    if ('checkAccess' in credential) return credential.checkAccess();
    const { state } = this.consensus;
    const row = state.of(apiKeys).get(credential.apiKeyHash) ?? state.of(namedApiKeys).get(credential.apiKeyHash);
    return row?.projectId === credential.projectId ? undefined : new Rejected('invalid-api-key');
  }

  /** Ends all watchers, which then reconnect elsewhere, and rejects new ones. */
  stop(): void {
    this.#isStopped = true;
    clearInterval(this.#tickTimer);
    this.#endAll(stoppingRejection());
  }

  onModuleDestroy(): void {
    this.stop();
  }

  #enqueue(watchers: ReadonlySet<Watcher> | undefined, signal: Signal): void {
    if (!watchers?.size) return;
    this.#queue.set(watchers, signal);
    if (!this.#isDraining) void this.#drain();
  }

  /** Runs in later turns, not inside `apply`, so that the state and the ring are at the same index. */
  async #drain(): Promise<void> {
    this.#isDraining = true;
    for (let turn = 0; turn < wakeDelayTurns; turn++) await nextTurn();
    let budget = maxWakesPerTurn;
    for (const [watchers, signal] of this.#queue) {
      this.#queue.delete(watchers);
      const iterator = watchers.values();
      // Watchers that join meanwhile are up to date, and must not prolong the pass.
      for (let remaining = watchers.size; remaining > 0;) {
        const count = Math.min(remaining, budget);
        this.#notify(iterator, count, signal);
        remaining -= count;
        budget -= count;
        if (budget > 0) continue;
        await nextTurn();
        budget = maxWakesPerTurn;
      }
    }
    this.#isDraining = false;
  }

  /** The state cannot change during this call, so consecutive watchers with one credential share its check. */
  #notify(watchers: Iterator<Watcher, undefined>, count: number, signal: Signal): void {
    let checked: WatchCredential | undefined;
    let cause: Rejected | undefined;
    for (let n = 0; n < count; n++) {
      const watcher = watchers.next().value;
      if (!watcher) return;
      if (watcher.credential !== checked) cause = this.checkAccess(watcher.credential);
      checked = watcher.credential;
      if (cause) watcher.end(cause);
      else if (signal === 'change') watcher.wake();
      else watcher.sendHeartbeat();
    }
  }

  #onTick(): void {
    const { reason } = this.readiness;
    if (reason !== null) return this.#endAll(new Rejected('not-ready', { detail: reason, retryAfterSeconds: 1 }));
    this.#enqueue(this.#heartbeatSlots[this.#tickCount++ % ticksPerHeartbeat], 'heartbeat');
  }

  #endAll(cause: Rejected): void {
    for (const watchers of [...this.#byProject.values()]) for (const watcher of [...watchers]) watcher.end(cause);
  }
}

const rejectOverloaded = (cause: string): never =>
  reject('overloaded', { detail: `${cause}. Try another node.`, retryAfterSeconds: 5 });

const stoppingRejection = (): Rejected =>
  new Rejected('not-ready', { detail: 'The node is shutting down.', retryAfterSeconds: 1 });
