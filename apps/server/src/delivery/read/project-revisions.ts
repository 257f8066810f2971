import { Injectable } from '@nestjs/common';
import { LRUCache } from 'lru-cache';
import { reject } from '../../common/problems/rejected';
import { onConfigChanges } from '../../content/configs/config.events';
import { configs, configTombstones } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { DomainEvents } from '../../storage/consensus/domain-events';
import type { ProjectEntity } from '../../access/projects/project.entity';
import { projects } from '../../access/projects/projects.table';

/** Identifies the state of a project's configs between two changes. */
export interface ProjectRevision {
  /** The log index of the change that created this revision. It is the same on every node and across restarts. */
  readonly index: number;
}

const maxEntries = 10_000;

/**
 * Tracks each project's current revision. Every config change, including a deletion, creates a new one. The rows are
 * scanned once after startup, and events keep the revision current from then on.
 */
@Injectable()
export class ProjectRevisions {
  readonly #revisions = new LRUCache<string, ProjectRevision & { readonly project: ProjectEntity }>({
    max: maxEntries,
  });

  constructor(
    private readonly consensus: ConsensusService,
    events: DomainEvents,
  ) {
    onConfigChanges(events, (projectId, { index }) => {
      const cached = this.#revisions.peek(projectId);
      if (cached) this.#revisions.set(projectId, { ...cached, index });
    });
    events.onReplaced(() => this.#revisions.clear());
  }

  of(projectId: string): ProjectRevision {
    const project = this.consensus.state.of(projects).get(projectId) ?? reject('project-not-found');
    const cached = this.#revisions.get(projectId);
    if (cached?.project === project) return cached;
    // The project row itself may have changed more recently than its configs.
    const index = cached ? Math.max(cached.index, project.modIndex) : this.#lastChangeIndex(project);
    const revision = { index, project };
    this.#revisions.set(projectId, revision);
    return revision;
  }

  /**
   * Scans the rows for the latest change. Tombstones cover deleted configs, and the project's own index covers an empty
   * project.
   */
  #lastChangeIndex({ id, modIndex }: ProjectEntity): number {
    let last = modIndex;
    for (const table of [configs, configTombstones]) {
      for (const row of this.consensus.state.of<{ modIndex: number }, 'byProject'>(table).list('byProject', [id]))
        last = Math.max(last, row.modIndex);
    }
    return last;
  }
}
