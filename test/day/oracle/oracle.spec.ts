import type { History, Step } from '../history';
import type {
  ChangeStatement,
  Effect,
  FailureCause,
  InstanceEvent,
  Observation,
  Plan,
  Publication,
  RestartsStatement,
  RolloutStatement,
  ServedRequest,
  SetupName,
  Statements,
} from '../world';
import type { Check } from './finding';
import { judgeDay } from './oracle';

/** A day of five minutes, with two instances by default. All times are in seconds. */
interface Script {
  readonly setup?: SetupName;
  readonly names?: readonly string[];
  readonly maxUnavailable?: Plan['maxUnavailable'];
  readonly steps?: readonly Step[];
  readonly publications?: readonly Publication[];
  readonly events?: readonly InstanceEvent[];
  readonly announcements?: Readonly<Record<string, number>>;
  readonly incident?: readonly [from: number, to: number];
  /** Whether the balancer keeps sending requests to an instance that has ended. */
  readonly skipsDrain?: boolean;
  readonly says?: (second: number) => Partial<Statements>;
}

const instances = ['web-1', 'web-2'];
const inMs = <Item extends { at: number }>(item: Item): Item => ({ ...item, at: item.at * 1_000 });
const start = (at: number, instance: string, edits: string[]): InstanceEvent[] => [
  { at, instance, kind: 'started', edits },
  { at, instance, kind: 'ready' },
];

function serve(at: number, instance: string, events: readonly InstanceEvent[], script: Script): ServedRequest[] {
  const { incident, skipsDrain } = script;
  const own = events.filter((event) => event.instance === instance && event.at <= at);
  const isDown = own.at(-1)?.kind !== 'ready' && own.at(-1)?.kind !== 'applied';
  if (isDown) return skipsDrain ? [{ at, instance, edits: [], failure: 'down' }] : [];
  const edits = own.flatMap((event) => ('edits' in event ? [event.edits] : [])).at(-1)!;
  const isInIncident = incident && incident[0] <= at && at < incident[1];
  const failure: FailureCause | undefined = edits.includes('bad') ? 'value' : isInIncident ? 'incident' : undefined;
  return [{ at, instance, edits, ...(failure && { failure }) }];
}

function toHistory(script: Script): History {
  const {
    setup = 'live-sdk',
    names = instances,
    maxUnavailable = '1',
    steps = [],
    publications = [],
    announcements = {},
    says,
  } = script;
  const events = [...names.flatMap((instance) => start(0, instance, [])), ...(script.events ?? [])];
  const observe = (second: number): Observation => ({
    at: second * 1_000,
    truth: {
      requests: names.flatMap((instance) => serve(second, instance, events, script)).map(inMs),
      instanceEvents: events.filter(({ at }) => at === second).map(inMs),
      publications: publications.filter(({ at }) => at === second).map(inMs),
    },
    announcements: Object.entries(announcements).flatMap(([type, at]) => (at === second ? inMs({ at, type }) : [])),
    statements: { home: home('connected'), instanceCount: 2, changes: [], rollouts: [], ...says?.(second) },
  });
  return {
    plan: {
      seed: 1,
      setup,
      instanceCount: 2,
      startMs: 1_000,
      warmUpMs: 0,
      coldMs: 0,
      requiresStages: false,
      maxUnavailable,
      hasBackOff: false,
      hasProbeFaults: true,
    },
    steps: steps.map(inMs),
    observations: Array.from({ length: 301 }, (_, second) => observe(second)),
  };
}

const home = (state: Statements['home']['state']): Statements['home'] => ({ state, text: state });
const health = (index: number, state: ChangeStatement['state'], suspects: number[] = []): ChangeStatement => ({
  index,
  state,
  suspects,
  until: 600_000,
  message: '',
});
const publish = (at: number, edit: string, effect: Effect, outcome: Step['outcome']): Step => ({
  at,
  action: { kind: 'publish', key: 'checkout', edit, effect },
  outcome,
});
const apply = (at: number, edits: string[], names = instances): InstanceEvent[] =>
  names.map((instance) => ({ at, instance, kind: 'applied', edits }));
