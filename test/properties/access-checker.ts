// The lists of docs/security/threat-model.md as rules: who may change what decides approval and access to secrets.
// `ProtectionChecker` checks the changes to configs, given that access.
import type { CommittedEntry } from '@config-guardian/raft-node';
import { decodeEnvelope } from '../../apps/server/src/storage/consensus/envelope';
import type { AppliedEntry } from '../../apps/server/src/storage/consensus/state-machine';
import {
  approverListOf,
  baseProjectOf,
  findRow,
  grantsIn,
  hasRole,
  isSystemAdmin,
  ranks,
  roleToCreate,
  type Row,
  type Rows,
  rowsWhere,
  storeChanges,
} from './row-access';

/** The actions that delegation and manage tokens allow. A run proves nothing about one that it never reaches. */
export const uses = [
  'a manage token changed access',
  'a manage token repeated a value in a protected project',
  'a manage token copied a project',
  'an admin copied a project',
  'an editor created a config',
  'an admin kept a copy with its secrets',
  'an editor requested a creation in a protected project',
] as const;
export type Use = (typeof uses)[number];

interface Change {
  readonly table: string;
  readonly before: Row | undefined;
  readonly after: Row | undefined;
  /** The new row, or the deleted one. */
  readonly row: Row;
}

/** An applied command of a user. `rows` is the state before it. */
interface Action {
  readonly rows: Rows;
  readonly type: string;
  readonly payload: Row;
  readonly userId: string;
  readonly token: Row | undefined;
  readonly changes: readonly Change[];
  readonly count: (use: Use) => void;
}

type Faults = Generator<string>;

const accessTables = ['roles', 'group_roles', 'team_roles', 'api_keys', 'named_api_keys', 'delegations'];
const managedTables = [...accessTables, 'protections', 'safeguards', 'webhooks'];

const changesIn = ({ changes }: Action, ...tables: readonly string[]): readonly Change[] =>
  changes.filter(({ table }) => tables.includes(table));

function valuesOf(row: Row | undefined): string {
  const entries = Object.entries(row ?? {}).filter(([column]) => !/^(modIndex|(created|updated)(At|By))$/.test(column));
  return JSON.stringify(entries.sort());
}

const isLoggedInSystemAdmin = ({ rows, userId, token }: Action): boolean => !token && isSystemAdmin(rows, userId);

/** Returns whether the user has the role, and their token, if any, lets them use it. */
function canActAs({ rows, userId, token }: Action, role: string, projectId: unknown): boolean {
  const { projectId: limit, role: maxRole } = token ?? {};
  if (limit && limit !== projectId && limit !== baseProjectOf(rows, projectId)) return false;
  if (maxRole && ranks.indexOf(String(maxRole)) < ranks.indexOf(role)) return false;
  return hasRole(rows, userId, projectId, role);
}

/** The rows of a project that the command creates, deletes or restores follow the project. */
const followsProject = (action: Action, { row }: Change): boolean =>
  action.type === 'project.restore' ||
  changesIn(action, 'projects').some(
    (project) => project.row['id'] === row['projectId'] && !(project.before && project.after),
  );

function* checkManagement(action: Action): Faults {
  const { rows, token, count } = action;
  for (const change of changesIn(action, ...managedTables)) {
    if (followsProject(action, change)) continue;
    const { table, before, after, row } = change;
    const { projectId } = row;
    // Removing a member from a base project also removes them from its environments.
    const isCascade = !after && table.endsWith('roles') && canActAs(action, 'admin', baseProjectOf(rows, projectId));
    if (!isCascade && !canActAs(action, 'admin', projectId)) yield `changed ${table} without being an admin`;
    if (!token) continue;
    if (token['scope'] !== 'manage') yield `changed ${table} with an ordinary token`;
    if (!accessTables.includes(table)) continue;
    if (!findRow(rows, 'protections', projectId)) count('a manage token changed access');
    else if (valuesOf(before) === valuesOf(after)) count('a manage token repeated a value in a protected project');
    else yield `changed ${table} of a protected project with a token`;
  }
}

function isWeakened(before: Row, after: Row | undefined): boolean {
  if (!after) return true;
  const emergencyRoles = ['nobody', 'admin', 'editor'];
  const [listed, nextListed] = [approverListOf(before), approverListOf(after)];
  return [
    Number(after['approvals']) < Number(before['approvals']),
    Number(after['undoHours']) > Number(before['undoHours']),
    emergencyRoles.indexOf(String(after['emergency'])) > emergencyRoles.indexOf(String(before['emergency'])),
    Boolean(before['secrets']) && !after['secrets'],
    listed.length > 0 && (nextListed.length === 0 || nextListed.some((name) => !listed.includes(name))),
  ].includes(true);
}

