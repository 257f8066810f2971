import type { Mutant } from '../sim/mutants';

const stateMachine = 'apps/server/src/storage/consensus/state-machine.ts';
const manageTokenRules = 'apps/server/src/access/tokens/manage-token.rules.ts';
const delegationRules = 'apps/server/src/access/projects/delegation.rules.ts';
const creationRules = 'apps/server/src/content/configs/config-creation.rules.ts';
const changesetRules = 'apps/server/src/changes/changesets/changeset.rules.ts';
const auditTokenCommand = 'apps/server/src/access/tokens/commands/create-audit-token.command.ts';
const keepCommand = 'apps/server/src/content/shares/commands/keep-copy.command.ts';
const directAccess = 'apps/server/src/views/access-review/direct-access.rules.ts';
const linkedAccess = 'apps/server/src/views/access-review/linked-access.rules.ts';

/** Mutants of the guards of teams, delegation, tokens and links, and of the access review. The company's random runs must detect each one. */
export const accessMutants: readonly Mutant[] = [
  {
    name: 'lets a manage token change access to a protected project',
    file: stateMachine,
    find: "if (context.token?.scope === 'manage') tokens.checkManagedChanges(this.state, transaction.changes);",
    replace: '',
  },
  {
    name: 'lets a manage token change protected user roles',
    file: manageTokenRules,
    find: "[roles.name, 'roles'],",
    replace: '',
  },
  {
    name: 'lets a manage token change protected group roles',
    file: manageTokenRules,
    find: "[groupRoles.name, 'roles'],",
    replace: '',
  },
  {
    name: 'lets a manage token change protected team roles',
    file: manageTokenRules,
    find: "[teamRoles.name, 'roles'],",
    replace: '',
  },
  {
    name: 'lets a manage token change protected default keys',
    file: manageTokenRules,
    find: "[apiKeys.name, 'API keys'],",
    replace: '',
  },
  {
    name: 'lets a manage token change protected named keys',
    file: manageTokenRules,
    find: "[namedApiKeys.name, 'API keys'],",
    replace: '',
  },
  {
    name: 'lets a manage token change protected delegation',
    file: manageTokenRules,
    find: "[delegations.name, 'delegation'],",
    replace: '',
  },
  {
    name: 'lets a manage token revoke protected roles',
    file: manageTokenRules,
    find: 'if (!before || !after) return false;',
    replace: 'if (!before || !after) return !after;',
  },
  {
    name: 'treats a changed role as a repeated one',
    file: manageTokenRules,
    find: 'stampColumns.has(column) ||',
    replace: "stampColumns.has(column) || column === 'role' ||",
  },
  {
    name: 'treats every token as a manage token',
    file: 'apps/server/src/common/caller.ts',
    find: "(allowed === 'manage' && token.scope === 'manage')",
    replace: "allowed === 'manage'",
  },
  {
    name: 'gives a manage token the rights of a system administrator',
    file: 'apps/server/src/access/tokens/commands/create-manage-token.command.ts',
    find: "role: 'admin' }",
    replace: 'role: null }',
  },
  {
    name: 'lets a project admin change adminsCopyProject',
    file: 'apps/server/src/content/delegation/commands/set-delegation.command.ts',
    find: '!requireActor(state, context).isAdmin',
    replace: '!requireActor(state, context)',
  },
  {
    name: 'lets an admin copy a project without adminsCopyProject',
    file: delegationRules,
    find: 'if (!isUserSystemAdmin && !delegationOf(state, projectId).adminsCopyProject) return false;',
    replace: '',
  },
  {
    name: 'lets an editor copy a project',
    file: delegationRules,
    find: "roleOf(state, caller, projectId) === 'admin'",
    replace: 'true',
  },
  {
    name: 'copies adminsCopyProject',
    file: delegationRules,
    find: ', adminsCopyProject: false }, context',
    replace: ' }, context',
  },
  {
    name: 'copies a project without its protection',
    file: 'apps/server/src/changes/environments/project-copy.rules.ts',
    find: 'if (protection) state.of(protections)',
    replace: 'if (!protection && protection) state.of(protections)',
  },
  {
    name: 'lets editors create configs without delegation',
    file: delegationRules,
    find: "? 'editor' : 'admin'",
    replace: "? 'editor' : 'editor'",
  },
  {
    name: "lets an editor validate with another project's schema",
    file: creationRules,
    find: '&& !findForeignSchema(state, projectId, schemaId) ? role',
    replace: '? role',
  },
  {
    name: "lets an editor validate through a reference to another project's schema",
    file: creationRules,
    find: 'closureOf(state, schemaId).find(',
    replace: 'closureOf(state, schemaId).slice(0, 1).find(',
  },
  {
    name: "lets an editor validate with a deleted project's schema",
    file: creationRules,
    find: 'ownerId && ownerId !== baseProjectId',
    replace: "ownerId && ownerId !== 'gone' && ownerId !== baseProjectId",
  },
  {
    name: 'ignores the schema of a creation in a changeset',
    file: changesetRules,
    find: 'requireMayCreate(state, caller, change)',
    replace: 'requireMayCreate(state, caller, { projectId: change.projectId })',
  },
  {
    name: 'lets editors delete configs in a changeset',
    file: changesetRules,
    find: "change.operation === 'update' && !change.changesSchema",
    replace: "(change.operation === 'delete' || (change.operation === 'update' && !change.changesSchema))",
  },
  {
    name: 'counts the approval of an editor outside the listed team',
    file: 'apps/server/src/access/projects/protection.rules.ts',
    find: 'return isTeamMember(state, teamId, userId);',
    replace: 'return true;',
  },
  {
    name: 'lets an audit token execute commands',
    file: 'apps/server/src/storage/consensus/command.registry.ts',
    find: "scope && scope !== 'manage' &&",
    replace: "scope === 'backup' &&",
  },
  {
    name: 'gives an audit token no scope',
    file: auditTokenCommand,
    find: "scope: 'audit' }",
    replace: 'scope: undefined }',
  },
  {
    name: 'lets any user create an audit token',
    file: 'apps/server/src/access/tokens/commands/create-backup-token.command.ts',
    find: 'requireSystemAdmin(state, context);',
    replace: '',
  },
  {
    name: 'lets an editor keep a copy',
    file: keepCommand,
    find: "projectRole('admin')",
    replace: "projectRole('editor')",
  },
  {
    name: 'lets a token keep a copy',
    file: keepCommand,
    find: 'since: 9,',
    replace: 'since: 9, allowsApiTokens: true,',
  },
  {
    name: 'lets an admin keep a protected copy without an emergency',
    file: keepCommand,
    find: "enforceUnlinkProtection(state, payload, 'detach', context);",
    replace: '',
  },
  {
    name: "keeps a copy with the owner's schema",
    file: keepCommand,
    find: 'requireSchema(state, anyJsonSchemaId)',
    replace: 'requireSchema(state, copy.schemaId)',
  },
  {
    name: 'keeps a copy whose secret has another value',
    file: keepCommand,
    find: 'conflicts.length > 0',
    replace: 'conflicts.length > 9',
  },
  {
    name: 'omits teams from the access review',
    file: directAccess,
    find: "yield { userId, role, via: 'team', through };",
    replace: ';',
  },
  {
    name: 'lists an audit token in the access review',
    file: directAccess,
    find: "if (token.scope === 'audit') return null;",
    replace: '',
  },
  {
    name: 'ignores the limits of a token in the access review',
    file: directAccess,
    find: 'isAdmin && !hasRestrictedToken(caller)',
    replace: 'isAdmin',
  },
  {
    name: 'omits the owners of links from the access review',
    file: linkedAccess,
    find: '[...owners, ...consumers]',
    replace: 'consumers',
  },
  {
    name: 'omits unlinked shares from the access review',
    file: linkedAccess,
    find: '[...linkedKeys, ...offeredKeys]',
    replace: 'linkedKeys',
  },
];
