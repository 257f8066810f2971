import type { Warning } from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import type { RequestContext } from '../../common/http/request-context';

/** A valid write of one config that has not been proposed yet. */
export interface CheckedWrite extends ConfigName {
  /** The contents as canonical JSON, or null if the config does not exist. */
  readonly before: string | null;
  readonly after: string | null;
  /** Undefined if the config keeps its schema. */
  readonly schemaId?: string | undefined;
  /** The paths that a patch names. */
  readonly writtenPaths?: readonly string[] | undefined;
  /** Set for a rollback. */
  readonly targetVersion?: number | undefined;
  readonly baseVersion?: number | null | undefined;
  /** Set for an undo, which may end (`releases`) or resume (`restores`) temporary changes. */
  readonly planned?: {
    readonly undoneVersion?: number;
    readonly releases?: string;
    readonly restores?: readonly { readonly requestId: string }[];
  };
}

/** How the writes are submitted. */
export interface Submission {
  readonly isDryRun?: boolean;
  readonly emergency?: string | undefined;
  readonly confirm?: boolean | null | undefined;
  /** Whether the writes undo a change, or restore an earlier state. */
  readonly isRollback?: boolean | undefined;
  readonly isPromotion?: boolean | undefined;
  /** Undefined for a direct write. It has no `id` while its items are being submitted. */
  readonly changeRequest?: {
    readonly id?: string;
    readonly publishAt?: string | null;
    readonly until?: string | null;
    /** The JSON list of the signals that its rollout ignores. */
    readonly ignore?: string | null;
  };
  /** The server's plan for a change request that is an undo, whose stored items have no `planned`. */
  readonly undoPlan?: readonly Pick<CheckedWrite, 'projectId' | 'key' | 'planned'>[];
}

export interface WarningScope extends Pick<Submission, 'emergency' | 'changeRequest' | 'isPromotion' | 'isRollback'> {
  readonly includesHints: boolean;
  /** Its deadline is that of the checks, which leaves time for the write. */
  readonly context: RequestContext;
}

interface SourceMetadata {
  /** Completes the sentence "Could not check KEY for ...". Undefined if the source finds only hints. */
  readonly riskSubject?: string;
  /** Replaces `not-checked` for a source whose failure must refuse the write. */
  describeFailure?(write: CheckedWrite): Warning;
  /** Runs for every write, so it must neither parse contents nor query the database. */
  appliesTo(write: CheckedWrite, scope: Omit<WarningScope, 'context'>): boolean;
}

export interface ConfigWarningSource extends SourceMetadata {
  findInConfig(write: CheckedWrite, scope: WarningScope): readonly Warning[] | Promise<readonly Warning[]>;
}

/** A rule about several configs together. It gets the writes that it applies to, and the names of all. */
export interface ChangeWarningSource extends SourceMetadata {
  /** Set if it takes several writes only to save queries. A large change is then checked in batches. */
  readonly allowsBatches?: true;
  findInChange(
    writes: readonly CheckedWrite[],
    scope: WarningScope,
    allConfigs: readonly ConfigName[],
  ): Promise<readonly Warning[]>;
}

/** Features register their sources with `WriteWarnings` at startup. */
export type WarningSource = ConfigWarningSource | ChangeWarningSource;
