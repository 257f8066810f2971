import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../../common/http/request-context';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { baseVersionOf } from '../config-base.rules';
import { type ConfigSummary, configSummary } from '../config.rules';
import type { HistoricalKey, ProjectAtTime } from './historical-keys';
import type { PointInTime } from './point-in-time';

/** A config's metadata at a point in time. Contents can be large and are read in batches through `ConfigVersions`. */
export interface HistoricalConfig extends ConfigSummary {
  readonly baseVersion: number | null;
  /** The size of the content. */
  readonly bytes: number;
}

interface Row extends Omit<HistoricalConfig, 'projectId' | 'modIndex' | 'createdAt' | 'updatedAt' | 'hasTemplates'> {
  readonly operation: string;
  readonly hasTemplates: true | null;
  readonly modIndex: string;
  readonly createdAt: Date | string | null;
  readonly updatedAt: Date | string;
}

/**
 * A key whose past config is only in the history. It has `changed`, the current config, if that config already existed
 * at the time. A key that was deleted or recreated since has only `newestVersion`.
 */
type KeyToLookUp = Exclude<HistoricalKey, { config: unknown }>;

/** A version of the key that is at most `scanWindow` versions before the one being searched for. */
interface LowerBound {
  readonly key: string;
  readonly version: number;
}

/** The last few versions are scanned sequentially, which is faster than continuing the binary search. */
const scanWindow = 32;

/**
 * Binary search for the last version at or before a log index, because scanning all versions of a config could take
 * seconds. Versions have no gaps and their log indexes increase. `step` starts at the largest power of two that does
 * not exceed the newest version. The search stops fewer than `scanWindow` versions before the target.
 * $1 project, $2 keys, $3 the first step of each key, $4 log index.
 */
const lowerBoundsSql = `
  SELECT requested.key, near.version FROM unnest($2::text[], $3::integer[]) AS requested(key, step), LATERAL (
    WITH RECURSIVE halving(version, step) AS (
      SELECT 0, requested.step
      UNION ALL
      SELECT version + CASE WHEN $4 >= (
          SELECT mod_index FROM config_revisions
            WHERE project_id = $1 AND key = requested.key AND version = halving.version + halving.step
        ) THEN step ELSE 0 END, step / 2
        FROM halving WHERE step >= ${scanWindow}
    )
    SELECT version FROM halving WHERE step < ${scanWindow}
  ) AS near`;

/**
 * Loads each key's last revision at or before a log index. The revision that created the config is looked up only if
 * the in-memory state does not have the creator.
 * $1 project, $2 keys, $3 their lower bounds, $4 whether each key needs its creator, $5 log index.
 */
const revisionsAtIndexSql = `
  SELECT requested.key, revision.*, creation.* FROM unnest($2::text[], $3::integer[], $4::boolean[]) AS requested(key, lower_bound, needs_creator),
  LATERAL (
    SELECT operation, version, schema_id AS "schemaId", schema_version AS "schemaVersion", base_version AS "baseVersion",
        mod_index AS "modIndex", created_at AS "updatedAt", created_by AS "updatedBy", coalesce(octet_length(content), 0) AS bytes,
        has_templates AS "hasTemplates", source_project_id AS "sourceProjectId", source_version AS "sourceVersion"
      FROM config_revisions
      WHERE project_id = $1 AND key = requested.key AND version >= lower_bound AND version < lower_bound + ${scanWindow} AND mod_index <= $5
      ORDER BY version DESC LIMIT 1
  ) AS revision
  LEFT JOIN LATERAL (
    SELECT created_at AS "createdAt", created_by AS "createdBy" FROM config_revisions
      WHERE requested.needs_creator AND project_id = $1 AND key = requested.key AND version <= revision.version AND operation = 'create'
      ORDER BY version DESC LIMIT 1
  ) AS creation ON true
  WHERE revision.operation <> 'delete'`;

