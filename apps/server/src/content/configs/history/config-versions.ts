import { Inject, Injectable } from '@nestjs/common';
import { Deadline } from '../../../common/deadline';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { History } from '../../../storage/consensus/history';
import { templatesField } from '../../secret-values/secret.rules';
import { configs } from '../tables/configs.table';
import { type Removable, requireNotRemoved } from '../removed-versions.rules';

export interface ConfigVersion extends Removable {
  /** Canonical JSON, or null for a deletion. */
  readonly content: string | null;
  readonly schemaId: string;
  readonly hasTemplates?: boolean | null;
}

interface VersionRef {
  readonly projectId: string;
  readonly key: string;
  /** Null if the config did not exist. */
  readonly version: number | null;
}

export type VersionLookup = (ref: VersionRef) => ConfigVersion | null;
export type ProjectVersionLookup = (key: string, version: number | null) => ConfigVersion | null;

const mapKey = ({ projectId, key, version }: VersionRef): string => `${version} ${key} ${projectId}`;

const revisionsSql = `SELECT project_id AS "projectId", key, version, content, schema_id AS "schemaId",
  has_templates AS "hasTemplates", content_removed AS "contentRemoved" FROM config_revisions
  JOIN unnest($1::text[], $2::text[], $3::integer[]) AS requested(project_id, key, version) USING (project_id, key, version)`;

/** Reads config versions: current ones from memory, and older ones from PostgreSQL. */
@Injectable()
export class ConfigVersions {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'requestTimeoutMs'>,
  ) {}

  async read(
    projectId: string,
    requested: readonly (readonly [key: string, version: number])[],
  ): Promise<ProjectVersionLookup> {
    const versions = await this.readAll(requested.map(([key, version]) => ({ projectId, key, version })));
    return (key, version) => versions({ projectId, key, version });
  }

  /** The lookup rejects a version whose content was pruned or erased. */
  async readAll(requested: readonly VersionRef[]): Promise<VersionLookup> {
    const lookUp = await this.readIncludingRemoved(requested);
    return (ref) => {
      const found = lookUp(ref);
      if (found?.contentRemoved) requireNotRemoved({ ...found, key: ref.key, version: ref.version ?? 0 });
      return found;
    };
  }

  /** The caller must check `contentRemoved`. */
  async readIncludingRemoved(requested: readonly VersionRef[]): Promise<VersionLookup> {
    const versionsByKey = new Map<string, ConfigVersion>();
    const historicalRefs = requested.filter((ref) => {
      if (ref.version === null) return false;
      const current = this.consensus.state.of(configs).get(ref.projectId, ref.key);
      if (current?.version !== ref.version) return true;
      versionsByKey.set(mapKey(ref), { ...current, ...templatesField(current) });
      return false;
    });
    if (historicalRefs.length > 0) {
      const columns = [
        historicalRefs.map((entry) => entry.projectId),
        historicalRefs.map((entry) => entry.key),
        historicalRefs.map((entry) => entry.version),
      ];
      const deadline = Deadline.after(this.settings.requestTimeoutMs);
      const rows = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
        transaction.query<(ConfigVersion & VersionRef)[]>(revisionsSql, columns),
      );
      for (const row of rows) versionsByKey.set(mapKey(row), row);
    }
    return (ref) => (ref.version === null ? null : (versionsByKey.get(mapKey(ref)) ?? throwMissingVersion(ref)));
  }
}

function throwMissingVersion({ key, version }: VersionRef): never {
  throw new Error(`version ${version} of ${key} is missing from the history`);
}