function* checkSystemAdminRights(action: Action): Faults {
  if (isLoggedInSystemAdmin(action)) return;
  if (changesIn(action, 'teams', 'team_members').length > 0) yield 'changed a team';
  for (const { before, after } of changesIn(action, 'protections'))
    if (before && isWeakened(before, after)) yield 'weakened a protection';
  for (const change of changesIn(action, 'delegations')) {
    const [before, after] = [change.before, change.after].map((row) => row?.['adminsCopyProject'] === true);
    if (before !== after && !followsProject(action, change)) yield 'changed adminsCopyProject';
  }
}

function* checkLoginOnly(action: Action): Faults {
  if (!action.token) return;
  if (action.type === 'request.approve') yield 'approved with a token';
  if (changesIn(action, 'users', 'tokens').some(({ after }) => after)) yield 'changed a user or a token with a token';
}

function* checkProjectCreation(action: Action): Faults {
  const { rows, type, payload, userId, token, count } = action;
  if (type === 'project.create' && !isLoggedInSystemAdmin(action)) yield 'created a project';
  if (type !== 'project.create-like' || isLoggedInSystemAdmin(action)) return;
  const isDelegated = findRow(rows, 'delegations', payload['projectId'])?.['adminsCopyProject'] === true;
  if (!isDelegated && !isSystemAdmin(rows, userId)) yield 'copied a project without adminsCopyProject';
  if (!canActAs(action, 'admin', payload['projectId'])) yield 'copied a project without being its admin';
  if (token && token['scope'] !== 'manage') yield 'copied a project with an ordinary token';
  count(token ? 'a manage token copied a project' : 'an admin copied a project');
}

/** Validation reveals secrets to the author of a schema, so editors neither write schemas nor choose among all. */
function* checkSchemaChoice(action: Action): Faults {
  const { rows, type, payload, count } = action;
  const isRequest = type === 'request.open' || type === 'request.edit';
  const requested = isRequest
    ? (payload['items'] as readonly Row[]).filter(({ operation }) => operation === 'create')
    : [];
  // Copies of shared configs are written by their source's project.
  const written = changesIn(action, 'configs').filter(
    (change) => !change.row['sourceProjectId'] && !followsProject(action, change),
  );
  for (const config of [...requested, ...written.filter(({ before }) => !before).map(({ row }) => row)]) {
    const { projectId } = config;
    if (canActAs(action, 'admin', projectId)) continue;
    if (!canActAs(action, roleToCreate(rows, config), projectId))
      yield 'created a config without the role for its schema';
    else if (!isRequest) count('an editor created a config');
    else if (findRow(rows, 'protections', projectId)) count('an editor requested a creation in a protected project');
  }
  for (const { before, after, row } of written) {
    const keepsSchema = !before || before['schemaId'] === after?.['schemaId'];
    if (!keepsSchema && !canActAs(action, 'admin', row['projectId'])) yield 'deleted a config or switched its schema';
  }
}

function* checkSchemaAuthor(action: Action): Faults {
  if (isSystemAdmin(action.rows, action.userId) && !action.token?.['role'] && !action.token?.['projectId']) return;
  for (const { before, after } of changesIn(action, 'schemas')) {
    if (['delegation.set', 'link.keep'].includes(action.type) && !before && after?.['content'] === '{}') continue;
    const ownerIds = [before, after].flatMap((row) => (row ? [row['projectId']] : []));
    if (!ownerIds.every((id) => id && canActAs(action, 'admin', id))) yield "wrote another project's schema";
  }
}

function* checkAuditToken({ token }: Action): Faults {
  if (token?.['scope'] === 'audit') yield 'executed a command with an audit token';
}

function* checkTokenCreation(action: Action): Faults {
  for (const { before, after } of changesIn(action, 'tokens')) {
    if (before || !after) continue;
    if (action.type === 'token.create-audit' && after['scope'] !== 'audit')
      yield 'got another token than an audit token';
    if (after['scope'] === 'audit' && !isLoggedInSystemAdmin(action)) yield 'created an audit token';
  }
}

