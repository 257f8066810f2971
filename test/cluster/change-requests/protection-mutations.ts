import type { BuildMutation } from '../builds/planted';

/** Mutations that bypass project protection, each with the violation that the checker must report. */
export const protectionMutations: readonly (BuildMutation & { readonly found: string })[] = [
  {
    name: 'approvals-of-older-hashes',
    file: 'apps/server/src/change-requests/write-change-request.rules.js',
    right: "approvals: '',",
    mutated: "approvals: current?.approvals ?? '',",
    found: 'its final content was not approved',
  },
  {
    name: 'unchecked-deletions',
    file: 'apps/server/src/configs/config.rules.js',
    right: '(0, _enforceprotectionrules.enforceProtection)(state,',
    mutated: "if (operation !== 'delete') (0, _enforceprotectionrules.enforceProtection)(state,",
    found: 'the change was not authorized',
  },
  {
    name: 'approvals-without-a-role',
    file: 'apps/server/src/change-requests/core/change-request.rules.js',
    right: '!authors.has(actorId) && hasRequiredRoles(',
    mutated: '!authors.has(actorId) || hasRequiredRoles(',
    found: 'no longer had a role',
  },
];