const turn = (at: number, instance: string, edits: string[]): InstanceEvent[] => [
  { at, instance, kind: 'ended', cause: 'turn' },
  ...start(at + 1, instance, edits),
];

/** A harmless change at 10 s, a bad one at 100 s, and a Restore at 160 s. The defaults are those of a correct product. */
function outage({ alarmAt = 120, suspects = [2], restored = ['good'], recoveredAt = 180, green = [40, 105] }): Script {
  const isGreen = (second: number): boolean => (green[0]! <= second && second < green[1]!) || second >= recoveredAt;
  return {
    steps: [
      publish(10, 'good', 'harmless', { index: 1 }),
      publish(100, 'bad', 'fails-requests', { index: 2 }),
      { at: 160, action: { kind: 'restore' }, outcome: { index: 3 } },
    ],
    publications: [
      { at: 10, index: 1, edits: ['good'] },
      { at: 100, index: 2, edits: ['good', 'bad'] },
      { at: 160, index: 3, edits: restored },
    ],
    events: [...apply(10, ['good']), ...apply(100, ['good', 'bad']), ...apply(160, restored)],
    announcements: { 'health.worsened': alarmAt, 'health.recovered': recoveredAt },
    says: (second) =>
      alarmAt <= second && second < recoveredAt
        ? { home: home('failing'), changes: suspects.map((index) => health(index, 'worse', suspects)) }
        : { home: home(isGreen(second) ? 'working' : 'connected'), changes: [health(1, 'watching')] },
  };
}

/** One instance holds a bad candidate from 10 s until `endsAt`. */
function rollout({ endsAt = 30, isHalted = true, recoveredAt = 50, dropDelay = 0 }): Script {
  const statementAt = (second: number): RolloutStatement => {
    const running = { id: 'r', stage: 1, reason: null, waitingFor: null, recovery: null };
    if (second < endsAt) return { ...running, state: 'running' };
    if (!isHalted) return { ...running, state: 'finished', exitCode: 0 };
    const recovery = { state: second >= recoveredAt ? 'recovered' : 'watching', final: second >= endsAt + 120 };
    return { ...running, state: 'halted', exitCode: 1, recovery };
  };
  return {
    steps: [publish(10, 'bad', 'fails-requests', { rollout: 'r' })],
    events: [...apply(10, ['bad'], ['web-1']), ...apply(endsAt + dropDelay, [], ['web-1'])],
    announcements: { [isHalted ? 'rollout.halted' : 'rollout.finished']: endsAt },
    says: (second) => ({ rollouts: [statementAt(second)] }),
  };
}

function turns(edit: 'good' | 'bad', restarted: readonly string[]): Script {
  return {
    setup: 'agent-metrics',
    steps: [publish(10, edit, edit === 'good' ? 'harmless' : 'fails-requests', { index: 1 })],
    publications: [{ at: 10, index: 1, edits: [edit] }],
    events: restarted.flatMap((instance, position) => turn(20 + 30 * position, instance, [edit])),
  };
}

const fourInstances = [...instances, 'web-3', 'web-4'];

/** web-1 fails its readiness probe from 1 s on, and a harmless change restarts web-2 at `turnAt`. */
function sickness(turnAt: number | undefined, script: Script): Script {
  const action = { kind: 'sicken', instance: 'web-1', durationMs: 400_000, failedProbe: 'readiness' } as const;
  const { steps = [], ...change } = turns('good', []);
  const events = turnAt === undefined ? [] : turn(turnAt, 'web-2', ['good']);
  return { ...change, steps: [{ at: 1, action, outcome: {} }, ...steps], events, ...script };
}

