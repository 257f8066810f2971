import type { Mutant } from '../sim/mutants';
import type * as Runs from './protected-runs';

const approvals = 'apps/server/src/approvals/agreed-changes.rules.ts';
const people = 'apps/server/src/approvals/change-request.rules.ts';
const publication = 'apps/server/src/changesets/publication.rules.ts';
const requests = 'apps/server/src/requests/request.rules.ts';

/** Mutants that bypass project protection. The random runs must detect each one. */
const planted: readonly Mutant[] = [
  {
    name: 'counts an approval of outdated content',
    file: requests,
    find: "if (request.hash !== hash) reject('request-changed');",
    replace: '',
  },
  {
    name: 'keeps approvals after an edit',
    file: requests,
    find: "approvals: '', authors",
    replace: "approvals: held?.approvals ?? '', authors",
  },
  {
    name: 'publishes content other than what was approved',
    file: publication,
    find: "!== held.hash) reject('request-changed');",
    replace: '.length !== held.hash.length) return held;',
  },
  {
    name: 'skips the approval check for deletions',
    file: 'apps/server/src/configs/config.rules.ts',
    find: 'requireAgreed(state,',
    replace: "if (operation !== 'delete') requireAgreed(state,",
  },
  {
    name: 'counts an approver who has lost the role',
    file: people,
    find: '!authors.has(actorId) && mayMake(state, { actorId }, places)',
    replace: '!authors.has(actorId)',
  },
  {
    name: 'publishes for an author who has lost the role',
    file: publication,
    find: 'if (!mayMake(state, { actorId: createdBy }, placesOf(state, request)))',
    replace: 'if (placesOf(state, request).length === 0)',
  },
  {
    name: 'lets co-authors approve their own change request',
    file: people,
    find: ', ...idsIn(authors)]);',
    replace: ']);',
  },
  {
    name: 'allows an undo to be undone without approval',
    file: approvals,
    find: 'if (isUndo(state, protection, change, context)) return;',
    replace: 'if (isUndo(state, protection, change, context)) return keepUndoable(state, protection, change, context);',
  },
  {
    name: 'allows an undo to restore any value',
    file: approvals,
    find: ' || last.replaced !== hashOf(change.after)',
    replace: '',
  },
  {
    name: 'allows an undo after the undo window',
    file: approvals,
    find: ' || !isInTime(last, protection, change.before, context)',
    replace: '',
  },
  {
    name: 'uses the undo window of earlier protection settings',
    file: approvals,
    find: 'return held ? Date.parse(held.updatedAt) + undoHours * hourMs > atMs : modIndex < last.modIndex;',
    replace: 'return true;',
  },
  {
    name: 'allows emergency changes with an API token',
    file: approvals,
    find: "if (context.token) reject('approval-required', 'A token for programs has no emergency.');",
    replace: '',
  },
  {
    name: 'expires a temporary change before it is due',
    file: publication,
    find: ' || request.until > at)',
    replace: ')',
  },
];

type Load = (program: string, bug: Mutant | null) => typeof Runs;

/** `only` selects the mutants whose name contains it. */
export async function run(load: Load, only = ''): Promise<void> {
  const program = require.resolve('./protected-runs');
  const tell = (line: object): boolean => process.stdout.write(`${JSON.stringify(line)}\n`);
  if (only === '') tell({ name: null, ...(await load(program, null).protectedRuns(50)) });
  for (const bug of planted.filter(({ name }) => name.includes(only)))
    tell({ name: bug.name, ...(await load(program, bug).protectedRuns(1_000)) });
}
