import 'reflect-metadata';
import { environmentsOf } from '../../apps/server/src/access/projects/environment.rules';
import { tokens } from '../../apps/server/src/access/tokens/tokens.table';
import { users } from '../../apps/server/src/access/users/users.table';
import { openChangeRequest } from '../../apps/server/src/changes/change-requests/commands/open-change-request.command';
import { applyChangeset } from '../../apps/server/src/changes/changesets/commands/apply-changeset.command';
import { createProjectLike } from '../../apps/server/src/changes/environments/commands/create-project-like.command';
import { createConfig } from '../../apps/server/src/content/configs/commands/create-config.command';
import { StateMachine } from '../../apps/server/src/storage/consensus/state-machine';
import { createRegistry } from '../support/node/every-feature';
import { ProposingNode } from '../support/storage/proposing-node';
import { checkAccess, type Use } from './access-checker';
import { frequentChangeRequestGenerators, randomChange, randomChangeRequest } from './change-request-generators';
import { generators } from './command-generators';
import { setUpCompany } from './company';
import { GeneratorContext } from './generator-context';
import { Pick } from './pick';
import { generatorFor, type ProposalGenerator } from './proposal-generator';
import { ProtectionChecker } from './protection-checker';
import { emptyTally, RandomRun } from './random-run';
import { aReviewOf, checkReview, liveProjectIds } from './review-checker';
import { type Rows, storeChanges } from './row-access';
import { keep } from './share-generators';

/** Most generators prefer system administrators. This one sends the command as any user, or with any token. */
const byAnyone =
  (generate: ProposalGenerator): ProposalGenerator =>
  (context) => {
    const proposal = generate(context);
    const callers = [
      ...Array.from(context.state.of(users).all(), ({ id }) => ({ actor: id })),
      ...Array.from(context.state.of(tokens).all(), ({ id, userId }) => ({ actor: userId, tokenId: id })),
    ];
    return proposal.isSystem ? proposal : { ...proposal, ...context.pick.of(callers) };
  };

const aCreation = (context: GeneratorContext) =>
  randomChange(context, { projectId: context.pick.of(['shop', 'production']), key: context.newId('config') });

const creationGenerators: readonly ProposalGenerator[] = [
  generatorFor(createConfig, (context) => aCreation(context) as never),
  generatorFor(applyChangeset, (context) => ({
    changesetId: context.newId('changeset'),
    title: 'New config',
    note: null,
    reverts: null,
    items: [aCreation(context)],
  })),
  generatorFor(openChangeRequest, (context) =>
    randomChangeRequest(context, context.newId('request'), { items: [aCreation(context)] }),
  ),
];

const anIdentity = (context: GeneratorContext) => ({
  id: context.newId('project'),
  apiKeyHash: context.newId('key'),
  apiKeyHint: 'hint',
});

/** `shop` may be copied by its admins, and `dans` may not. */
const aCopy = generatorFor(createProjectLike, (context) => {
  const projectId = context.pick.of(['shop', 'shop', 'dans']);
  const environments = Array.from(environmentsOf(context.state, projectId), ({ projectId: sourceId }) => ({
    sourceId,
    ...anIdentity(context),
  }));
  return { projectId, name: context.newId('name'), description: null, copy: anIdentity(context), environments };
});

const emptyContext = new GeneratorContext(new Pick(1), new StateMachine(createRegistry()).state, 0, new Map(), 0);
const accessCommands = /^(role|group-role|team|team-role|api-key|delegation|protection)\.|\.create-like$/;
export const accessGenerators = generators.filter((generate) =>
  accessCommands.test(generate(emptyContext).command.type),
);

export const repeat = (count: number, list: readonly ProposalGenerator[]): readonly ProposalGenerator[] =>
  Array.from({ length: count }, () => list).flat();

/** All commands, weighted towards those that change access, create a config or publish a change request. */
const choices = [
  ...[
    ...generators,
    ...repeat(10, accessGenerators),
    ...repeat(20, creationGenerators),
    ...repeat(15, [aCopy]),
    ...repeat(6, [keep]),
  ].map(byAnyone),
  ...repeat(8, frequentChangeRequestGenerators),
];
const burstCount = 150;

export async function playRandomly(
  node: ProposingNode,
  weightedChoices: readonly ProposalGenerator[],
  seed: number,
): Promise<void> {
  const pick = new Pick(seed);
  const list = Array.from({ length: burstCount }, () => ({ seed: pick.below(2 ** 31), size: 1 + pick.below(4) }));
  await new RandomRun(node, emptyTally(), weightedChoices).play(list);
}

/** Compares the access review of every project with the rows that the run has left. */
async function findReviewFaults({ machine: { state }, applied, log }: ProposingNode): Promise<readonly string[]> {
  const rows: Rows = new Map();
  for (const { changes } of applied) storeChanges(rows, changes);
  const projectIds = liveProjectIds(rows);
  const nowMs = log.at(-1)?.at ?? 0;
  const review = aReviewOf(state, projectIds, nowMs);
  const faults: string[] = [];
  for (const projectId of projectIds) faults.push(...checkReview(rows, await review.of(projectId), nowMs));
  return faults;
}

export interface CompanyResult {
  readonly uses: Readonly<Partial<Record<Use, number>>>;
  /** The first command that exceeded its caller's rights, or the first error in the access review. The runs stop there. */
  readonly fault: string | undefined;
  readonly runs: number;
}

/** Runs random commands of every user and token against a company. Each run has its own seed. */
export async function companyRuns(maxRuns: number, firstSeed = 1): Promise<CompanyResult> {
  const uses: Partial<Record<Use, number>> = {};
  const count = (use: Use): void => void (uses[use] = (uses[use] ?? 0) + 1);
  for (let runs = 1; runs <= maxRuns; runs++) {
    const node = new ProposingNode();
    await setUpCompany(node);
    await playRandomly(node, choices, firstSeed + runs);
    const [fault] = [
      ...checkAccess(node.log, node.applied, count),
      ...new ProtectionChecker().follow(node.log, node.applied),
      ...(await findReviewFaults(node)),
    ];
    if (fault !== undefined) return { uses, fault, runs };
  }
  return { uses, fault: undefined, runs: maxRuns };
}
