import { Injectable } from '@nestjs/common';
import type { OnModuleInit, OnModuleDestroy } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { DomainEvents } from '../../../storage/consensus/domain-events';
import { onConfigChanges } from '../../../content/configs/config.events';
import { changesOf, NotedChanges, offeredKeysOf } from '../rule/noted-changes';
import { maxOpeningDelayMs } from '../rule/watch.rules';
import type { NotedChange } from '../rule/window.rules';
import { LoggedWindows } from '../log/logged-windows';

const maxProjects = 2_000;
const sweepIntervalMs = 30_000;

/** Notes published changes in memory, on every node. This is all that the feature adds to a write. */
@Injectable()
export class RecentChanges implements OnModuleInit, OnModuleDestroy {
  readonly #byProject = new LRUCache<string, NotedChanges>({ max: maxProjects });
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly events: DomainEvents,
    private readonly windows: LoggedWindows,
  ) {}

  onModuleInit(): void {
    onConfigChanges(this.events, (projectId, { index, changes }, at) => {
      if (this.windows.isEnabled)
        this.#note(projectId, { index, at: Date.parse(at), keys: changes.map(({ key }) => key) });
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

  /** Returns the configs whose followers are watched. The window adds those that this node has forgotten. */
  keysOf(projectId: string): readonly string[] {
    const window = this.windows.openIn(projectId);
    if (!window) return offeredKeysOf(this.of(projectId));
    const recent = offeredKeysOf(changesOf(window, this.of(projectId)));
    return [...new Set([...recent, ...window.keys.map(({ key }) => key)])];
  }

  /** Forgets the changes that need no window. */
  forget(projectId: string, isObsolete: (change: NotedChange) => boolean): void {
    const changes = this.of(projectId);
    this.#byProject.delete(projectId);
    for (const change of changes) if (!isObsolete(change)) this.#note(projectId, change);
  }

  #note(projectId: string, change: NotedChange): void {
    const known = this.#byProject.get(projectId);
    const noted = known ?? new NotedChanges();
    if (!known) this.#byProject.set(projectId, noted);
    noted.note(change);
  }

  #sweep(): void {
    for (const projectId of this.projectIds) {
      const { now } = this.consensus;
      if (!this.windows.openIn(projectId)) this.forget(projectId, ({ at }) => now - at > maxOpeningDelayMs);
    }
  }
}
