import type { Mutant } from '../sim/mutants';
import { releaseTestServer, useTestServer as startTestServer } from '../support/postgres/postgres-server';
import { accessMutants } from './access-mutants';
import type * as CompanyRuns from './company-runs';
import { exportMutants } from './export-mutants';
import type * as ExportRuns from './export-runs';
import type * as Runs from './protected-runs';

const protectionRules = 'apps/server/src/content/write-gate/enforce-protection.rules.ts';
const policyRules = 'apps/server/src/content/write-gate/write-policy.rules.ts';
const changeRequestRules = 'apps/server/src/content/write-gate/change-request.rules.ts';
const publicationRules = 'apps/server/src/changes/changesets/publication.rules.ts';
const writeRules = 'apps/server/src/changes/change-requests/rules/write-change-request.rules.ts';

/** Mutants that bypass project protection. The random runs must detect each one. */
export const mutants: readonly Mutant[] = [
  {
    name: 'counts an approval of outdated content',
    file: writeRules,
    find: "if (changeRequest.hash !== hash) reject('request-changed');",
    replace: '',
  },
  {
    name: 'keeps approvals after an edit',
    file: writeRules,
    find: "approvals: '',",
    replace: "approvals: current?.approvals ?? '',",
  },
  {
    name: 'publishes content other than what was approved',
    file: publicationRules,
    find: "reject('request-changed');",
    replace: 'return changeRequest;',
  },
  {
    name: 'skips the approval check for deletions',
    file: 'apps/server/src/content/configs/config.rules.ts',
    find: 'enforceProtection(state,',
    replace: "if (operation !== 'delete') enforceProtection(state,",
  },
  {
    name: 'counts an approver who has lost the role',
    file: changeRequestRules,
    find: 'return mayReviewAll(state, { actorId }, scope ? [requiredRole] : requiredRoles);',
    replace: 'return true;',
  },
  {
    name: 'publishes for an author who has lost the role',
    file: publicationRules,
    find: 'if (!hasRequiredRoles(state, { actorId: createdBy }, requiredRolesOf(state, changeRequest)))',
    replace: 'if (requiredRolesOf(state, changeRequest).length === 0)',
  },
  {
    name: 'lets co-authors approve their own change request',
    file: changeRequestRules,
    find: ', ...splitIds(authors)]);',
    replace: ']);',
  },
  {
    name: 'allows an undo to be undone without approval',
    file: protectionRules,
    find: "if (decision === 'undo') return consumeUndo(state, change);",
    replace: '',
  },
  {
    name: 'allows an undo to restore any value',
    file: policyRules,
    find: 'if (!isExactUndo && undoable.replaced !== hashValue(after)) return false;',
    replace: '',
  },
  {
    name: 'allows an undo after the undo window',
    file: policyRules,
    find: 'isUndoInWindow(state, rules, write, circumstances.atMs)',
    replace: 'isUndoInWindow(state, rules, write, 0)',
  },
  {
    name: 'restores the last good values without approval',
    file: policyRules,
    find: "restoreInWindow: ['approval'],",
    replace: 'restoreInWindow: [],',
  },
  {
    name: 'uses the undo window of earlier protection settings',
    file: policyRules,
    find: 'return Date.parse(undoable.changedAt ?? before.updatedAt) + undoHours * hourMs > atMs;',
    replace: 'return true;',
  },
  {
    name: 'allows emergency changes with an API token',
    file: policyRules,
    find: "if (caller.token) reject('approval-required', 'A token for programs has no emergency.');",
    replace: '',
  },
  {
    name: 'expires a temporary change before it is due',
    file: publicationRules,
    find: ' || changeRequest.until > at)',
    replace: ')',
  },
  {
    name: 'starts a rollout without approval',
    file: 'apps/server/src/safety/rollouts/commands/start-rollout.command.ts',
    find: 'requirePublishable(state, changeset, context);',
    replace: "state.of(changeRequests).get(changeset.changesetId) ?? reject('request-not-found');",
  },
  {
    name: 'finishes a halted rollout',
    file: 'apps/server/src/content/write-gate/rollout.rules.ts',
    find: 'return rollout && isActive(rollout) ? rollout : undefined;',
    replace: 'return rollout;',
  },
  {
    name: 'allows an update without the required rollout',
    file: policyRules,
    find: 'return stagesRequiredError(safeguards);',
    replace: 'return authorization ? undefined : rules && approvalRequiredError(rules);',
  },
];

type Load = (program: string, mutant: Mutant | null) => typeof Runs & typeof CompanyRuns & typeof ExportRuns;

/** `only` selects the mutants whose name contains it. */
export async function run(load: Load, only = ''): Promise<void> {
  const program = require.resolve('./protected-runs');
  const print = (line: object): boolean => process.stdout.write(`${JSON.stringify(line)}\n`);
  if (only === '') print({ name: null, ...(await load(program, null).protectedRuns(50)) });
  for (const mutant of mutants.filter(({ name }) => name.includes(only)))
    print({ name: mutant.name, ...(await load(program, mutant).protectedRuns(1_000)) });

  const companyProgram = require.resolve('./company-runs');
  if (only === '') print({ name: null, ...(await load(companyProgram, null).companyRuns(50)) });
  for (const mutant of accessMutants.filter(({ name }) => name.includes(only)))
    print({ name: mutant.name, ...(await load(companyProgram, mutant).companyRuns(1_000)) });

  const exportProgram = require.resolve('./export-runs');
  await startTestServer();
  try {
    if (only === '') print({ name: null, ...(await load(exportProgram, null).exportRuns(50)) });
    for (const mutant of exportMutants.filter(({ name }) => name.includes(only)))
      print({ name: mutant.name, ...(await load(exportProgram, mutant).exportRuns(100)) });
  } finally {
    await releaseTestServer();
  }
}
