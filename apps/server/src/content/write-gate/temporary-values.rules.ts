// A temporary change owns the values that it wrote, until it expires or another write takes them over.
import {
  parseContent,
  parseInverse,
  parseStored,
  serializeOrNull,
  applyInverses,
  findSecretReferences,
  inverseOf,
  rebaseInverse,
  textWriteOf,
} from '@config-guardian/values';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext, VersionChain } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { environmentOf } from '../../access/projects/environment.rules';
import { changeRequests, takeovers, temporaryChanges, temporaryValues } from './tables/change-request.table';
import type { OriginalValues, TemporaryValuesEntity } from './tables/temporary-values.entity';
import type { ConfigWrite } from './write-policy.rules';

/** Patches, `reverts` and the ownership of values need this cluster version. */
export const valueChanges = { since: 4 } as const satisfies VersionChain;

interface ConfigName {
  readonly projectId: string;
  readonly key: string;
}

/** How a write affects ownership beyond the values that it changes. Only the server sets these fields. */
export interface OwnershipFields {
  /** The paths that a patch names, or ranges of a text (see `linesPath`). The write takes them over even if their values stay the same. */
  readonly writtenPaths?: readonly string[];
  /** The temporary change whose values this write restores completely. */
  readonly releases?: string;
  /** The values that temporary changes own after this write, because it undoes a takeover. */
  readonly restores?: readonly (OriginalValues & { readonly requestId: string })[];
}

export const temporaryValuesOf = (
  state: StateView,
  { projectId, key }: ConfigName,
): readonly TemporaryValuesEntity[] => [...state.of(temporaryValues).list('byConfig', [projectId, key])];

/** Returns a config's temporary values in the order in which the scheduler expires them, even in a deleted project. */
export function inExpiryOrder(state: StateView, { projectId, key }: ConfigName): readonly TemporaryValuesEntity[] {
  return Array.from(state.withDeleted(temporaryValues).list('byConfig', [projectId, key]), (row) => {
    const { until, openedIndex = 0 } = state.withDeleted(changeRequests).get(row.requestId) ?? {};
    return { row, untilMs: Date.parse(until ?? ''), openedIndex };
  })
    .sort((a, b) => a.untilMs - b.untilMs || a.openedIndex - b.openedIndex)
    .map(({ row }) => row);
}

/** Returns the serialized inverses of a config's temporary values, in order of expiry. They fit only its current content. */
export const inversesOf = (state: StateView, config: ConfigName): readonly string[] =>
  inExpiryOrder(state, config).flatMap(({ inverse }) => inverse ?? []);

/** Returns the configs in which a temporary change still has values to restore. */
export function configsOwnedBy(
  state: StateView,
  requestId: string,
  { withDeleted = false } = {},
): readonly ConfigName[] {
  const tables = withDeleted
    ? [state.withDeleted(temporaryValues), state.withDeleted(temporaryChanges)]
    : [state.of(temporaryValues), state.of(temporaryChanges)];
  return tables.flatMap((table): ConfigName[] => [...table.list('byRequest', [requestId])]);
}

/** Fields present on a config that holds a temporary value. */
export interface ExpiryFields {
  /** When the next temporary value expires. */
  readonly until?: string;
  /** The ID of the change request that wrote that value. */
  readonly untilBy?: string;
}

export function expiryOf(state: StateView, config: ConfigName): ExpiryFields {
  let next: ExpiryFields = {};
  for (const row of [
    state.of(temporaryChanges).get(config.projectId, config.key),
    ...temporaryValuesOf(state, config),
  ]) {
    const until = row && state.of(changeRequests).get(row.requestId)?.until;
    if (until && (next.until === undefined || until < next.until)) next = { until, untilBy: row.requestId };
  }
  return next;
}