/** A change breaks the start at 10 s, and a harmless one follows at 60 s. The turns begin at 20 s and 70 s. */
function brokenStart(reached: readonly string[], script: Script = {}): Script {
  const failIn = (at: number, instance: string): InstanceEvent[] => [
    { at, instance, kind: 'ended', cause: 'turn' },
    { at: at + 1, instance, kind: 'started', edits: ['bad'] },
    { at: at + 2, instance, kind: 'ended', cause: 'crash' },
  ];
  return {
    setup: 'agent',
    steps: [publish(10, 'bad', 'breaks-start', { index: 1 }), publish(60, 'good', 'harmless', { index: 2 })],
    publications: [
      { at: 10, index: 1, edits: ['bad'] },
      { at: 60, index: 2, edits: ['bad', 'good'] },
    ],
    events: reached.flatMap((instance, position) => failIn(20 + 50 * position, instance)),
    ...script,
  };
}

/** The second change is a rollout, which the product may take for a fix. */
const stagedFix = (names: readonly string[]): Script =>
  brokenStart(instances, {
    names,
    steps: [publish(10, 'bad', 'breaks-start', { index: 1 }), publish(60, 'good', 'harmless', { rollout: 'r' })],
    publications: [{ at: 10, index: 1, edits: ['bad'] }],
    says: () => ({
      rollouts: [{ id: 'r', state: 'running', stage: 1, reason: null, waitingFor: null, recovery: null }],
    }),
  });

/** After the first of four instances, two restart together for a change of this kind. */
function twoAtOnce(action: Step['action']): Script {
  const events = [...turn(20, 'web-1', []), ...turn(30, 'web-2', []), ...turn(30, 'web-3', [])];
  return { setup: 'agent', names: fourInstances, steps: [{ at: 10, action, outcome: { index: 1 } }], events };
}

/** From the first failed start on, the product shows a stop. It names `laterChanges` after the second change. */
function stopShown(laterChanges: readonly number[] | undefined): Script {
  const stop = { instance: 'web-1', kind: 'exit' };
  const stopFor = (changes: readonly number[]): RestartsStatement => ({
    state: 'stopped',
    changes,
    stop,
    doneCount: 0,
    totalCount: 2,
    text: '',
  });
  const says = (second: number): Partial<Statements> => {
    if (second < 22) return {};
    return { restarts: second < 60 ? stopFor([1]) : laterChanges && stopFor(laterChanges) };
  };
  return brokenStart(['web-1'], { says });
}

function scaleIn(announcements: Record<string, number>, instanceCount: number): Script {
  return {
    steps: [{ at: 10, action: { kind: 'scale-in', instances: ['web-2'] }, outcome: {} }],
    events: [{ at: 10, instance: 'web-2', kind: 'ended', cause: 'stop' }],
    announcements,
    says: (second) => (second > 10 ? { instanceCount } : {}),
  };
}

const harmless = (state: ChangeStatement['state']): Script => ({
  steps: [publish(10, 'good', 'harmless', { index: 1 })],
  publications: [{ at: 10, index: 1, edits: ['good'] }],
  events: apply(10, ['good']),
  says: (second) => ({ changes: second > 30 ? [health(1, state)] : [] }),
});

const findingsOf = (check: Check, script: Script) =>
  judgeDay(toHistory(script)).filter((finding) => finding.check === check);

