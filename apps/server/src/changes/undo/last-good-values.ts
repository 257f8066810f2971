// An app is "worse" if change health (`safety/change-health/`) has seen it degrade after a change. Its "last good
// values" are the contents that its configs had when it last worked well. Change health knows the log index of that
// time for each config. This file loads the contents, plans their restore, and recognizes a write that carries it out.
import { Injectable } from '@nestjs/common';
import { inBatches } from '../../common/batches';
import { type ConfigName, isSameConfig } from '../../common/config-name';
import type { RequestContext } from '../../common/http/request-context';
import { findCopy, isCopy, type SourceColumns } from '../../content/configs/copies/copy.rules';
import { ConfigVersions } from '../../content/configs/history/config-versions';
import type { RequestOptions } from '../../content/write-gate/change-intent.rules';
import { minVersionForLastGoodValues } from '../../content/write-gate/write-policy.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import type { ChangeInput } from '../changesets/change-input';
import { projectsOf } from '../changesets/changeset.rules';
import { changeToState, currentStateOf, isSameChange, isSameState } from './change-to-state';

/** A config of a project that has changed since an app last worked well with it. */
export interface LastGoodIndex {
  readonly key: string;
  readonly index: number;
  /** The project of the app. It differs from that of the config if the app reads a linked copy. */
  readonly readerId: string;
}

export interface WorseApps {
  /** An app of a consumer has its qualified name. */
  readonly names: readonly string[];
  readonly indexes: readonly LastGoodIndex[];
}

export interface LastGoodVersion extends ConfigName, SourceColumns {
  readonly index: number;
  /** Null if the config had never existed. */
  readonly version: number | null;
  readonly baseVersion: number | null;
  readonly bytes: number;
  /** Whether the content was pruned or erased. */
  readonly isRemoved: boolean;
  readonly replacedAt: Date | string;
}

export interface LastGoodConfig extends LastGoodVersion {
  readonly content: string | null;
  /** Undefined if the config has these values already. */
  readonly change: ChangeInput | undefined;
}

/** The parts of a changeset or a change request that decide whether it can be a restore. */
type Submission = Pick<RequestOptions, 'isRollback' | 'stages'> & {
  readonly reverts?: number | string | null | undefined;
  readonly until?: string | null | undefined;
};

/** Selects the revision of a project at the log index of `requested`, a row of `lastGoodVersionsSql`. */
const revisionAtSql = (projectId: string): string => `SELECT * FROM config_revisions
  WHERE project_id = ${projectId} AND key = requested.key AND mod_index <= requested.index ORDER BY version DESC LIMIT 1`;

/**
 * Selects the last good version of each key in the project $1. $2 to $4 are the fields of the `LastGoodIndex` entries.
 * If a key has several entries, the oldest wins. An entry of another project (a consumer) counts only if that project
 * had a linked `copy` at the entry's index. A key without a `successor` version is unchanged, and is left out.
 */
const lastGoodVersionsSql = `SELECT DISTINCT ON (requested.key) $1::text AS "projectId", requested.key,
    requested.index::float8 AS index, good.version, good.base_version AS "baseVersion",
    coalesce(octet_length(good.content), 0) AS bytes, good.content_removed IS NOT NULL AS "isRemoved",
    good.source_project_id AS "sourceProjectId", good.source_version AS "sourceVersion", successor.created_at AS "replacedAt"
  FROM unnest($2::text[], $3::bigint[], $4::text[]) AS requested(key, index, reader_id)
  LEFT JOIN LATERAL (${revisionAtSql('$1')}) AS good ON true
  LEFT JOIN LATERAL (${revisionAtSql('requested.reader_id')}) AS copy ON true
  JOIN config_revisions AS successor
    ON (successor.project_id, successor.key, successor.version) = ($1, requested.key, coalesce(good.version, 0) + 1)
  WHERE requested.reader_id = $1 OR (copy.source_project_id = $1 AND copy.operation <> 'delete')
  ORDER BY requested.key, requested.index`;

