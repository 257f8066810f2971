import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { PinoLogger } from 'nestjs-pino';
import { type EntityManager, In } from 'typeorm';
import { Deadline } from '../../../common/deadline';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { History } from '../../../storage/consensus/history';
import { onConfigChanges } from '../../../content/configs/config.events';
import { rolloutChanged } from '../../../content/write-gate/rollout.events';
import { type Rollout, RolloutEventEntity } from '../../../content/pending-changes/rollout.entity';
import { everLinkedOwnersOf } from '../../../content/secret-values/secret.rules';
import { findPart } from '../../rollouts/conductor/rollout-parts';
import { qualifyApp } from '../../instances/consumers.rules';
import { hasWorkedWithChange } from '../../rollouts/rule/untried.rules';
import { windowChangesOf, maxNotedChanges, maxOfferedKeys, NotedChanges, offeredKeysOf } from '../rule/noted-changes';
import { maxOpeningDelayMs, type NotedChange } from '../rule/window.rules';
import { LoggedWindows } from '../log/logged-windows';
import { openRowsOf } from '../log/stored-window.rules';

const maxProjects = 2_000;
const sweepIntervalMs = 30_000;
const loadTimeoutMs = 10_000;

/** A row of `storedChangesSql`. PostgreSQL returns the log index, a bigint, as a string. */
interface StoredChange {
  readonly index: string;
  readonly createdAt: Date;
  readonly keys: readonly string[];
}

/**
 * Selects the changes of project $1 between the log indexes $2 and $3, newest first. Clients are asked about at most
 * `maxOfferedKeys` configs, so one extra key is enough to show that a change has more.
 */
const storedChangesSql = `SELECT mod_index AS index, min(created_at) AS "createdAt", (array_agg(key))[:${maxOfferedKeys + 1}] AS keys
  FROM config_revisions WHERE project_id = $1 AND mod_index BETWEEN $2 AND $3
  GROUP BY mod_index ORDER BY mod_index DESC LIMIT ${maxNotedChanges}`;

/**
 * Remembers each project's recently published changes, which are the possible causes if an app fails. Every node notes
 * them in memory as it applies the log, so that any node can become the leader and judge them.
 *
 * A window is the time in which a project's apps are watched after changes (see ../rule/window.rules.ts). Windows are
 * stored in the log. A change is kept while its project has an open window, or may still get one. Times are epoch
 * milliseconds on the clock of the log's timestamps (`consensus.now`).
 */
