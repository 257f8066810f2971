// Recovers what the state has forgotten about projects from the audit log: purged projects, former names and links.
import { isProductionName } from '@config-guardian/values';
import type { EntityManager } from 'typeorm';
import {
  deletedEnvironmentNameIn,
  mentionsNameChange,
  nameBeforeRenameIn,
  purgedProjectNameIn,
} from '../../common/problems/released-messages';
import type { KnownProject } from '../consensus/command.registry';

/** Two projects of which one has shared a config with the other, in either order. */
export type ProjectPair = readonly [string, string];

export interface ProjectHistory {
  readonly purgedProjects: readonly KnownProject[];
  /** The projects that may have had a production's name before they were renamed or deleted. */
  readonly formerProductionIds: ReadonlySet<string>;
  readonly sharingPairs: readonly ProjectPair[];
}

interface ProjectRecord {
  readonly id: string;
  /** The deletion of an environment is recorded in its base project. */
  readonly recordedIn: string;
  readonly command: string;
  readonly summary: string;
}

const projectRecordsSql = `SELECT subject_id AS id, project_id AS "recordedIn", command, summary FROM audit_records
  WHERE command = ANY ($1) AND outcome = 'applied'`;

const sharingPairsSql = `SELECT DISTINCT records.project_id AS one, shares.project_id AS other
  FROM share_records AS shares JOIN audit_records AS records USING (index)`;

const versionSql = `SELECT coalesce(max(index), 0) AS version FROM (
    SELECT (SELECT index FROM audit_records WHERE command = name AND index <= $2 ORDER BY index DESC LIMIT 1)
      FROM unnest($1::text[]) AS name
    UNION ALL SELECT max(index) FROM share_records WHERE index <= $2
  ) AS newest`;

/** `commands` are the versioned names of all commands that create, rename, delete or restore projects. */
export async function loadProjectHistory(
  transaction: EntityManager,
  commands: readonly string[],
): Promise<ProjectHistory> {
  const records = await transaction.query<ProjectRecord[]>(projectRecordsSql, [commands]);
  const pairs = await transaction.query<{ one: string; other: string }[]>(sharingPairsSql);
  return {
    purgedProjects: records.flatMap((record) => purgedProjectOf(record) ?? []),
    formerProductionIds: new Set(records.filter(mayEndProductionName).map(({ id }) => id)),
    sharingPairs: pairs.map(({ one, other }) => [one, other]),
  };
}

/** Returns the log index of the last command up to `maxIndex` that can have changed the projects or their history. */
export async function findProjectsVersion(
  transaction: EntityManager,
  commands: readonly string[],
  maxIndex: number,
): Promise<number> {
  const [row] = await transaction.query<{ version: string }[]>(versionSql, [commands, maxIndex]);
  return Number(row?.version);
}

function purgedNameOf({ id, command, summary }: ProjectRecord): string | undefined {
  if (command === 'project.remove@1') return purgedProjectNameIn(summary) ?? id;
  // This version deleted immediately, and recorded a name only for an environment.
  return command === 'project.delete@1' ? deletedEnvironmentNameIn(summary) : undefined;
}

function purgedProjectOf(record: ProjectRecord): KnownProject | undefined {
  const { id, recordedIn } = record;
  const name = purgedNameOf(record);
  if (name === undefined) return undefined;
  return { id, parentId: recordedIn === id ? null : recordedIn, name, isDeleted: true };
}

/** A deletion counts, because the environment can be restored under another name. */
function mayEndProductionName({ command, summary }: ProjectRecord): boolean {
  // This version did not record the former name, so it can have been any.
  if (command === 'project.update@1') return mentionsNameChange(summary);
  return isProductionName(nameBeforeRenameIn(summary) ?? deletedEnvironmentNameIn(summary) ?? null);
}
