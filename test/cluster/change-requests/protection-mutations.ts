import type { BuildMutation } from '../builds/build-mutations';

/** Mutations that bypass project protection, each with the violation that the checker must report. */
export const protectionMutations: readonly (BuildMutation & { readonly expectedFault: string })[] = [
  {
    name: 'approvals-of-older-hashes',
    file: 'apps/server/src/changes/change-requests/rules/write-change-request.rules.js',
    original: "approvals: '',",
    mutated: "approvals: current?.approvals ?? '',",
    expectedFault: 'its final content was not approved',
  },
  {
    name: 'unchecked-deletions',
    file: 'apps/server/src/content/configs/config.rules.js',
    original: '(0, _enforceprotectionrules.enforceProtection)(state,',
    mutated: "if (operation !== 'delete') (0, _enforceprotectionrules.enforceProtection)(state,",
    expectedFault: 'the change was not authorized',
  },
  {
    name: 'approvals-without-a-role',
    file: 'apps/server/src/content/write-gate/change-request.rules.js',
    original: 'return mayReviewAll(',
    mutated: 'return true || mayReviewAll(',
    expectedFault: 'no longer had a role',
  },
];