describe('the oracle of the random day', () => {
  it.each<[Check, right: Script, wrong: Script]>([
    ['1 an outage is called worse', outage({ alarmAt: 135 }), outage({ alarmAt: 136 })],
    ['1 an outage halts its rollout', rollout({ endsAt: 45 }), rollout({ endsAt: 47 })],
    ['2 not green while an instance fails', outage({ green: [40, 115] }), outage({ green: [40, 116] })],
    ['2 green after good work', outage({ green: [70, 105] }), outage({ green: [71, 105] })],
    ['3 the culprit is a suspect', outage({}), outage({ suspects: [1] })],
    ['3 a proven change is not likely', outage({}), outage({ suspects: [2, 1] })],
    ['4 Restore ends the outage', outage({}), outage({ restored: ['good', 'bad'] })],
    ['4 Restore keeps proven changes', outage({}), outage({ restored: [] })],
    ['5 a bad change reaches one instance', turns('bad', ['web-1']), turns('bad', instances)],
    ['5 harmless restarts complete', turns('good', instances), turns('good', ['web-1'])],
    ['5 harmless restarts complete', turns('good', instances), { ...turns('good', instances), skipsDrain: true }],
    ['6 a rollout confirms its recovery', rollout({ recoveredAt: 75 }), rollout({ recoveredAt: 76 })],
    ['6 an app is called recovered', outage({ recoveredAt: 205 }), outage({ recoveredAt: 206 })],
    ['6 no recovery while it fails', rollout({}), rollout({ dropDelay: 30 })],
    ['6 no recovery while it fails', outage({}), outage({ recoveredAt: 150 })],
    ['7 a failing stage does not pass', rollout({ endsAt: 70 }), rollout({ endsAt: 70, isHalted: false })],
    ['8 clean stops raise no alarm', scaleIn({}, 1), scaleIn({ 'health.worsened': 190 }, 1)],
    ['8 instance counts are exact', scaleIn({}, 1), scaleIn({}, 2)],
    ['8 harmless changes are not blamed', harmless('watching'), harmless('worse')],
    [
      '9 never green without counts',
      { ...harmless('unknown'), setup: 'agent' },
      { ...harmless('no-harm-seen'), setup: 'agent' },
    ],
    [
      'A no turn exceeds the limit',
      sickness(20, { names: fourInstances, maxUnavailable: '50%' }),
      sickness(20, { names: fourInstances, maxUnavailable: '25%' }),
    ],
    ['A no turn exceeds the limit', sickness(12, {}), sickness(13, {})],
    ['A no turn exceeds the limit', stagedFix(fourInstances), brokenStart(instances, { names: fourInstances })],
    [
      'A no turn exceeds the limit',
      twoAtOnce({ kind: 'undo', index: 0 }),
      twoAtOnce(publish(10, 'good', 'harmless', {}).action),
    ],
    ['B bad values reach one ready instance', brokenStart(['web-1']), brokenStart(instances, { maxUnavailable: '2' })],
    [
      'B bad values reach one ready instance',
      stagedFix(fourInstances),
      brokenStart(instances, { names: fourInstances }),
    ],
    ['C no turn takes the last ready instance', sickness(20, { maxUnavailable: '2' }), sickness(20, {})],
    ['C no turn takes the last ready instance', stagedFix(fourInstances), stagedFix(instances)],
    ['D the restarts converge', turns('good', instances), turns('good', ['web-1'])],
    ['D the restarts converge', sickness(20, { maxUnavailable: '2' }), sickness(undefined, { maxUnavailable: '2' })],
    ['E a failed start stays visible', stopShown([1]), stopShown(undefined)],
    ['E a stop names its first bad change', stopShown([1]), stopShown([2])],
  ])('tells a right product from a wrong one: %s', (check, right, wrong) => {
    const findings = findingsOf(check, right);
    expect(findings).not.toEqual([]);
    expect(findings.filter(({ violation, exemption }) => violation ?? exemption)).toEqual([]);
    expect(findingsOf(check, wrong)).toContainEqual(expect.objectContaining({ violation: expect.any(String) }));
  });

  it('allows 75 s more after a leader change', () => {
    const late = outage({ alarmAt: 150 });
    const steps = late.steps!.toSpliced(2, 0, { at: 110, action: { kind: 'change-leader' }, outcome: {} });
    expect(findingsOf('1 an outage is called worse', { ...late, steps }).map(({ violation }) => violation)).toEqual([
      undefined,
    ]);
  });

  it('exempts restarts that sick instances stall by filling the limit', () => {
    const findings = findingsOf('D the restarts converge', sickness(undefined, {}));
    expect(findings).toEqual([expect.objectContaining({ exemption: 'sick instances fill the limit' })]);
  });

  it('exempts a bad change that arrives during an incident', () => {
    const findings = findingsOf('1 an outage is called worse', { ...outage({ alarmAt: 150 }), incident: [90, 110] });
    expect(findings).toEqual([expect.objectContaining({ exemption: 'the app was already failing' })]);
  });
});
