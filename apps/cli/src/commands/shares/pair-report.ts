// The output of `cg share add` and `cg link add`. It names each pair if there are few, and summarizes otherwise.
import { formatCount } from '@config-guardian/values';
import { quoteForShell } from '../../terminal/shell-quoting';
import { hangingIndent } from '../../terminal/terminal-text';
import type { Output } from '../shared/output';
import type { Pair, LinkEnd } from './pairs';
import type { PairState } from './shares';

export interface Outcome extends Pair {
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
export const shareStep = (key: string, ownerLabel: string, consumer: LinkEnd): Step => ({
  project: ownerLabel,
  command: `cg share add ${key} ${consumer.id} -p ${quoteForShell(ownerLabel)} --no-link`,
});

export const linkStep = (key: string, { owner, consumer }: Pair): Step => ({
  project: consumer.label,
  command: `cg link add ${key} ${owner.id} -p ${quoteForShell(consumer.label)}`,
});

const maxListedPairs = 12;
const maxRepeatedProblems = 3;

const listConsumers = (pairs: readonly Pair[]): string => pairs.map(({ consumer }) => consumer.label).join(', ');

export const describeProposal = (key: string, pairs: readonly Pair[]): readonly string[] =>
  hangingIndent([
    `Each consumer's services would get ${key}, with its secrets:`,
    ...Array.from(
      Map.groupBy(pairs, ({ owner }) => owner.label),
      ([owner, group]) => `${owner} → ${listConsumers(group)}`,
    ),
  ]);

export function printOutcomes(out: Output, outcomes: readonly Outcome[]): void {
  if (out.format !== undefined || outcomes.length <= maxListedPairs)
    return out.list(outcomes, {
      KEY: ({ key }) => key,
      OWNER: ({ owner }) => owner.label,
      CONSUMER: ({ consumer }) => consumer.label,
      STATE: ({ state }) => state,
    });
  const groups = Map.groupBy(outcomes, ({ key, owner, state }) => `${key} of ${owner.label} is ${stateLabels[state]}`);
  out.print(Array.from(groups, ([sentence, { length }]) => `${sentence} ${formatCount(length, 'consumer')}.`));
}

const stateLabels: Readonly<Record<PairState, string>> = {
  'not-shared': 'not shared with',
  shared: 'shared with, but not linked in,',
  linked: 'linked in',
};

/** Reports a problem once if many consumers have it. */
export function describeUnfinished(outcomes: readonly Outcome[]): readonly string[] {
  const groups = Map.groupBy(outcomes, ({ owner, consumer, problem = '' }) =>
    [owner.id, ...problem.split(consumer.label)].join(),
  );
  return [...groups.values()].flatMap((group) => {
    const [first, ...others] = group;
    if (!first || group.length <= maxRepeatedProblems) return group.flatMap(describeOutcome);
    return [
      ...describeOutcome(first),
      `  The same applies to ${listConsumers(others)}.`,
      '  An admin who can take this step in all of them can repeat your command instead.',
    ];
  });
}

/** The problem comes from the project of the first step that is left. */
const describeOutcome = ({ consumer, problem, steps = [] }: Outcome): readonly string[] =>
  hangingIndent([
    `${steps[0]?.project ?? consumer.label}: ${problem}`,
    ...steps.map(({ project, command }) => `To continue, an admin of ${project} runs: ${command}`),
  ]);

export function describeUnpaired(
  key: string,
  hiddenOwner: string | undefined,
  consumers: readonly LinkEnd[],
): readonly string[] {
  const [first, ...others] = consumers;
  const describe = (consumer: LinkEnd): readonly string[] => describeMissingSource(key, hiddenOwner, consumer);
  if (!first || consumers.length <= maxRepeatedProblems) return consumers.flatMap(describe);
  return [...describe(first), `  The same applies to ${others.map(({ label }) => label).join(', ')}.`];
}

function describeMissingSource(key: string, hiddenOwner: string | undefined, consumer: LinkEnd): readonly string[] {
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
