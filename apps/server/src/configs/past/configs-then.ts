import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../../common/http/request-context';
import { ConsensusService } from '../../consensus/consensus.service';
import { History } from '../../consensus/history';
import { baseVersionOf } from '../config-base.rules';
import type { ConfigSummary } from '../config.rules';
import { configSummary } from '../config.rules';
import type { KeyThen, ProjectThen } from './keys-then';
import type { PastMoment } from './past-moments';

/** A config's metadata at a point in time. Contents can be large and are read in batches through `ConfigVersions`. */
export interface ConfigThen extends ConfigSummary {
  readonly baseVersion: number | null;
  /** The size of the content. */
  readonly bytes: number;
}

interface Row extends Omit<ConfigThen, 'projectId' | 'modIndex' | 'createdAt' | 'updatedAt'> {
  readonly operation: string;
  readonly modIndex: string;
  readonly createdAt: Date | string | null;
  readonly updatedAt: Date | string;
}

/** A version shortly before the one being searched for. */
interface Near {
  readonly key: string;
  readonly version: number;
}

/** The last few versions are scanned sequentially, which is faster than continuing the binary search. */
const nearVersions = 32;

/**
 * Binary search for the last version at or before a log index, because scanning all versions of a config could take
 * seconds. Versions have no gaps and their log indexes increase. `step` starts at the largest power of two that does
 * not exceed the newest version. The search stops fewer than `scanWindow` versions before the target.
 */
const versionsNear = `
  SELECT wanted.key, near.version FROM unnest($2::text[], $3::integer[]) AS wanted(key, step), LATERAL (
    WITH RECURSIVE halving(version, step) AS (
      SELECT 0, wanted.step
      UNION ALL
      SELECT version + CASE WHEN $4 >= (
          SELECT mod_index FROM config_revisions
            WHERE project_id = $1 AND key = wanted.key AND version = halving.version + halving.step
        ) THEN step ELSE 0 END, step / 2
        FROM halving WHERE step >= ${nearVersions}
    )
    SELECT version FROM halving WHERE step < ${nearVersions}
  ) AS near`;

/** The creator is looked up only if the in-memory state does not have it. */
const revisionsThen = `
  SELECT wanted.key, revision.*, creation.* FROM unnest($2::text[], $3::integer[], $4::boolean[]) AS wanted(key, near, lived_before),
  LATERAL (
    SELECT operation, version, schema_id AS "schemaId", schema_version AS "schemaVersion", base_version AS "baseVersion",
        mod_index AS "modIndex", created_at AS "updatedAt", created_by AS "updatedBy", octet_length(content) AS bytes
      FROM config_revisions
      WHERE project_id = $1 AND key = wanted.key AND version >= near AND version < near + ${nearVersions} AND mod_index <= $5
      ORDER BY version DESC LIMIT 1
  ) AS revision
  LEFT JOIN LATERAL (
    SELECT created_at AS "createdAt", created_by AS "createdBy" FROM config_revisions
      WHERE wanted.lived_before AND project_id = $1 AND key = wanted.key AND version <= revision.version AND operation = 'create'
      ORDER BY version DESC LIMIT 1
  ) AS creation ON true
  WHERE revision.operation <> 'delete'`;

const greatestStep = (newestVersion: number): number => 2 ** (31 - Math.clz32(newestVersion));

const isoOf = (time: Date | string): string => new Date(time).toISOString();

/** Loads the configs that a project had at a point in time. */
@Injectable()
export class ConfigsThen {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
  ) {}

  /** Returns the configs by key, omitting keys that had no config at that time. */
  async find(
    { projectId, moment }: ProjectThen,
    keys: readonly KeyThen[],
    context: Pick<RequestContext, 'deadline'>,
  ): Promise<ReadonlyMap<string, ConfigThen>> {
    const { state } = this.consensus;
    const found = new Map<string, ConfigThen>();
    const others: Exclude<KeyThen, { config: unknown }>[] = [];
    for (const one of keys) {
      if (!('config' in one)) others.push(one);
      else {
        const { config } = one;
        const bytes = Buffer.byteLength(config.content);
        found.set(one.key, { ...configSummary(config), baseVersion: baseVersionOf(state, config), bytes });
      }
    }
    if (!moment || others.length === 0) return found;
    const changed = new Map(others.flatMap((one) => ('changed' in one ? [[one.key, one.changed] as const] : [])));
    for (const { operation: _operation, createdAt, createdBy, ...row } of await this.#lookUp(
      projectId,
      moment,
      others,
      context,
    )) {
      const present = changed.get(row.key);
      const creation = present ?? { createdAt: isoOf(createdAt ?? row.updatedAt), createdBy };
      found.set(row.key, {
        ...{ projectId, ...row, modIndex: Number(row.modIndex), updatedAt: isoOf(row.updatedAt) },
        ...{ createdAt: creation.createdAt, createdBy: creation.createdBy },
      });
    }
    return found;
  }

  #lookUp(
    projectId: string,
    { index }: PastMoment,
    keys: readonly Exclude<KeyThen, { config: unknown }>[],
    { deadline }: Pick<RequestContext, 'deadline'>,
  ): Promise<readonly Row[]> {
    const newestOf = (one: (typeof keys)[number]): number =>
      'changed' in one ? one.changed.version : one.newestVersion;
    const long = keys.filter((one) => newestOf(one) >= nearVersions);
    const steps = long.map((one) => greatestStep(newestOf(one)));
    const livedBefore = keys.map((one) => !('changed' in one));
    return this.history.at(this.consensus.appliedIndex, deadline, async (transaction) => {
      const ofLong = [projectId, long.map(({ key }) => key), steps, index];
      const found = long.length === 0 ? [] : await transaction.query<Near[]>(versionsNear, ofLong);
      const near = new Map(found.map(({ key, version }) => [key, version]));
      const wanted = [keys.map(({ key }) => key), keys.map(({ key }) => near.get(key) ?? 0), livedBefore];
      return transaction.query<Row[]>(revisionsThen, [projectId, ...wanted, index]);
    });
  }
}
