import type { Plant } from '../builds/planted';

/** Mutations that bypass project protection, each with the violation that the checker must report. */
export const plantedWays: readonly (Plant & { readonly found: string })[] = [
  {
    name: 'approvals-of-older-hashes',
    file: 'apps/server/src/requests/request.rules.js',
    right: "approvals: '',",
    wrong: "approvals: held?.approvals ?? '',",
    found: 'its final content was not approved',
  },
  {
    name: 'unchecked-deletions',
    file: 'apps/server/src/configs/config.rules.js',
    right: '(0, _agreedchangesrules.requireAgreed)(state,',
    wrong: "if (operation !== 'delete') (0, _agreedchangesrules.requireAgreed)(state,",
    found: 'the change was not authorized',
  },
  {
    name: 'approvals-without-a-role',
    file: 'apps/server/src/approvals/change-request.rules.js',
    right: '!authors.has(actorId) && mayMake(',
    wrong: '!authors.has(actorId) || mayMake(',
    found: 'no longer had a role',
  },
];
