// Reads temporary values. A temporary change "owns" the values that it wrote, and restores their originals when it
// expires. It stores the originals as an "inverse": the edits that turn the current content back.
// Those rows are in `temporaryValues`. Changes from before cluster version 4 own whole configs, in `temporaryChanges`.
import { parseStored, findSecretReferences } from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import type { StateView } from '../../storage/consensus/state/state';
import { changeRequests, temporaryChanges, temporaryValues } from '../pending-changes/change-request.table';
import type { TemporaryValuesEntity } from '../pending-changes/temporary-values.entity';

/** Patches, undos and the ownership of values need this cluster version. */
export const minVersionForValueChanges = 4;

export const temporaryValuesOf = (
  state: StateView,
  { projectId, key }: ConfigName,
): readonly TemporaryValuesEntity[] => [...state.of(temporaryValues).list('byConfig', [projectId, key])];

/** The inverse of a creation has no value to restore. */
export const isCreation = ({ inverse }: TemporaryValuesEntity): boolean => inverse === '{}';

/** Returns the configs that the expiry of a temporary change deletes. */
export const configsCreatedBy = (state: StateView, requestId: string): readonly ConfigName[] =>
  [...state.of(temporaryValues).list('byRequest', [requestId])].filter(isCreation);

/** Returns a config's temporary values in the order in which the scheduler expires them, even in a deleted project. */
export function inExpiryOrder(state: StateView, { projectId, key }: ConfigName): readonly TemporaryValuesEntity[] {
  const expiries = Array.from(state.withDeleted(temporaryValues).list('byConfig', [projectId, key]), (row) => {
    // Every row has a change request with an expiry time. The defaults only satisfy the types.
    const { until, openedIndex = 0 } = state.withDeleted(changeRequests).get(row.requestId) ?? {};
    return { row, untilMs: Date.parse(until ?? ''), openedIndex };
  });
  return expiries.sort((a, b) => a.untilMs - b.untilMs || a.openedIndex - b.openedIndex).map(({ row }) => row);
}

/** Returns the inverses of a config's temporary values as JSON text, in order of expiry. */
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

/** Returns a config's next expiry, or no fields if it has no temporary values. */
export function expiryOf(state: StateView, config: ConfigName): ExpiryFields {
  let next: ExpiryFields = {};
  const wholeConfig = state.of(temporaryChanges).get(config.projectId, config.key);
  for (const row of [wholeConfig, ...temporaryValuesOf(state, config)]) {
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

/**
 * Returns the temporary values whose expiry would restore a use of the secret, as a reference or in a template.
 * Values that an expiry would take from a promotion are not in memory, so `FutureUsage` checks those in PostgreSQL.
 */
export function expiriesUsingSecret(
  state: StateView,
  projectId: string,
  name: string,
): readonly TemporaryValuesEntity[] {
  return [...state.of(temporaryValues).list('byProject', [projectId])].filter(
    ({ inverse }) =>
      inverse?.includes(name) &&
      (inverse.includes(`"$secret":"${name}"`) || inverse.includes('"$template":')) &&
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
