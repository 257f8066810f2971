import { Injectable } from '@nestjs/common';
import type { OnModuleInit } from '@nestjs/common';
import { ConsensusService } from '../consensus/consensus.service';
import type { DeletionEntity } from '../consensus/deletions/deletion.entity';
import { restorableUntil } from '../consensus/deletions/deletion.rules';
import { deletions } from '../consensus/deletions/deletions.table';
import type { LeaderTask } from '../consensus/leader-tasks';
import { LeaderTasks } from '../consensus/leader-tasks';
import { removePartOfProject } from '../projects/commands/remove-part-of-project.command';
import { removeProject } from '../projects/commands/remove-project.command';
import { projects } from '../projects/projects.table';
import { removeSchema } from '../schemas/commands/remove-schema.command';
import { schemas } from '../schemas/schemas.table';
import { removeUser } from '../users/commands/remove-user.command';
import { users } from '../users/users.table';
import { removeWebhook } from '../webhooks/commands/remove-webhook.command';
import { webhooks } from '../webhooks/webhooks.table';

/** Limits each run, because the leader's other tasks wait for it. */
const mostParts = 20;

/**
 * Purges soft-deleted rows once they can no longer be restored. Progress is tracked in the replicated state, so a new
 * leader resumes where the previous one stopped.
 */
@Injectable()
export class Removals implements LeaderTask, OnModuleInit {
  readonly name = 'purge expired deletions';
  readonly #removals: Readonly<Record<string, (id: string) => Promise<unknown>>>;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly tasks: LeaderTasks,
  ) {
    this.#removals = {
      [projects.name]: (projectId) => this.#removeProject(projectId),
      [schemas.name]: (schemaId) => consensus.executeAsSystem(removeSchema, { schemaId }),
      [webhooks.name]: (webhookId) => consensus.executeAsSystem(removeWebhook, { webhookId }),
      [users.name]: (userId) => consensus.executeAsSystem(removeUser, { userId }),
    };
  }

  onModuleInit(): void {
    this.tasks.register(this);
  }

  async perform(): Promise<void> {
    for (let part = 0; part < mostParts; part++) {
      const over = this.#findOver();
      if (!over) return;
      await this.#removals[over.kind]?.(over.id);
    }
  }

  /** A project can have any number of rows, so it is purged in several steps. */
  async #removeProject(projectId: string): Promise<void> {
    const { result } = await this.consensus.executeAsSystem(removePartOfProject, { projectId });
    if (!result.isMore) await this.consensus.executeAsSystem(removeProject, { projectId });
  }

  /**
   * Returns the oldest expired deletion, because it may reference newer ones. An environment comes before the project
   * it was deleted with.
   */
  #findOver(): DeletionEntity | undefined {
    const { state, now } = this.consensus;
    const at = new Date(now).toISOString();
    let first: DeletionEntity | undefined;
    for (const deletion of state.of(deletions).all()) {
      if (deletion.restorableUntil > at || restorableUntil(state, deletion) > at) continue;
      if (!first || isBefore(deletion, first)) first = deletion;
    }
    return first;
  }
}

const isBefore = (one: DeletionEntity, other: DeletionEntity): boolean =>
  one.modIndex < other.modIndex || (one.modIndex === other.modIndex && one.withId !== null && other.withId === null);
