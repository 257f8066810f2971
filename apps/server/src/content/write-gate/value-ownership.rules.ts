// Updates, on every config write, which temporary change (the "owner") will restore which values when it expires.
// An owner's row holds up to three originals: the `inverse` (edits that restore the content), the `schemaId` (null if
// unchanged) and, in an environment, the `baseVersion` that a temporary promotion replaced with `promotedVersion`.
// Example: an owner changes {a: 1, b: 1} to {a: 2, b: 2}, and a later write takes `a` over by setting it to 3.
// `rebaseInverse` splits the inverse into `remaining` (b: 1) and `overwritten` (a: 1). It also lists `a` in
// `conflicts`, because 3 is not the original value.
import {
  applyInverses,
  inverseOf,
  type MaybeJson,
  parseContent,
  parseInverse,
  rebaseInverse,
  serializeOrNull,
  storedInverseOf,
  StructuralIds,
  textWriteOf,
} from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import { reject } from '../../common/problems/rejected';
import type { ApplyContext } from '../../storage/consensus/command';
import type { StateView } from '../../storage/consensus/state/state';
import type { WritableState } from '../../storage/consensus/state/transaction';
import { environmentOf } from '../../access/projects/environment.rules';
import { changeRequests, takeovers, temporaryChanges, temporaryValues } from '../pending-changes/change-request.table';
import type { OriginalValues, TemporaryValuesEntity } from '../pending-changes/temporary-values.entity';
import type { ProposedWrite } from './write-policy.rules';
import { temporaryValuesOf } from './temporary-values.rules';

type OwnedValues = OriginalValues & { readonly requestId: string };

/** How a write affects ownership beyond the values that it changes. Only the server sets these fields. */
export interface OwnershipFields {
  /** The paths or line ranges that a patch names. The write takes them over even if their values stay the same. */
  readonly writtenPaths?: readonly string[];
  /** The ID of the temporary change that this write expires or undoes, and that owns nothing here afterwards. */
  readonly releases?: string;
  /** The values that this write returns to temporary changes, because it undoes a takeover. */
  readonly restores?: readonly OwnedValues[];
}

export interface ConfigWrite extends ProposedWrite, OwnershipFields {
  /** In an environment, the version of the base project's config that this one is based on. A promotion changes it. */
  readonly baseVersions: { readonly before: number | null; readonly after: number | null };
}

/** Returns whether a write that leaves the content as it is would still change who owns its values. */
export function changesOwnership(
  state: StateView,
  { writtenPaths, releases, restores, content, ...config }: ConfigName & OwnershipFields & { readonly content: string },
): boolean {
  if (restores) return true;
  if (!writtenPaths && !releases) return false;
  const owners = temporaryValuesOf(state, config);
  if (owners.length === 0) return false;
  const [value, ids] = [parseContent(content), new StructuralIds()];
  return owners.some(
    ({ requestId, inverse }) =>
      requestId === releases || rebaseInverse(parseInverse(inverse), value, value, writtenPaths, { ids }).overwritten,
  );
}

/** Every write rebases all temporary changes of its config inside `apply`, so their number is limited. */
const maxTemporaryChangesPerConfig = 20;

export interface OwnershipContext extends ApplyContext {
  /** The temporary change that this write publishes. */
  readonly temporaryRequestId?: string;
}

interface Takeover {
  readonly originals: OriginalValues;
  /** True if the write cancels a value's expiry without restoring the original value. */
  readonly keepsTemporaryValue: boolean;
}

interface ParsedContents {
  readonly before: MaybeJson;
  readonly after: MaybeJson;
  /** The line diff, if the content is a multi-line string. Such a content is owned line by line. */
  readonly textWrite: ReturnType<typeof textWriteOf>;
}