/** Limits how many contents are held in memory at a time. */
const batchLimits = { items: 50, size: 4 * 1024 ** 2 } as const;

@Injectable()
export class LastGoodValues {
  /** `WorseAppsProvider` replaces this default at startup, through `provideWorseApps`. */
  #findWorseApps: (projectId: string) => WorseApps = () => ({ names: [], indexes: [] });

  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    private readonly versions: ConfigVersions,
  ) {}

  /** Change health depends on this feature, so it cannot be injected here. It registers its lookup instead. */
  provideWorseApps(findWorseApps: (projectId: string) => WorseApps): void {
    this.#findWorseApps = findWorseApps;
  }

  /** Returns the worse apps that read the project's configs, and the last good version of each changed one, by key. */
  async find(
    projectId: string,
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<{ readonly worseApps: readonly string[]; readonly versions: readonly LastGoodVersion[] }> {
    const { names: worseApps, indexes } = this.#findWorseApps(projectId);
    if (indexes.length === 0) return { worseApps, versions: [] };
    const columns = [
      indexes.map(({ key }) => key),
      indexes.map(({ index }) => index),
      indexes.map(({ readerId }) => readerId),
    ];
    const rows = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<LastGoodVersion[]>(lastGoodVersionsSql, [projectId, ...columns]),
    );
    return { worseApps, versions: rows.toSorted((a, b) => (a.key < b.key ? -1 : 1)) };
  }

  /**
   * Returns whether the config was a linked copy then, or is one now. A restore skips such a config, because only the
   * owning project writes a copy, and a restore neither links nor unlinks.
   */
  isLinked(version: LastGoodVersion): boolean {
    return isCopy(version) || findCopy(this.consensus.state, version) !== undefined;
  }

  /** Loads the contents, and compares them with the current ones. */
  async *compare(versions: readonly LastGoodVersion[]): AsyncGenerator<LastGoodConfig, void> {
    for (const batch of inBatches(versions, batchLimits, ({ bytes }) => bytes)) {
      const lookUp = await this.versions.readAll(batch);
      for (const version of batch) {
        const { content = null, schemaId = null } = lookUp(version) ?? {};
        const target = { content, schemaId, baseVersion: version.baseVersion };
        const current = currentStateOf(this.consensus.state, version);
        const change = isSameState(current, target) ? undefined : changeToState(version, current, target);
        yield { ...version, content, change };
      }
    }
  }

  /**
   * If the items restore exactly the last good values of the worse apps, returns them with the `planned` field that
   * lets them skip required stages. Otherwise returns them unchanged, as an ordinary write.
   */
  async recognize(
    items: readonly ChangeInput[],
    { isRollback, reverts, stages, until }: Submission,
    context: Pick<RequestContext, 'deadline'>,
  ): Promise<readonly ChangeInput[]> {
    const isEnabled = this.consensus.state.clusterVersion >= minVersionForLastGoodValues;
    // An undo has its own plan, a rollout skips nothing, and a temporary change would return to the failing values.
    if (!isEnabled || !isRollback || reverts || stages || until) return items;
    const plannedByItem = new Map<ChangeInput, ChangeInput>();
    for (const projectId of projectsOf(items)) {
      const { versions } = await this.find(projectId, context);
      const ownVersions = versions.filter((version) => !this.isLinked(version));
      if (ownVersions.some(({ isRemoved }) => isRemoved)) return items;
      for await (const { change, replacedAt } of this.compare(ownVersions)) {
        if (!change) continue;
        const item = items.find((other) => isSameConfig(other, change));
        // Creating and deleting need no stages, but may need an admin. An editor can therefore leave them out.
        if (!item && change.operation !== 'update') continue;
        if (!item || !isSameChange(this.consensus.state, item, change)) return items;
        plannedByItem.set(item, { ...item, planned: { lastGoodUntil: new Date(replacedAt).toISOString() } });
      }
    }
    const plannedItems = items.flatMap((item) => plannedByItem.get(item) ?? []);
    return plannedItems.length === items.length ? plannedItems : items;
  }
}