/** Returns the next expiry of each config in the project that holds a temporary value. */
export function expiriesIn(state: StateView, projectId: string): ReadonlyMap<string, Required<ExpiryFields>> {
  const rows = [
    ...state.of(temporaryChanges).list('byProject', [projectId]),
    ...state.of(temporaryValues).list('byProject', [projectId]),
  ];
  const expiries = new Map<string, Required<ExpiryFields>>();
  for (const row of rows) {
    const { until, untilBy } = expiryOf(state, row);
    if (until && untilBy) expiries.set(row.key, { until, untilBy });
  }
  return expiries;
}

/** Returns whether a write that leaves the content as it is would still change who owns its values. */
export function changesOwnership(
  state: StateView,
  { writtenPaths, releases, restores, content, ...config }: ConfigName & OwnershipFields & { readonly content: string },
): boolean {
  if (restores) return true;
  if (!writtenPaths && !releases) return false;
  const value = parseContent(content);
  return temporaryValuesOf(state, config).some(
    ({ requestId, inverse }) =>
      requestId === releases || rebaseInverse(parseInverse(inverse), value, value, writtenPaths).overwritten,
  );
}

/** Every write rebases all temporary changes of its config inside `apply`, so their number is limited. */
const maxTemporaryChangesPerConfig = 20;

export interface OwnershipContext extends ApplyContext {
  /** The temporary change that this write publishes. */
  readonly temporaryRequestId?: string;
}

export interface Takeover {
  /** Whether a value that was taken over is still different from its original, and so no longer expires. */
  readonly keepsTemporaryValue: boolean;
}

/** Updates the owners of a config's values for a write. Returns undefined if the write takes nothing over. */
export function transferOwnership(
  state: WritableState,
  write: ConfigWrite & OwnershipFields,
  context: OwnershipContext,
): Takeover | undefined {
  const { projectId, key, releases, restores, writtenPaths } = write;
  const { index, temporaryRequestId } = context;
  const released = temporaryValuesOf(state, write).find(({ requestId }) => requestId === releases);
  if (releases !== undefined) release(state, write, releases);
  const rows = temporaryValuesOf(state, write);
  if (rows.length === 0 && temporaryRequestId === undefined && !restores) return undefined;

  const [before, after] = [parseContent(write.before?.content), parseContent(write.after?.content)];
  const inverses = new Map(rows.map((row) => [row, parseInverse(row.inverse)]));
  const textWrite = textWriteOf(before, after, [...inverses.values()], parseInverse(released?.inverse ?? null));
  const changesSchema = write.before?.schemaId !== write.after?.schemaId;
  const taken: OriginalValues[] = [];
  const { before: baseBefore, after: baseAfter } = write.baseVersions;
  let keepsTemporaryValue = false;
  let promotedVersion = baseAfter === baseBefore ? null : baseAfter;
  for (const row of rows) {
    const { requestId, baseVersion } = row;
    if (!ownsValues(row)) {
      if (!write.after || baseAfter !== baseBefore) release(state, row, requestId);
      continue;
    }
    const { remaining, overwritten, conflicts } = rebaseInverse(inverses.get(row), before, after, writtenPaths, {
      // Equal list entries need a single owner. Otherwise one expiry would look like the removal of both.
      takesEqualEntries: temporaryRequestId !== undefined,
      textWrite,
    });
    const [takenSchemaId, schemaId] = changesSchema ? [row.schemaId, null] : [null, row.schemaId];
    putOrDelete(state, { ...row, inverse: serializeOrNull(remaining), schemaId, modIndex: index });
    if (!overwritten && takenSchemaId === null) continue;
    const values = {
      inverse: serializeOrNull(overwritten),
      schemaId: takenSchemaId,
      baseVersion,
      promotedVersion: row.promotedVersion,
    };
    // Extending a temporary promotion must still undo that promotion.
    if (taken.length === 0 && row.promotedVersion === baseAfter) promotedVersion = baseAfter;
    taken.push(values);
    state.append(takeovers, { index, projectId, key, requestId, ...values });
    keepsTemporaryValue ||= conflicts.length > 0 || (takenSchemaId !== null && takenSchemaId !== write.after?.schemaId);
  }
  for (const values of restores ?? []) restore(state, write, values, context);
  if (temporaryRequestId !== undefined) {
    // Values taken over from another temporary change still return to their original.
    const original = applyInverses(
      taken.map(({ inverse }) => parseInverse(inverse)),
      before,
    );
    const schemaId = taken.find((values) => values.schemaId !== null)?.schemaId ?? write.before?.schemaId ?? null;
    const row = {
      projectId,
      key,
      requestId: temporaryRequestId,
      inverse: serializeOrNull(textWrite && original === before ? textWrite.inverse : inverseOf(original, after)),
      schemaId: original === undefined || schemaId === write.after?.schemaId ? null : schemaId,
      baseVersion: taken[0] ? taken[0].baseVersion : baseBefore,
      promotedVersion,
      version: write.version,
      modIndex: index,
    };
    // An environment must not stay based on a temporary version, even if its own content did not change.
    const parentId = baseAfter === baseBefore ? undefined : environmentOf(state, projectId)?.parentId;
    const hasTemporaryBase = parentId !== undefined && state.of(temporaryValues).get(parentId, key, temporaryRequestId);
    if (ownsValues(row) || hasTemporaryBase) state.of(temporaryValues).put(row);
    if (temporaryValuesOf(state, write).length > maxTemporaryChangesPerConfig)
      reject(
        'request-not-ready',
        `${key} already has ${maxTemporaryChangesPerConfig} temporary changes. Expire one of them first.`,
      );
  }
  // A deletion keeps no value at all.
  return taken.length === 0 ? undefined : { keepsTemporaryValue: keepsTemporaryValue && write.after !== undefined };
}