/** Keeping hands the owner's secrets to the consumer's editors, and must take no others or overwrite any. */
function* checkKeeping(action: Action): Faults {
  for (const { before: copy, after: kept } of changesIn(action, 'configs')) {
    if (!copy?.['sourceProjectId'] || !kept || kept['sourceProjectId']) continue;
    if (action.token || !canActAs(action, 'admin', kept['projectId']))
      yield 'kept a copy without being a logged-in admin';
    if (kept['schemaId'] === copy['schemaId'] && findRow(action.rows, 'schemas', kept['schemaId'])?.['projectId'])
      yield "kept the owner's schema";
    const usedNames = Object.keys(JSON.parse(String(copy['secrets'] ?? '{}')) as object);
    const written = changesIn(action, 'secrets');
    if (written.length > 0) action.count('an admin kept a copy with its secrets');
    for (const { before, row } of written)
      if (before?.['sealed'] || row['projectId'] !== kept['projectId'] || !usedNames.includes(String(row['name'])))
        yield 'wrote a secret that the kept copy does not lack';
    const comparisons = action.payload['secrets'] as readonly Row[];
    if (comparisons.some(({ isSameValue }) => isSameValue === false))
      yield 'kept a copy with another value of a secret';
  }
}

const rules = [
  checkAuditToken,
  checkTokenCreation,
  checkKeeping,
  checkManagement,
  checkSystemAdminRights,
  checkLoginOnly,
  checkProjectCreation,
  checkSchemaChoice,
  checkSchemaAuthor,
];

/** Returns pairs of a source's and its copy's ID. */
function copiedProjects({ rows, type, payload }: Action): readonly (readonly [unknown, unknown])[] {
  // One that inherits a setting is stricter than its source.
  if (payload['protectionFrom'] ?? payload['safeguardsFrom']) return [];
  if (type === 'environment.create-like') return [[payload['sourceId'], payload['environmentId']]];
  if (type !== 'project.create-like') return [];
  const identities = payload['environments'] as readonly Row[];
  const environments = rowsWhere(rows, 'environments', 'parentId', payload['projectId']).map(
    ({ projectId }) => [projectId, identities.find(({ sourceId }) => sourceId === projectId)?.['id']] as const,
  );
  return [[payload['projectId'], (payload['copy'] as Row)['id']], ...environments];
}

/** A copy is protected from its first moment, and gives nobody more than its source. Needs the rows after the command. */
function* checkCopies(action: Action): Faults {
  const { rows } = action;
  const describe = (projectId: unknown): string => {
    const protection = findRow(rows, 'protections', projectId);
    return JSON.stringify([
      // The roles of a deleted user stay in the rows until the purge, and are not copied.
      [...grantsIn(rows, projectId)].filter(([name]) => !findRow(rows, 'deletions', name.replace('user:', ''))).sort(),
      valuesOf(protection && { ...protection, projectId: null }),
      findRow(rows, 'safeguards', projectId)?.['stages'] ?? null,
      findRow(rows, 'delegations', projectId)?.['editorsCreateConfigs'] ?? false,
    ]);
  };
  for (const [sourceId, copyId] of copiedProjects(action)) {
    if (describe(sourceId) !== describe(copyId)) yield 'made a copy with other roles or settings than its source';
    if (findRow(rows, 'delegations', copyId)?.['adminsCopyProject'] === true) yield 'copied adminsCopyProject';
    for (const table of ['configs', 'secrets', 'named_api_keys', 'webhooks'])
      if (rowsWhere(rows, table, 'projectId', copyId).length > 0) yield `copied ${table}`;
  }
}

/** Replays the applied commands, and reports every one that its caller should not have been able to execute. */
export function checkAccess(
  log: readonly Pick<CommittedEntry, 'data'>[],
  applied: readonly AppliedEntry[],
  count: (use: Use) => void = () => undefined,
): readonly string[] {
  const rows: Rows = new Map();
  const faults: string[] = [];
  for (const [position, { index, outcome, duplicate, changes: rowChanges }] of applied.entries()) {
    const data = log[position]?.data;
    if (!data || duplicate || outcome?.status !== 'applied') continue;
    const { type, payload, actor: userId, token: tokenId } = decodeEnvelope(data);
    if (userId === null) {
      storeChanges(rows, rowChanges);
      continue;
    }
    const changes = rowChanges.map(
      ({ table, before, after }) => ({ table: table.name, before, after, row: after ?? before }) as Change,
    );
    const token = tokenId === undefined ? undefined : findRow(rows, 'tokens', tokenId);
    const action = { rows, type, payload: payload as Row, userId, token, changes, count };
    const found = rules.flatMap((rule) => [...rule(action)]);
    storeChanges(rows, rowChanges);
    for (const fault of [...found, ...checkCopies(action)]) faults.push(`${index}: ${type} by ${userId} ${fault}`);
  }
  return faults;
}
