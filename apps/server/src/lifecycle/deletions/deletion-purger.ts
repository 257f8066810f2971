import { Injectable, type OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { DeletionEntity } from '../../storage/consensus/deletions/deletion.entity';
import { restorableUntil } from '../../storage/consensus/deletions/deletion.rules';
import { deletions } from '../../storage/consensus/deletions/deletions.table';
import { type LeaderTask, LeaderTasks } from '../../storage/consensus/leader-tasks';
import { purgeProjectRows } from '../../access/projects/commands/purge-project-rows.command';
import { removeProject } from '../../access/projects/commands/remove-project.command';
import { projects } from '../../access/projects/projects.table';
import { removeSchema } from '../../content/schemas/commands/remove-schema.command';
import { schemas } from '../../content/schemas/schemas.table';
import { removeUserKeepingName } from '../../access/users/commands/remove-user.command';
import { users } from '../../access/users/users.table';
import { removeWebhook } from '../../webhooks/commands/remove-webhook.command';
import { webhooks } from '../../webhooks/webhooks.table';

/** Limits the purge steps per run, because the leader's other tasks wait for the run to finish. */
const maxStepsPerRun = 20;

/**
 * Purges soft-deleted rows once they can no longer be restored. Progress is tracked in the replicated state, so a new
 * leader resumes where the previous one stopped.
 */
@Injectable()
export class DeletionPurger implements LeaderTask, OnModuleInit {
  readonly name = 'purge expired deletions';
  readonly #purgeByTable: Readonly<Record<string, (id: string) => Promise<unknown>>>;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
  ) {
    this.#purgeByTable = {
      [projects.name]: (projectId) => this.#purgeProject(projectId),
      [schemas.name]: (schemaId) => consensus.executeAsSystem(removeSchema, { schemaId }),
      [webhooks.name]: (webhookId) => consensus.executeAsSystem(removeWebhook, { webhookId }),
      [users.name]: (userId) => consensus.executeAsSystem(removeUserKeepingName, { userId }),
    };
  }

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    for (let step = 0; step < maxStepsPerRun; step++) {
      const expired = this.#findExpired();
      if (!expired) return;
      await this.#purgeByTable[expired.kind]?.(expired.id);
    }
  }

  /** A project can have any number of rows, so it is purged in several steps. */
  async #purgeProject(projectId: string): Promise<void> {
    const { result } = await this.consensus.executeAsSystem(purgeProjectRows, { projectId });
    if (!result.isMore) await this.consensus.executeAsSystem(removeProject, { projectId });
  }

  /**
   * Returns the oldest expired deletion. It must be purged first, because its row may reference rows that were deleted
   * later. An environment comes before the project that it was deleted with.
   */
  #findExpired(): DeletionEntity | undefined {
    const { state, now } = this.consensus;
    const at = new Date(now).toISOString();
    let oldest: DeletionEntity | undefined;
    for (const deletion of state.of(deletions).all()) {
      if (deletion.restorableUntil > at || restorableUntil(state, deletion) > at) continue;
      if (!oldest || isBefore(deletion, oldest)) oldest = deletion;
    }
    return oldest;
  }
}

const isBefore = (one: DeletionEntity, other: DeletionEntity): boolean =>
  one.modIndex < other.modIndex || (one.modIndex === other.modIndex && one.withId !== null && other.withId === null);
