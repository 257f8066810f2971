// Compares the access review with what the rows alone say. It shares no rules with the server.
import type { StateView } from '../../apps/server/src/storage/consensus/state/state';
import { AccessReview } from '../../apps/server/src/views/access-review/access-review';
import { validApiKeysOf } from '../../apps/server/src/views/access-review/api-key-creators';
import type { AccessDto, ProjectAccessDto } from '../../apps/server/src/views/access-review/access-review.dto';
import { baseProjectOf, findRow, hasRole, isSystemAdmin, ranks, type Row, type Rows, rowsWhere } from './row-access';

const allRows = (rows: Rows, table: string): readonly Row[] => [...(rows.get(table)?.values() ?? [])];

const isLive = (rows: Rows, table: string, id: unknown): boolean =>
  findRow(rows, table, id) !== undefined && !findRow(rows, 'deletions', id);

export const liveProjectIds = (rows: Rows): readonly string[] =>
  allRows(rows, 'projects').flatMap(({ id }) => (isLive(rows, 'projects', id) ? String(id) : []));

/** The review under test. It omits the creators of API keys, which only the database knows. */
export function aReviewOf(state: StateView, projectIds: readonly string[], nowMs: number): AccessReview {
  const keys = projectIds.flatMap((projectId) => validApiKeysOf(state, projectId));
  return new AccessReview(state, new Map(keys.map((key) => [key, null])), nowMs, null);
}

/** A rank is an index into `ranks`, or -1 for no access. */
const rankOfUser = (rows: Rows, userId: unknown, projectId: unknown): number =>
  ranks.findLastIndex((role) => hasRole(rows, String(userId), projectId, role));

function rankOfToken(rows: Rows, token: Row, projectId: unknown, nowMs: number): number {
  const { userId, scope, role, projectId: limit, expiresAt } = token;
  if (scope === 'audit' || Date.parse(String(expiresAt)) <= nowMs) return -1;
  if (scope === 'backup') return isLive(rows, 'users', userId) && isSystemAdmin(rows, String(userId)) ? 0 : -1;
  if (limit && limit !== projectId && limit !== baseProjectOf(rows, projectId)) return -1;
  return Math.min(rankOfUser(rows, userId, projectId), ranks.indexOf(String(role ?? 'admin')));
}

/** Returns the user's rank for one config, through the project's own roles or through links. */
function rankForConfig(rows: Rows, userId: unknown, { projectId, key, sourceProjectId }: Row): number {
  const throughOwner = sourceProjectId ? Math.min(rankOfUser(rows, userId, sourceProjectId), 1) : -1;
  const shares = rowsWhere(rows, 'config_shares', 'projectId', projectId).filter(
    (share) => share['key'] === key && isLive(rows, 'projects', share['consumerId']),
  );
  const throughConsumers = shares.map(({ consumerId }) => {
    const isLinked = rowsWhere(rows, 'configs', 'projectId', consumerId).some(
      (copy) => copy['key'] === key && copy['sourceProjectId'] === projectId,
    );
    return rankOfUser(rows, userId, consumerId) >= (isLinked ? 0 : 2) ? 0 : -1;
  });
  return Math.max(rankOfUser(rows, userId, projectId), throughOwner, ...throughConsumers);
}

const highestRank = (access: readonly AccessDto[]): number =>
  Math.max(-1, ...access.map(({ role }) => ranks.indexOf(role)));

/** Reports every user, token and config of the project for which the review has another answer than the rows. */
export function* checkReview(rows: Rows, { projectId, access }: ProjectAccessDto, nowMs: number): Generator<string> {
  const direct = access.filter(({ via }) => !via.startsWith('link'));
  const differs = (subject: string, listed: number, expected: number): readonly string[] =>
    listed === expected ? [] : [`the review of ${projectId} gives ${subject} the rank ${listed}, not ${expected}`];
  for (const { id } of allRows(rows, 'users')) {
    const isOfUser = ({ kind, userId }: AccessDto): boolean => kind === 'user' && userId === id;
    yield* differs(`user ${String(id)}`, highestRank(direct.filter(isOfUser)), rankOfUser(rows, id, projectId));
    for (const config of rowsWhere(rows, 'configs', 'projectId', projectId)) {
      const key = String(config['key']);
      const listed = access.filter((entry) => isOfUser(entry) && (entry.configs?.includes(key) ?? true));
      yield* differs(`user ${String(id)} for ${key}`, highestRank(listed), rankForConfig(rows, id, config));
    }
  }
  for (const token of allRows(rows, 'tokens')) {
    const listed = direct.filter(
      ({ kind, userId, name }) => kind === 'token' && userId === token['userId'] && name === token['name'],
    );
    yield* differs(`token ${String(token['id'])}`, highestRank(listed), rankOfToken(rows, token, projectId, nowMs));
  }
  const keys = ['api_keys', 'named_api_keys'].flatMap((table) => rowsWhere(rows, table, 'projectId', projectId));
  const listedKeys = direct.filter(({ kind }) => kind === 'api-key');
  if (listedKeys.length !== keys.length)
    yield `the review of ${projectId} has ${listedKeys.length} of ${keys.length} API keys`;
}
