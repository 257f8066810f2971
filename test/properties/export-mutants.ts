import type { Mutant } from '../sim/mutants';

const search = 'apps/server/src/storage/audit/production-search.ts';
const history = 'apps/server/src/storage/audit/project-history.ts';

/** Mutants that omit records from the audit export of production. The export's random runs must detect each one. */
export const exportMutants: readonly Mutant[] = [
  {
    name: 'exports no team roles of base projects',
    file: search,
    find: "IN ('role', 'team', 'group', 'api-key')",
    replace: "IN ('role', 'group', 'api-key')",
  },
  {
    name: 'exports no API keys of linked projects',
    file: search,
    find: "IN ('role', 'team', 'group', 'api-key')",
    replace: "IN ('role', 'team', 'group')",
  },
  {
    name: 'exports no creations and deletions of productions',
    file: search,
    find: '  isAboutRelatedProject,\n',
    replace: '',
  },
  {
    name: 'exports no changes of team membership',
    file: search,
    find: "NOT IN ('session', 'login-grant')",
    replace: "NOT IN ('session', 'login-grant', 'team')",
  },
  {
    name: 'exports no API tokens',
    file: search,
    find: "IN ('user', 'team', 'token')",
    replace: "IN ('user', 'team')",
  },
  {
    name: 'exports no SSO sign-ins',
    file: search,
    find: "NOT IN ('session', 'login-grant')",
    replace: "NOT IN ('session', 'login-grant') AND command <> 'account.sign-in@1'",
  },
  {
    name: 'exports nothing of the base of a linked project',
    file: search,
    find: '[...reachable].flatMap(',
    replace: '[...productions].flatMap(',
  },
  {
    name: 'exports no links that consumers make',
    file: search,
    find: 'UNION ALL SELECT project_id FROM share_records WHERE index = records.index',
    replace: '',
  },
  {
    name: "exports no changes of a production's copies",
    file: search,
    find: 'AND source_project_id IS NOT NULL',
    replace: 'AND false',
  },
  {
    name: 'exports nothing of a renamed production',
    file: history,
    find: 'nameBeforeRenameIn(summary) ?? deletedEnvironmentNameIn(summary)',
    replace: 'deletedEnvironmentNameIn(summary)',
  },
  {
    name: 'exports nothing of a production that was restored under another name',
    file: history,
    find: 'nameBeforeRenameIn(summary) ?? deletedEnvironmentNameIn(summary)',
    replace: 'nameBeforeRenameIn(summary)',
  },
  {
    name: 'exports nothing of a production that an old release renamed',
    file: history,
    find: 'return mentionsNameChange(summary);',
    replace: 'return false;',
  },
  {
    name: 'exports nothing of a purged production',
    file: history,
    find: 'return purgedProjectNameIn(summary) ?? id;',
    replace: 'return undefined;',
  },
];