/** Ends a temporary change's ownership of one config. */
export function release(state: WritableState, { projectId, key }: ConfigName, requestId: string): void {
  if (state.of(temporaryValues).get(projectId, key, requestId))
    state.of(temporaryValues).delete(projectId, key, requestId);
  if (state.of(temporaryChanges).get(projectId, key)?.requestId === requestId)
    state.of(temporaryChanges).delete(projectId, key);
}

function restore(
  state: WritableState,
  { projectId, key }: ConfigName,
  values: NonNullable<OwnershipFields['restores']>[number],
  { index: modIndex, at }: ApplyContext,
): void {
  const until = state.of(changeRequests).get(values.requestId)?.until;
  if (!until || until <= at)
    reject('version-conflict', `A temporary change of ${key} expired while the undo was prepared. Undo it again.`);
  const current = state.of(temporaryValues).get(projectId, key, values.requestId);
  // Version 0 means that the temporary change is not the config's last change.
  putOrDelete(state, { version: 0, ...current, projectId, key, ...values, modIndex });
}

/** A row without values only restores the base version. */
const ownsValues = ({ inverse, schemaId }: OriginalValues): boolean => inverse !== null || schemaId !== null;

function putOrDelete(state: WritableState, row: TemporaryValuesEntity): void {
  const current = state.of(temporaryValues).get(row.projectId, row.key, row.requestId);
  if (!ownsValues(row)) release(state, row, row.requestId);
  else if (current?.inverse !== row.inverse || current.schemaId !== row.schemaId) state.of(temporaryValues).put(row);
}

/**
 * Returns the temporary values of a project whose expiry would restore a reference to the secret, or a placeholder.
 * Values that arrived by a promotion are not in memory, so `FutureUsage` checks those.
 */
export function expiriesUsingSecret(
  state: StateView,
  projectId: string,
  name: string,
): readonly TemporaryValuesEntity[] {
  return [...state.of(temporaryValues).list('byProject', [projectId])].filter(
    ({ inverse }) =>
      inverse !== null &&
      inverse.includes(name) &&
      [...findSecretReferences(parseStored(inverse))].some((reference) => reference.name === name),
  );
}

/** Counts the temporary changes that are past their time and still own values that could not be restored. */
export function countFailedExpiries(state: StateView): number {
  let count = 0;
  for (const { id, state: requestState, problem } of state.of(changeRequests).all())
    if (requestState === 'published' && problem !== null && configsOwnedBy(state, id).length > 0) count += 1;
  return count;
}
