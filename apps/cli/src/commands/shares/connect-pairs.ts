// A link takes two steps: an admin of the owner shares the config, and an admin of the consumer links it. `cg share add`
// and `cg link add` both take every step that the user may, and print the commands for the others.
import { formatCount } from '@config-guardian/values';
import { ApiError } from '../../api/api-error';
import { abortCommand } from '../../terminal/command-error';
import { requireConfirmation } from '../../terminal/prompt';
import type { Context } from '../shared/command';
import { type Finding, createRisk } from '../shared/risky-changes';
import {
  type Outcome,
  describeProposal,
  describeUnfinished,
  describeUnpaired,
  linkStep,
  printOutcomes,
  shareStep,
} from './pair-report';
import type { Pair, Pairing, LinkEnd } from './pairs';
import { createStatusLookup, lacksConfig, lacksRole, linkPath, sharePath } from './shares';

export interface Connection {
  readonly key: string;
  readonly pairing: Pairing;
  /** The name of an owner in which the user has no role. Its environments that have not shared the config are unknown. */
  readonly hiddenOwner?: string;
  readonly goal: 'shared' | 'linked';
  /** Renewing makes the user the one who shared the config, so that they can no longer link it in a protected project. */
  readonly renewsShares: 'always' | 'if-needed' | 'never';
  readonly yes: true | undefined;
}

export async function connectPairs(context: Context, connection: Connection): Promise<void> {
  const { api, out } = context;
  const { key, pairing, goal, renewsShares, hiddenOwner } = connection;
  const statusOf = createStatusLookup(api, key);
  const initial: Outcome[] = [];
  const renewedIds = new Set<string>();
  for (const pair of await withoutMissingSources(context, connection)) {
    const { state, needsRenewal } = await statusOf(pair);
    initial.push({ key, ...pair, state });
    if (renewsShares === 'always' || (renewsShares === 'if-needed' && needsRenewal)) renewedIds.add(pair.consumer.id);
  }
  const pending = initial.filter(({ state }) => state !== 'linked' && state !== goal);
  await context.risks.review(pending.flatMap((pair) => findUnprotectedConsumer(key, pair)));
  if (pairing.isProposed && pending.length > 0 && !connection.yes)
    await requireConfirmation('Continue?', describeProposal(key, pending));

  const outcomes: Outcome[] = [];
  for (const outcome of initial)
    outcomes.push(await advance(context, outcome, { goal, renews: renewedIds.has(outcome.consumer.id) }));
  printOutcomes(out, outcomes);
  const unfinished = outcomes.filter(({ problem }) => problem !== undefined);
  const remainingCount = unfinished.length + pairing.unpaired.length;
  if (remainingCount === 0) return;
  abortCommand('differs', [
    ...describeUnfinished(unfinished),
    ...describeUnpaired(key, hiddenOwner, pairing.unpaired),
    `Incomplete: ${key} is not ${goal === 'linked' ? 'linked in' : 'shared with'} ${formatCount(remainingCount, 'consumer')}.`,
  ]);
}

function findUnprotectedConsumer(key: string, { owner, consumer }: Pair): readonly Finding[] {
  if (!owner.isProtected || consumer.isProtected !== false) return [];
  const message =
    `${consumer.label} is not protected, although ${owner.label} is. ` +
    `Its API keys get ${key} with its secrets, and a manage token can create such a key.`;
  return [createRisk('consumer-unprotected', message)];
}

/** Skips the owner's environments that lack the config, unless all do. The server then reports it. */
async function withoutMissingSources({ api, out }: Context, { key, pairing }: Connection): Promise<readonly Pair[]> {
  const { pairs, isProposed } = pairing;
  if (!isProposed) return pairs;
  const owners = new Map(pairs.map(({ owner }) => [owner.id, owner]));
  const skipped: LinkEnd[] = [];
  for (const owner of owners.values()) if (await lacksConfig(api, key, owner)) skipped.push(owner);
  if (skipped.length === owners.size) return pairs;
  for (const { label } of skipped) out.message(`Skipped ${label}, which has no config ${key}.`);
  return pairs.filter(({ owner }) => !skipped.some(({ id }) => id === owner.id));
}

/** Takes the steps that are left, up to the first one that the server refuses. */
async function advance(
  { api }: Context,
  initial: Outcome,
  { goal, renews }: Pick<Connection, 'goal'> & { readonly renews: boolean },
): Promise<Outcome> {
  if (initial.state === 'linked') return initial;
  const { key, owner, consumer } = initial;
  const linkSteps = goal === 'linked' ? [linkStep(key, initial)] : [];
  if (initial.state === 'not-shared' || renews) {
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
async function attempt(project: LinkEnd, step: () => Promise<unknown>): Promise<string | undefined> {
  try {
    await step();
    return undefined;
  } catch (error) {
    if (!(error instanceof ApiError) || error.status === 401) throw error;
    return lacksRole(error) ? `${error.message} You need the admin role in ${project.label}.` : error.message;
  }
}
