import { formatApp, formatCount } from '@config-guardian/values';
import type { ApiSchemas } from '../../api/api-schemas';
import { shortId } from '../change-requests/change-request';
import { formatTime } from '../../terminal/time-arguments';
import { describeAssessments, formatEvidenceTable } from './evidence';
import { formatCheck, formatSeconds, formatStages } from './stages';

export type Rollout = ApiSchemas['RolloutDto'];
export type RolloutSummary = ApiSchemas['RolloutSummaryDto'];

export const rolloutId = ({ requestId }: RolloutSummary): string => shortId({ id: requestId });

export const hasEnded = ({ state }: RolloutSummary): boolean => state === 'finished' || state === 'halted';

const maxListedNames = 20;

export function listNames(names: readonly string[], total = names.length): string {
  const listed = names.slice(0, maxListedNames);
  return `${listed.join(', ')}${total > listed.length ? ` and ${total - listed.length} more` : ''}`;
}

export function describeStage({ stages }: RolloutSummary, stage: number): string {
  const { percent = 100, seconds = 0 } = stages[stage - 1] ?? {};
  return `Stage ${stage} of ${stages.length}: ${percent}% for ${formatSeconds(seconds)}`;
}

export const describeCurrentStage = (rollout: Rollout): string =>
  `${describeStage(rollout, rollout.stage)}, at least until ${formatTime(rollout.stageEndsAt)}`;

/** A holder is an instance that has the rollout's change. */
export const describeHolderCounts = ({ apps }: Rollout): string =>
  listNames(apps.map((app) => `${formatApp(app)} ${app.holders} of ${app.total}`));

/** A bystander is an instance that cannot take part in the rollout. */
export function describeBystanders({ bystanders, bystanderCount }: Rollout): readonly string[] {
  if (bystanderCount === 0) return [];
  const names = bystanders.map((bystander) => `${formatApp(bystander)}/${bystander.instance}`);
  return [
    `${formatCount(bystanderCount, 'instance')} cannot take part, and will switch when the rollout finishes: ` +
      listNames(names, bystanderCount),
  ];
}

/** `healthy` only means that the process runs and reports. The evidence shows how well it works. */
const stateLabels: Readonly<Record<string, string>> = { healthy: 'running', candidate: 'unconfirmed' };

/** Lists the instances of each app that use or used the change, in groups of the same state. */
const describeHolders = ({ apps }: Rollout): readonly string[] =>
  apps.flatMap(({ holders, instances, ...app }) => {
    const listed = instances.filter(({ state }) => state !== 'value');
    const groups = ['rejected', 'silent', 'candidate', 'healthy', 'former'].flatMap((state) => {
      const names = listed.filter((holder) => holder.state === state).map(({ instance }) => instance);
      if (names.length === 0) return [];
      const label = state === 'former' ? '' : ` (${stateLabels[state] ?? state})`;
      return `${listNames(names)}${label}`;
    });
    if (holders > listed.length) groups.push(`${holders - listed.length} more`);
    return groups.length === 0 ? [] : `  ${formatApp(app)}: ${groups.join('; ')}`;
  });

export const describeHaltTime = ({ haltsAt }: Rollout): readonly string[] =>
  haltsAt ? [`Unless this changes, the rollout halts itself on ${formatTime(haltsAt)}.`] : [];

function describeRecovery(rollout: Rollout, targetFlags: string, isStatusCommand: boolean): readonly string[] {
  const { recovery } = rollout;
  const holders = describeHolders(rollout);
  if (holders.length === 0) return [];
  const hint = `To see whether they have recovered, run: cg rollout status ${rolloutId(rollout)}${targetFlags}`;
  const generalAdvice = 'Restart any that read the value only at startup.';
  const result = recovery?.state === 'watching' && !isStatusCommand ? hint : (recovery?.message ?? generalAdvice);
  return ['These instances had it:', ...holders, result];
}

/** Describes the outcome of a rollout that has ended. */
export function describeEnd(
  rollout: Rollout,
  targetFlags: string,
  { isStatusCommand = false } = {},
): readonly string[] {
  const { state, stage, stages, reason, keys, unstaged, untested, spared } = rollout;
  const id = rolloutId(rollout);
  if (state === 'finished') {
    const warning = untested ? 'Published untested. ' : '';
    if (unstaged)
      return [`${warning}Published ${listNames(keys)} without stages, because no instance could take part.`];
    const caveats = rollout.untried.map(({ message }) => message);
    const result = [
      `${warning}Rollout ${id} finished. Published ${listNames(keys)}.`,
      ...(untested ? [untested] : []),
      ...caveats,
    ].join(' ');
    const finisher = rollout.events.findLast(({ type }) => type === 'finished')?.actorName;
    return [
      ...(reason ? [`Finished early${finisher ? ` by ${finisher}` : ''}: ${reason}`] : []),
      ...describeAssessments(rollout, { onlyCounts: true }),
      result,
    ];
  }
  return [
    `Rollout ${id} halted in stage ${stage} of ${stages.length}: ${reason ?? ''}`,
    `The change was not published.${spared ? ` ${formatCount(spared, 'instance')} never got it.` : ''}`,
    ...describeRecovery(rollout, targetFlags, isStatusCommand),
    ...(rollout.owner === undefined ? [`To see the change request, run: cg requests show ${id}${targetFlags}`] : []),
  ];
}

const describeChecks = (rollout: Rollout): readonly string[] =>
  rollout.checks.flatMap(({ sentQuery, results, ...check }) => {
    const last = results.at(-1);
    const result = last ? `${last.outcome}, ${formatTime(last.at)}: ${last.detail}` : 'none yet';
    return [
      `Check ${formatCheck(check)}`,
      ...(sentQuery === null ? [] : [`  sent as: ${sentQuery}`]),
      ...(hasEnded(rollout) ? [] : [`  last result: ${result}`]),
    ];
  });

export const describeRuleOptions = ({ ignore = [], requireWork }: Rollout): readonly string[] => [
  ...(ignore.length > 0 ? [`Ignored signals: ${ignore.join(', ')}.`] : []),
  ...(requireWork ? ['Each stage requires work with the change.'] : []),
];

export const describeEarlierHalt = ({ earlierReason }: Rollout): readonly string[] =>
  earlierReason === null ? [] : [`An earlier attempt was halted: ${earlierReason}`];

export function describeRollout(rollout: Rollout, projectLabel: string, targetFlags: string): readonly string[] {
  const { title, state, keys, stages, startedAt, startedByName, waitingFor } = rollout;
  const progress = hasEnded(rollout)
    ? describeEnd(rollout, targetFlags, { isStatusCommand: true })
    : [
        describeCurrentStage(rollout),
        ...(waitingFor === null ? [] : [`Waiting: ${waitingFor}`]),
        ...describeHaltTime(rollout),
        ...describeAssessments(rollout),
        `Instances with the change: ${describeHolderCounts(rollout) || 'none'}`,
        ...describeHolders(rollout),
        ...describeBystanders(rollout),
      ];
  return [
    `${title} (${rolloutId(rollout)}): ${state}`,
    `  ${listNames(keys)} in ${projectLabel}, in stages ${formatStages(stages)}`,
    `  started${startedByName ? ` by ${startedByName}` : ''} on ${formatTime(startedAt)}`,
    ...describeRuleOptions(rollout),
    ...describeEarlierHalt(rollout),
    ...progress,
    ...describeChecks(rollout),
    ...formatEvidenceTable(rollout),
  ];
}
