import type { EntityManager } from 'typeorm';
import type { IndexBounds, RecordList } from '../consensus/record-lists';
import type { StateView } from '../consensus/state/state';

export interface NamedConfig {
  readonly projectId: string;
  readonly key: string;
}

/** A version of a copy that a change in its owner has written. */
export interface CopyRevision extends NamedConfig {
  readonly index: number;
  readonly version: number;
  readonly note: string | null;
  readonly sourceProjectId: string;
}

/** Locates the audit records of one config. */
export interface ConfigAuditSource {
  /** Returns false only if the config is known to have no records. For a deleted project this cannot be determined. */
  mayHaveRecords(state: StateView, config: NamedConfig): boolean;
  /** Returns the log indexes of the config's latest changes, newest first, including those made by changesets. */
  changesOf(
    transaction: EntityManager,
    config: NamedConfig,
    range: IndexBounds,
    limit: number,
  ): Promise<readonly number[]>;
  /** Returns the log indexes in the range at which the config's earliest versions were created. The result is small. */
  firstChangesOf(transaction: EntityManager, config: NamedConfig, range: IndexBounds): Promise<readonly number[]>;
  /** Selects the changes that created the versions that `firstChangesOf` does not cover. Few configs have that many. */
  laterChangesOf(config: NamedConfig): RecordList;
  /** Selects the records of other projects that share or link a config with this one, or change one of its copies. */
  sharingRecordsOf(projectId: string): readonly RecordList[];
  /** Returns the revisions of copies at these log indexes, unless the command itself addressed one of the projects. */
  copyRevisionsAt(
    transaction: EntityManager,
    projectIds: readonly string[],
    indexes: readonly number[],
  ): Promise<readonly CopyRevision[]>;
  /** Erasures create no revision. */
  erasuresOf(config: NamedConfig): RecordList;
}

/** Provided by the composition root, because the configs feature depends on this one. */
export const CONFIG_AUDIT_SOURCE = Symbol('ConfigAuditSource');