/** Updates the owners of a config's values for a write. Returns one takeover per temporary change that lost values. */
export function transferOwnership(
  state: WritableState,
  write: ConfigWrite,
  context: OwnershipContext,
): readonly Takeover[] {
  const { releases: endedRequestId, restores } = write;
  const { index, temporaryRequestId } = context;
  // 1. Release the owner that this write expires or undoes.
  const released = temporaryValuesOf(state, write).find(({ requestId }) => requestId === endedRequestId);
  if (endedRequestId !== undefined) releaseOwnership(state, write, endedRequestId);
  const owners = temporaryValuesOf(state, write);
  if (owners.length === 0 && temporaryRequestId === undefined && !restores) return [];
  // The first temporary change of a config is accepted at any size, so it must not parse the contents.
  if (owners.length === 0 && temporaryRequestId !== undefined && !restores && !released) {
    const inverse = storedInverseOf(write.before?.content, write.after?.content);
    const originals = findOriginals(write, { inverse, exists: write.before !== undefined }, []);
    addOwner(state, write, { requestId: temporaryRequestId, ...originals }, index);
    return [];
  }

  // 2. Take the written values over from the other owners.
  const before = parseContent(write.before?.content);
  const after = parseContent(write.after?.content);
  const inverses = owners.map(({ inverse }) => parseInverse(inverse));
  const textWrite = textWriteOf(before, after, inverses, parseInverse(released?.inverse ?? null));
  // If two temporary changes add equal list entries, the newer owns both, because an expiry could not tell them apart.
  const options = { textWrite, ids: new StructuralIds(), takesEqualEntries: temporaryRequestId !== undefined };
  const taken: Takeover[] = [];
  for (const [position, owner] of owners.entries()) {
    if (ownsValues(owner)) {
      const rebased = rebaseInverse(inverses[position], before, after, write.writtenPaths, options);
      const takeover = takeOverFrom(state, owner, write, rebased, index);
      if (takeover) taken.push(takeover);
    } else if (!write.after || changesBase(write)) {
      // This owner would only restore the base version, which a deletion or a promotion makes obsolete.
      releaseOwnership(state, owner, owner.requestId);
    }
  }
  // 3. Assign values: to their former owners if the write undoes a takeover, and to a new temporary change.
  for (const values of restores ?? []) returnToOwner(state, write, values, context);
  if (temporaryRequestId !== undefined) {
    const originals = findOriginals(write, findOriginalContent({ before, after, textWrite }, taken), taken);
    addOwner(state, write, { requestId: temporaryRequestId, ...originals }, index);
  }
  return taken;
}

const changesBase = ({ baseVersions }: ConfigWrite): boolean => baseVersions.before !== baseVersions.after;

/** Leaves the owner with the values that the write did not touch, and records the others for an undo. */
function takeOverFrom(
  state: WritableState,
  owner: TemporaryValuesEntity,
  { before, after }: ConfigWrite,
  { remaining, overwritten, conflicts }: ReturnType<typeof rebaseInverse>,
  index: number,
): Takeover | undefined {
  const { projectId, key, requestId, baseVersion, promotedVersion } = owner;
  const takesSchema = owner.schemaId !== null && before?.schemaId !== after?.schemaId;
  const stillOwned = { inverse: serializeOrNull(remaining), schemaId: takesSchema ? null : owner.schemaId };
  saveOrReleaseOwner(state, { ...owner, ...stillOwned, modIndex: index });
  if (!overwritten && !takesSchema) return undefined;

  const schemaId = takesSchema ? owner.schemaId : null;
  const originals = { inverse: serializeOrNull(overwritten), schemaId, baseVersion, promotedVersion };
  state.append(takeovers, { index, projectId, key, requestId, ...originals });
  const differsFromOriginal = conflicts.length > 0 || (takesSchema && schemaId !== after?.schemaId);
  return { originals, keepsTemporaryValue: after !== undefined && differsFromOriginal };
}

interface OriginalContent {
  readonly inverse: string | null;
  /** False if the expiry deletes the config. */
  readonly exists: boolean;
}