@Injectable()
export class RecentChanges implements OnModuleInit, OnModuleDestroy {
  readonly #byProject = new LRUCache<string, NotedChanges>({ max: maxProjects });
  /**
   * Set while the changes up to this log index are missing. That happens when the node loads its whole state, at its
   * start or from a snapshot, because no events are emitted for the changes in it.
   */
  #missedIndex: number | undefined;
  /** The last rollout that has finished. Its event precedes those of the configs that it publishes. */
  #finished: Rollout | undefined;
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly history: History,
    private readonly windows: LoggedWindows,
    private readonly logger: PinoLogger,
  ) {}

  onModuleInit(): void {
    this.events.on(rolloutChanged, ({ payload }) => {
      this.#finished = payload.finished ?? this.#finished;
    });
    onConfigChanges(this.events, (projectId, { index, changes }, at) => {
      // Change health can be turned off in the settings.
      if (!this.windows.isEnabled) return;
      const keys = changes.map(({ key }) => key);
      const rollout = this.#finished?.modIndex === index ? this.#finished : undefined;
      this.#note(projectId, { index, at: Date.parse(at), keys, testedIn: this.#findTestedApps(projectId, rollout) });
    });
    this.events.onReplaced((appliedIndex) => {
      this.#missedIndex = appliedIndex;
      this.#loadInBackground();
    });
    this.#timer = setInterval(() => this.#sweep(), sweepIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  get projectIds(): readonly string[] {
    return [...this.#byProject.keys()];
  }

  /** Returns the changes oldest first. */
  of(projectId: string): readonly NotedChange[] {
    return this.#byProject.peek(projectId)?.list(this.consensus.now) ?? [];
  }

  /**
   * Returns the changed configs that clients are asked to report on (the offered keys). The open window adds those that
   * this node has forgotten.
   */
  keysOf(projectId: string): readonly string[] {
    const window = this.windows.openIn(projectId);
    if (!window) return offeredKeysOf(this.of(projectId));
    const recent = offeredKeysOf(windowChangesOf(window, this.of(projectId)));
    return [...new Set([...recent, ...window.keys.map(({ key }) => key)])];
  }

  /** Forgets the project's changes for which `isObsolete` returns true. */
  forget(projectId: string, isObsolete: (change: NotedChange) => boolean): void {
    const remaining = this.of(projectId).filter((change) => !isObsolete(change));
    this.#replace(projectId, remaining);
  }

  /**
   * Reloads the missing changes of each open window from the database, starting at its first change (`watchesFrom`).
   * Otherwise an earlier change would be blamed for their failures. The leader awaits this each time before it
   * evaluates the windows.
   */
  async loadMissed(): Promise<void> {
    const missedIndex = this.#missedIndex;
    if (missedIndex === undefined) return;
    for (const { projectId } of openRowsOf(this.consensus.state)) {
      const window = this.windows.openIn(projectId);
      if (!window) continue;
      const missed = await this.history.at(missedIndex, Deadline.after(loadTimeoutMs), (transaction) =>
        this.#load(transaction, projectId, window.watchesFrom, missedIndex),
      );
      // Another snapshot has arrived meanwhile, or another call has finished first.
      if (this.#missedIndex !== missedIndex) return;
      const later = this.of(projectId).filter(({ index }) => index > missedIndex);
      this.#replace(projectId, [...missed, ...later]);
    }
    this.#missedIndex = undefined;
  }

  /** Returns the project's changes between these log indexes, oldest first. */
  async #load(
    transaction: EntityManager,
    projectId: string,
    fromIndex: number,
    toIndex: number,
  ): Promise<readonly NotedChange[]> {
    const stored = await transaction.query<StoredChange[]>(storedChangesSql, [projectId, fromIndex, toIndex]);
    const finished = await transaction.findBy(RolloutEventEntity, {
      projectId: In([projectId, ...everLinkedOwnersOf(this.consensus.state, projectId)]),
      index: In(stored.map(({ index }) => Number(index))),
      type: 'finished',
    });
    return stored.toReversed().map((row) => {
      const index = Number(row.index);
      const rollout = finished.find((event) => event.index === index);
      return { index, at: row.createdAt.getTime(), keys: row.keys, testedIn: this.#findTestedApps(projectId, rollout) };
    });
  }

  /** `rollout` is the one that has published a change, if there is one. */
  #findTestedApps(projectId: string, rollout: Rollout | undefined): readonly string[] | undefined {
    // A finished rollout has a reason only if it was finished early.
    if (!rollout || rollout.reason !== null) return undefined;
    const part = findPart(this.consensus.state, rollout, projectId);
    if (!part) return undefined;
    const prefix = qualifyApp(part.consumerName, '');
    // An app that counts no requests only has to stay up.
    const tested = part.progress.apps.filter(
      (app) => hasWorkedWithChange(app) || (app.isRead && app.work === 'if-counted'),
    );
    const names = tested.map(({ app }) => app);
    return names.filter((name) => name.startsWith(prefix)).map((name) => name.slice(prefix.length));
  }

  #loadInBackground(): void {
    this.loadMissed().catch((error: unknown) =>
      this.logger.warn({ err: error }, 'failed to load the recent changes; will retry'),
    );
  }

  #replace(projectId: string, changes: readonly NotedChange[]): void {
    this.#byProject.delete(projectId);
    for (const change of changes) this.#note(projectId, change);
  }

  #note(projectId: string, change: NotedChange): void {
    const known = this.#byProject.get(projectId);
    const noted = known ?? new NotedChanges();
    if (!known) this.#byProject.set(projectId, noted);
    noted.note(change);
  }

  /** Retries a failed reload, and forgets the changes that are too old to open a window. */
  #sweep(): void {
    this.#loadInBackground();
    for (const projectId of this.projectIds) {
      const { now } = this.consensus;
      if (!this.windows.openIn(projectId)) this.forget(projectId, ({ at }) => now - at > maxOpeningDelayMs);
    }
  }
}
