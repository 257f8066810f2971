import type { Mutant } from '../sim/mutants';
import type { SetupName } from './world';

/** The days in which an invariant must fail. The search starts at a seed that has caught the mutant before. */
interface Days {
  readonly setup: SetupName;
  readonly firstSeed: number;
}

/** The product without one of its rules. */
export type DayMutant = Mutant & Days;

const without = (name: string, days: Days, file: string, find: string, replace: string): DayMutant => ({
  name,
  ...days,
  file: `apps/server/src/${file}.ts`,
  find,
  replace,
});

export const dayMutants: readonly DayMutant[] = [
  without(
    'the join of an agent and its service',
    { setup: 'agent-pool', firstSeed: 1 },
    'safety/judging/agents.rules',
    'agents ? joinService(process, agents) : process',
    'process',
  ),
  without(
    'the values that a process runs',
    { setup: 'agent-metrics', firstSeed: 2 },
    'safety/change-health/rule/running-values.rules',
    'hasReadSince(values, key, change) && (!isFromAgent(values, key) || change.index <= values.agentIndex)',
    'true',
  ),
  without(
    'older values as controls',
    { setup: 'agent-metrics', firstSeed: 2 },
    'safety/change-health/rule/samples.rules',
    'isPending: !isScoredOnItsOwn(item)',
    'isPending: false',
  ),
  without(
    'the last good values',
    { setup: 'live-sdk', firstSeed: 1 },
    'safety/change-health/rule/last-good.rules',
    'if (hasDoneGoodWork(',
    'if (false && hasDoneGoodWork(',
  ),
  without(
    'the difference as the suspects',
    { setup: 'live-sdk', firstSeed: 1 },
    'safety/change-health/rule/suspects.rules',
    'const suspects = findSuspects(symptom, app);',
    'const suspects = selectEarlier(listArrivals(context), symptom, app);',
  ),
  without(
    'Restore without required stages',
    { setup: 'live-sdk', firstSeed: 312 },
    'content/write-gate/write-policy.rules',
    'lastGoodUntil !== undefined && Date.parse(lastGoodUntil)',
    'false && Date.parse(lastGoodUntil)',
  ),
  without(
    'the gate for turns',
    { setup: 'agent-metrics', firstSeed: 2 },
    'safety/turns/rule/gate.rules',
    "if (mayBeFix(ask) && isUrgent) return 'allowed';",
    "return 'allowed';",
  ),
  without(
    'recent good work for green',
    { setup: 'live-sdk', firstSeed: 1 },
    'safety/change-health/rule/window.rules',
    'now - workedAt <= recentWorkMs && suspectedSince === undefined',
    'true',
  ),
  without(
    'the wait of a stage during an outage',
    { setup: 'live-sdk', firstSeed: 30 },
    'safety/rollouts/rule/obstacles.rules',
    'findOutage(app, scorecards) ?? []',
    '[]',
  ),
  without(
    'the halt of a new outage without controls',
    { setup: 'live-sdk', firstSeed: 4 },
    'safety/judging/failures.rules',
    ' || isNewOutage(view, scorecard)',
    '',
  ),
  without(
    'ordered ends',
    { setup: 'agent-pool', firstSeed: 1 },
    'safety/judging/agents.rules',
    '  });\n}',
    '  }).map((process) => ({ ...process, wasStopped: undefined }));\n}',
  ),
  without(
    'unready instances in the limit',
    { setup: 'agent', firstSeed: 7 },
    'safety/turns/rule/availability.rules',
    'return [...holders, ...failed, ...unready];',
    'return [...holders, ...failed];',
  ),
  without(
    'failed starts in the limit',
    { setup: 'starter', firstSeed: 2 },
    'safety/turns/rule/availability.rules',
    'return [...holders, ...failed, ...unready];',
    'return [...holders, ...unready];',
  ),
  without(
    'stops that outlast an edit',
    { setup: 'agent', firstSeed: 16 },
    'safety/turns/rule/turn.rules',
    'const round = withoutReplacedOutage(',
    `const kept = app.turns.filter(({ stop, changes }) => !stop || changes.every((change) => current.isCurrent(change)));
     if (kept.length < app.turns.length) return { ...app, turns: kept };
     const round = withoutReplacedOutage(`,
  ),
  without(
    'a ready instance beside the spare turn',
    { setup: 'agent-metrics', firstSeed: 1 },
    'safety/turns/rule/grant.rules',
    'return connected.some(({ instance }) => instance !== ask.instance && instance !== failed.instance);',
    'return true;',
  ),
];
