import { Injectable, type OnModuleInit } from '@nestjs/common';
import { TableWalk } from '../../storage/consensus/state/table-walk';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import type { ApiKeyEntity } from './api-key.entity';
import { expireApiKeys } from './commands/expire-api-keys.command';
import { apiKeyRegenerated } from './project.events';
import { apiKeys } from './projects.table';

/**
 * The first run scans all keys, and each later run scans this many. Scanning is needed to find keys that arrived in a
 * snapshot, because those emit no event.
 */
const keysPerRun = 500;

/** A leader task that deletes replaced API keys on its first run after their grace period ends. */
@Injectable()
export class ApiKeyExpiry implements LeaderTask, OnModuleInit {
  readonly name = 'expire replaced API keys';
  /** The projects that have a replaced key in its grace period. */
  readonly #projectIdsToCheck = new Set<string>();
  readonly #walk = new TableWalk<ApiKeyEntity>(keysPerRun, ({ hash }) => hash);
  #hasScannedAll = false;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
    private readonly events: DomainEvents,
  ) {}

  onModuleInit(): void {
    this.tasks.register(this);
    this.events.on(apiKeyRegenerated, ({ payload: { project, previousKeyExpiresAt } }) => {
      if (previousKeyExpiresAt !== null) this.#projectIdsToCheck.add(project.id);
    });
  }

  async perform(): Promise<void> {
    this.#scanKeys();
    const now = new Date(this.consensus.now).toISOString();
    for (const projectId of [...this.#projectIdsToCheck]) {
      const expiryTimes = this.#expiryTimesOf(projectId);
      if (expiryTimes.length === 0) this.#projectIdsToCheck.delete(projectId);
      else if (expiryTimes.some((expiresAt) => expiresAt <= now))
        await this.consensus.executeAsSystem(expireApiKeys, { projectId });
    }
  }

  #expiryTimesOf(projectId: string): readonly string[] {
    return [...this.consensus.state.of(apiKeys).list('byProject', [projectId])].flatMap(
      ({ expiresAt }) => expiresAt ?? [],
    );
  }

  #scanKeys(): void {
    const keys = this.consensus.state.of(apiKeys);
    const batch = this.#hasScannedAll ? this.#walk.next(keys) : keys.all();
    for (const { expiresAt, projectId } of batch) if (expiresAt !== null) this.#projectIdsToCheck.add(projectId);
    this.#hasScannedAll = true;
  }
}