/** Returns what a new temporary change restores. If one owner changed 1 to 2 and the new one writes 3, that is 1. */
function findOriginalContent(
  { before, after, textWrite }: ParsedContents,
  taken: readonly Takeover[],
): OriginalContent {
  const inverses = taken.map(({ originals }) => parseInverse(originals.inverse));
  const original = applyInverses(inverses, before);
  const canReuseLineDiff = textWrite !== undefined && original === before;
  const inverse = serializeOrNull(canReuseLineDiff ? textWrite.inverse : inverseOf(original, after));
  return { inverse, exists: original !== undefined };
}

function findOriginals(
  write: ConfigWrite,
  { inverse, exists }: OriginalContent,
  taken: readonly Takeover[],
): OriginalValues {
  const inherited = taken.map(({ originals }) => originals);
  const schemaId = inherited.find((values) => values.schemaId !== null)?.schemaId ?? write.before?.schemaId ?? null;
  const restoresSchema = exists && schemaId !== write.after?.schemaId;
  // A change that takes over from a temporary promotion must also undo that promotion when it expires.
  const [previousOwner] = inherited;
  const isPromotion = changesBase(write) || previousOwner?.promotedVersion === write.baseVersions.after;
  return {
    inverse,
    schemaId: restoresSchema ? schemaId : null,
    baseVersion: previousOwner ? previousOwner.baseVersion : write.baseVersions.before,
    promotedVersion: isPromotion ? write.baseVersions.after : null,
  };
}

function addOwner(state: WritableState, write: ConfigWrite, values: OwnedValues, modIndex: number): void {
  const { projectId, key, version } = write;
  const table = state.of(temporaryValues);
  // An owner without values still needs a row if it also wrote the base project's config: the base version must expire.
  const parentId = environmentOf(state, projectId)?.parentId;
  const hasTemporaryBase = changesBase(write) && parentId !== undefined && table.get(parentId, key, values.requestId);
  if (ownsValues(values) || hasTemporaryBase) table.put({ projectId, key, ...values, version, modIndex });
  if (temporaryValuesOf(state, write).length > maxTemporaryChangesPerConfig)
    reject(
      'request-not-ready',
      `${key} already has ${maxTemporaryChangesPerConfig} temporary changes. Expire one of them first.`,
    );
}

/** Ends a temporary change's ownership of one config. */
export function releaseOwnership(state: WritableState, { projectId, key }: ConfigName, requestId: string): void {
  if (state.of(temporaryValues).get(projectId, key, requestId))
    state.of(temporaryValues).delete(projectId, key, requestId);
  if (state.of(temporaryChanges).get(projectId, key)?.requestId === requestId)
    state.of(temporaryChanges).delete(projectId, key);
}

/** Undoes a takeover, so that the values expire again. */
function returnToOwner(
  state: WritableState,
  { projectId, key }: ConfigName,
  values: OwnedValues,
  { index: modIndex, at }: ApplyContext,
): void {
  const until = state.of(changeRequests).get(values.requestId)?.until;
  if (!until || until <= at)
    reject('version-conflict', `A temporary change of ${key} expired while the undo was prepared. Undo it again.`);
  const current = state.of(temporaryValues).get(projectId, key, values.requestId);
  // `version` is the config version that the owner wrote. If its row is gone, use 0, which matches no version.
  saveOrReleaseOwner(state, { version: 0, ...current, projectId, key, ...values, modIndex });
}

const ownsValues = ({ inverse, schemaId }: OriginalValues): boolean => inverse !== null || schemaId !== null;

function saveOrReleaseOwner(state: WritableState, row: TemporaryValuesEntity): void {
  const current = state.of(temporaryValues).get(row.projectId, row.key, row.requestId);
  if (!ownsValues(row)) releaseOwnership(state, row, row.requestId);
  else if (current?.inverse !== row.inverse || current.schemaId !== row.schemaId) state.of(temporaryValues).put(row);
}
