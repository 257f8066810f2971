// A link takes two steps: an admin of the owner shares the config, and an admin of the consumer links it. `cg share add`
// and `cg link add` both take every step that the user may, and print the commands for the others.
import { formatCount } from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent, printMessage } from '../../terminal/terminal-text';
import type { Context } from '../shared/command';
import { confirmRisk } from '../shared/risky-changes';
import type { Pair, Pairing, Party } from './pairs';
import { type PairState, fetchState, lacksRole, linkPath, sharePath } from './shares';

export interface Connection {
  readonly key: string;
  readonly pairing: Pairing;
  /** The name of an owner in which the user has no role. Its environments that have not shared the config are unknown. */
  readonly hiddenOwner?: string;
  readonly goal: 'shared' | 'linked';
  /** Sharing again renews a share, which a protected consumer needs after the owner's protection has changed. */
  readonly renewsShares: boolean;
  readonly yes: true | undefined;
}

interface Outcome extends Pair {
  readonly key: string;
  readonly state: PairState;
  /** Why the pair has not reached the goal. */
  readonly problem?: string;
  /** The steps that are left, in order. */
  readonly steps?: readonly Step[];
}

interface Step {
  /** The project whose admin must run the command. */
  readonly project: string;
  readonly command: string;
}

/** Both commands name the other end by its ID, because their user may have no role there. */
const shareStep = (key: string, ownerLabel: string, consumer: Party): Step => ({
  project: ownerLabel,
  command: `cg share add ${key} ${consumer.id} -p ${quoteForShell(ownerLabel)} --no-link`,
});

const linkStep = (key: string, { owner, consumer }: Pair): Step => ({
  project: consumer.label,
  command: `cg link add ${key} ${owner.id} -p ${quoteForShell(consumer.label)}`,
});

export async function connectPairs(context: Context, connection: Connection): Promise<void> {
  const { api, out } = context;
  const { key, pairing, goal } = connection;
  const initial: Outcome[] = [];
  for (const pair of pairing.pairs) initial.push({ key, ...pair, state: await fetchState(api, key, pair) });
  const pending = initial.filter(({ state }) => state !== 'linked' && state !== goal);
  const warnings = pending.flatMap((pair) => warnOfUnprotectedConsumer(key, pair));
  printMessage(warnings);
  if (pairing.isProposed && pending.length > 0 && !connection.yes)
    await requireConfirmation('Continue?', describeProposal(key, pending));
  else if (warnings.length > 0) await confirmRisk('Continue?', connection.yes ? { yes: true } : {});

  const outcomes: Outcome[] = [];
  for (const outcome of initial) outcomes.push(await advance(context, connection, outcome));
  out.list(outcomes, {
    KEY: () => key,
    OWNER: ({ owner }) => owner.label,
    CONSUMER: ({ consumer }) => consumer.label,
    STATE: ({ state }) => state,
  });
  const unfinished = outcomes.filter(({ problem }) => problem !== undefined);
  const remainingCount = unfinished.length + pairing.unpaired.length;
  if (remainingCount === 0) return;
  abortCommand('differs', [
    ...unfinished.flatMap(describeUnfinished),
    ...pairing.unpaired.flatMap((consumer) => describeUnpaired(connection, consumer)),
    `Incomplete: ${key} is not ${goal === 'linked' ? 'linked in' : 'shared with'} ${formatCount(remainingCount, 'consumer')}.`,
  ]);
}

const warnOfUnprotectedConsumer = (key: string, { owner, consumer }: Pair): readonly string[] =>
  owner.isProtected && consumer.isProtected === false
    ? [
        `Warning: ${consumer.label} is not protected, although ${owner.label} is. ` +
          `Its API keys get ${key} with its secrets, and a manage token can create such a key.`,
      ]
    : [];

const describeProposal = (key: string, pairs: readonly Pair[]): readonly string[] =>
  hangingIndent([
    `These environments have equal names. Each consumer's services would get ${key}, with its secrets:`,
    ...pairs.map(({ owner, consumer }) => `${owner.label} → ${consumer.label}`),
  ]);

/** Takes the steps that are left, up to the first one that the server refuses. */
async function advance({ api }: Context, { goal, renewsShares }: Connection, initial: Outcome): Promise<Outcome> {
  if (initial.state === 'linked') return initial;
  const { key, owner, consumer } = initial;
  const linkSteps = goal === 'linked' ? [linkStep(key, initial)] : [];
  if (initial.state === 'not-shared' || renewsShares) {
    const problem = await attempt(owner, () => api.change('PUT', sharePath(key, initial)));
    if (problem !== undefined)
      return { ...initial, problem, steps: [shareStep(key, owner.label, consumer), ...linkSteps] };
  }
  if (goal === 'shared') return { ...initial, state: 'shared' };
  const problem = await attempt(consumer, () =>
    api.change('PUT', linkPath(key, consumer), { sourceProjectId: owner.id }),
  );
  if (problem === undefined) return { ...initial, state: 'linked' };
  return { ...initial, state: 'shared', problem, steps: linkSteps };
}

/** Returns the reason if the server refuses the step, so that the other pairs can go on. */
async function attempt(project: Party, step: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await step();
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError) || error.status === 401) throw error;
    return lacksRole(error) ? `${error.message} You need the admin role in ${project.label}.` : error.message;
  }
}

/** The problem comes from the project of the first step that is left. */
const describeUnfinished = ({ consumer, problem, steps = [] }: Outcome): readonly string[] =>
  hangingIndent([
    `${steps[0]?.project ?? consumer.label}: ${problem}`,
    ...steps.map(({ project, command }) => `To continue, an admin of ${project} runs: ${command}`),
  ]);

function describeUnpaired({ key, hiddenOwner }: Connection, consumer: Party): readonly string[] {
  if (hiddenOwner === undefined)
    return hangingIndent([
      `${consumer.label}: You can see no source in an environment of the same name.`,
      `To choose one, run: cg link add ${key} OWNER/ENVIRONMENT -p ${quoteForShell(consumer.label)}`,
    ]);
  const isExact = hiddenOwner.includes('/') || consumer.environment === null;
  const owner = isExact ? hiddenOwner : `${hiddenOwner}/${consumer.environment}`;
  return hangingIndent([
    `${consumer.label}: ${owner} has not shared ${key} with it.`,
    `To continue, an admin of ${owner} runs: ${shareStep(key, owner, consumer).command}`,
    'Then repeat this command.',
  ]);
}
