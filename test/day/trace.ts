import { groupBy } from '../../apps/server/src/common/group-by';
import { formatSeconds, formatTime, type History, type Step } from './history';
import type { Finding } from './oracle/finding';
import type { Action, InstanceEvent, Observation, Statements } from './world';

interface Line {
  readonly at: number;
  readonly source: 'action' | 'truth' | 'product' | 'oracle';
  readonly text: string;
}

/** Returns a day as a timeline: the actions, each change of the truth or of a statement, and the violations. */
export function traceDay({ plan, steps, observations }: History, findings: readonly Finding[]): string {
  const lines: readonly Line[] = [
    ...steps.map((step): Line => ({ at: step.at, source: 'action', text: describeStep(step) })),
    ...traceTruth(observations),
    ...traceProduct(observations),
    ...findings.flatMap(({ at, check, violation }): Line | [] =>
      violation === undefined ? [] : { at, source: 'oracle', text: `VIOLATED ${check}: ${violation}` },
    ),
  ];
  const formatted = lines
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, source, text }) => `${formatTime(at).padStart(6)} ${source.padEnd(7)} ${text}`);
  return [JSON.stringify(plan), ...formatted].join('\n');
}

function describeStep({ action, outcome: { refusal, rollout, index } }: Step): string {
  if (refusal !== undefined) return `${describeAction(action)}: refused: ${refusal}`;
  if (rollout !== undefined) return `${describeAction(action)}: rollout ${rollout}`;
  return describeAction(action) + (index === undefined ? '' : `: #${index}`);
}

function describeAction(action: Action): string {
  switch (action.kind) {
    case 'publish': {
      const removal = action.removes ? ` without ${action.removes.join()}` : '';
      const stages = action.stages?.map(({ percent, seconds }) => ` ${percent}%/${seconds}s`).join('') ?? '';
      return `publish ${action.edit} (${action.effect}) to ${action.key}${removal}${stages}`;
    }
    case 'undo':
      return `undo #${action.index}`;
    case 'scale-out':
      return `scale-out by ${action.count}`;
    case 'scale-in':
      return `scale-in ${action.instances.join(', ')}`;
    case 'restart':
      return `restart ${action.instances.join(', ')}${action.isAdvised ? ', as advised' : ''}`;
    case 'sicken':
      return `sicken ${action.instance} (${action.failedProbe ?? 'requests'}) for ${formatSeconds(action.durationMs)}`;
    case 'incident':
      return `incident for ${formatSeconds(action.durationMs)}`;
    case 'restore':
    case 'deploy':
    case 'stop-app':
    case 'start-app':
    case 'change-leader':
      return action.kind;
  }
}

function describeEvent(event: InstanceEvent): string {
  if (event.kind === 'ready' || event.kind === 'stopped') return `${event.instance} is ${event.kind}`;
  if (event.kind === 'ended') return `${event.instance} ended (${event.cause})`;
  return `${event.instance} ${event.kind} [${event.edits.join()}]`;
}

function traceTruth(observations: readonly Observation[]): readonly Line[] {
  const truths = observations.map(({ truth }) => truth);
  const requests = groupBy(
    truths.flatMap((truth) => truth.requests),
    ({ instance }) => instance,
  );
  const turningPoints = [...requests.values()].flatMap((own) =>
    own.filter(({ failure }, position) => failure !== own[position - 1]?.failure),
  );
  return [
    ...truths
      .flatMap(({ publications }) => publications)
      .map(({ at, index, edits }) => ({ at, text: `#${index} published [${edits.join()}]` })),
    ...truths
      .flatMap(({ instanceEvents }) => instanceEvents)
      .map((event) => ({ at: event.at, text: describeEvent(event) })),
    ...turningPoints.map(({ at, instance, failure }) => ({
      at,
      text: `${instance} ${failure ? `fails (${failure})` : 'works'}`,
    })),
  ].map((line) => ({ ...line, source: 'truth' }));
}

function traceProduct(observations: readonly Observation[]): readonly Line[] {
  const lines: Line[] = [];
  const lastSummaries = new Map<string, string>();
  for (const { at, statements, announcements } of observations) {
    for (const event of announcements) lines.push({ at: event.at, source: 'product', text: `announced ${event.type}` });
    for (const [subject, summary, detail] of statements ? listStatements(statements) : []) {
      if (lastSummaries.get(subject) === summary) continue;
      lastSummaries.set(subject, summary);
      lines.push({ at, source: 'product', text: `${subject}: ${summary}${detail ? `. ${detail}` : ''}` });
    }
  }
  return lines;
}

/** A statement is printed when its summary changes. The detail has counts, which change all the time. */
function listStatements({
  home,
  instanceCount,
  changes,
  restarts,
  rollouts,
}: Statements): readonly (readonly [subject: string, summary: string, detail?: string | null])[] {
  const join = (...parts: (string | false | undefined)[]): string => parts.filter(Boolean).join(', ');
  return [
    ['Home', `${home.state}, ${instanceCount} instances`],
    ['restarts', restarts ? `${restarts.text} [${restarts.changes.join()}]` : 'none'],
    ...changes.map(({ index, state, reason, suspects, lessLikely = [], message }) => {
      const summary = join(
        state,
        reason,
        suspects.length > 0 && `suspects ${suspects.join()}`,
        lessLikely.length > 0 && `less likely ${lessLikely.join()}`,
      );
      return [`#${index}`, summary, message] as const;
    }),
    ...rollouts.map(({ id, state, stage, reason, waitingFor, recovery, untested }) => {
      const summary = join(
        state,
        `stage ${stage}`,
        waitingFor?.replace(/\b\d+\b/g, 'N'),
        recovery ? `recovery ${recovery.state}` : undefined,
      );
      return [`rollout ${id}`, summary, reason ?? untested ?? null] as const;
    }),
  ];
}