/** $1 project, $2 keys, $3 log index. */
const lastBaseVersionsSql = `
  SELECT requested.key, revision.* FROM unnest($2::text[]) AS requested(key), LATERAL (
    SELECT base_version AS "baseVersion" FROM config_revisions
      WHERE project_id = $1 AND key = requested.key AND mod_index <= $3 ORDER BY version DESC LIMIT 1
  ) AS revision`;

const initialStep = (newestVersion: number): number => 2 ** (31 - Math.clz32(newestVersion));

const toIsoString = (time: Date | string): string => new Date(time).toISOString();

/** Loads the configs that a project had at a point in time. */
@Injectable()
export class HistoricalConfigs {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** Returns the configs by key, omitting keys that had no config at that time. */
  async find(
    { projectId, pointInTime }: ProjectAtTime,
    keys: readonly HistoricalKey[],
    context: Pick<RequestContext, 'deadline'>,
  ): Promise<ReadonlyMap<string, HistoricalConfig>> {
    const { state } = this.consensus;
    const configsByKey = new Map<string, HistoricalConfig>();
    const keysToLookUp: KeyToLookUp[] = [];
    for (const entry of keys) {
      if (!('config' in entry)) keysToLookUp.push(entry);
      else {
        // The config is unchanged since the point in time, so the in-memory row serves.
        const { config } = entry;
        const bytes = Buffer.byteLength(config.content);
        configsByKey.set(entry.key, { ...configSummary(config), baseVersion: baseVersionOf(state, config), bytes });
      }
    }
    if (!pointInTime || keysToLookUp.length === 0) return configsByKey;
    const currentByKey = new Map(
      keysToLookUp.flatMap((entry) => ('changed' in entry ? [[entry.key, entry.changed] as const] : [])),
    );
    const rows = await this.#lookUp(projectId, pointInTime, keysToLookUp, context);
    for (const { operation: _operation, createdAt, createdBy, hasTemplates, ...row } of rows) {
      const current = currentByKey.get(row.key);
      const creation = current ?? { createdAt: toIsoString(createdAt ?? row.updatedAt), createdBy };
      configsByKey.set(row.key, {
        projectId,
        ...row,
        ...(hasTemplates && { hasTemplates }),
        modIndex: Number(row.modIndex),
        updatedAt: toIsoString(row.updatedAt),
        createdAt: creation.createdAt,
        createdBy: creation.createdBy,
      });
    }
    return configsByKey;
  }

  /** Returns the base versions of keys that had no config at that time. A key has one if it was deleted after a promotion. */
  async findBaseVersions(
    { projectId, pointInTime }: ProjectAtTime,
    keys: readonly string[],
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<ReadonlyMap<string, number | null>> {
    if (!pointInTime || keys.length === 0) return new Map();
    const rows = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
      transaction.query<Pick<Row, 'key' | 'baseVersion'>[]>(lastBaseVersionsSql, [projectId, keys, pointInTime.index]),
    );
    return new Map(rows.map(({ key, baseVersion }) => [key, baseVersion]));
  }

  #lookUp(
    projectId: string,
    { index }: PointInTime,
    keys: readonly KeyToLookUp[],
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<readonly Row[]> {
    const newestVersionOf = (entry: KeyToLookUp): number =>
      'changed' in entry ? entry.changed.version : entry.newestVersion;
    const longHistories = keys.filter((entry) => newestVersionOf(entry) >= scanWindow);
    const steps = longHistories.map((entry) => initialStep(newestVersionOf(entry)));
    const needsCreator = keys.map((entry) => !('changed' in entry));
    return this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const searchParameters = [projectId, longHistories.map(({ key }) => key), steps, index];
      const lowerBoundRows =
        longHistories.length === 0 ? [] : await transaction.query<LowerBound[]>(lowerBoundsSql, searchParameters);
      const lowerBounds = new Map(lowerBoundRows.map(({ key, version }) => [key, version]));
      const columns = [keys.map(({ key }) => key), keys.map(({ key }) => lowerBounds.get(key) ?? 0), needsCreator];
      return transaction.query<Row[]>(revisionsAtIndexSql, [projectId, ...columns, index]);
    });
  }
}
