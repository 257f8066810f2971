import { Inject, Injectable } from '@nestjs/common';
import { Deadline } from '../common/deadline';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { configs } from './configs.table';

export interface ConfigVersion {
  /** Canonical JSON, or null for a deletion. */
  readonly content: string | null;
  readonly schemaId: string;
}

interface Place {
  readonly projectId: string;
  readonly key: string;
  /** Null if the config did not exist. */
  readonly version: number | null;
}

export type ReadVersions = (place: Place) => ConfigVersion | null;
export type VersionsOfProject = (key: string, version: number | null) => ConfigVersion | null;

const nameOf = ({ projectId, key, version }: Place): string => `${version} ${key} ${projectId}`;

const revisions = `SELECT project_id AS "projectId", key, version, content, schema_id AS "schemaId" FROM config_revisions
  JOIN unnest($1::text[], $2::text[], $3::integer[]) AS wanted(project_id, key, version) USING (project_id, key, version)`;

/** Reads config versions: current ones from memory, and older ones from PostgreSQL. */
@Injectable()
export class ConfigVersions {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(ENVIRONMENT) private readonly settings: Pick<Environment, 'requestTimeoutMs'>,
  ) {}

  async read(
    projectId: string,
    wanted: readonly (readonly [key: string, version: number])[],
  ): Promise<VersionsOfProject> {
    const versions = await this.readAll(wanted.map(([key, version]) => ({ projectId, key, version })));
    return (key, version) => versions({ projectId, key, version });
  }

  async readAll(wanted: readonly Place[]): Promise<ReadVersions> {
    const found = new Map<string, ConfigVersion>();
    const older = wanted.filter((place) => {
      if (place.version === null) return false;
      const present = this.consensus.state.of(configs).get(place.projectId, place.key);
      if (present?.version !== place.version) return true;
      found.set(nameOf(place), present);
      return false;
    });
    if (older.length > 0) {
      const columns = [older.map((one) => one.projectId), older.map((one) => one.key), older.map((one) => one.version)];
      const deadline = Deadline.after(this.settings.requestTimeoutMs);
      const rows = await this.history.at(this.consensus.appliedIndex, deadline, (transaction) =>
        transaction.query<(ConfigVersion & Place)[]>(revisions, columns),
      );
      for (const row of rows) found.set(nameOf(row), row);
    }
    return (place) => (place.version === null ? null : (found.get(nameOf(place)) ?? missing(place)));
  }
}

function missing({ key, version }: Place): never {
  throw new Error(`version ${version} of ${key} is missing from the history`);
}
