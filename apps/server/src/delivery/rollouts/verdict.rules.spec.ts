import type { CheckResult } from './check-results.rules';
import type { Rollout } from '../../content/write-gate/tables/rollout.entity';
import { maxRank } from './cuts.rules';
import type { AppProgress } from './cuts.rules';
import { judge } from './verdict.rules';
import type { Evidence, HealthReport, HolderProcess } from './verdict.rules';

// The stage starts at time 0 and takes 100 seconds. Times in this file are in seconds.
const start = new Date(0).toISOString();

function aRollout(
  instances: readonly string[],
  fields: Partial<Rollout> = {},
  app: Partial<AppProgress> = {},
): Rollout {
  const picked = instances.map((instance) => ({ instance, pickedAt: 0 }));
  return {
    requestId: 'r',
    projectId: 'p',
    attempt: 1,
    title: 'Edit',
    state: 'running',
    keys: '["menu"]',
    stages: '[{"percent":10,"seconds":100},{"percent":100,"seconds":100}]',
    checks: null,
    stage: 1,
    apps: JSON.stringify([{ app: 'shop', cut: maxRank, reportCut: null, picked, ...app }]),
    reason: null,
    isUnstaged: false,
    startedAt: start,
    startedBy: null,
    stageStartedAt: start,
    stateChangedAt: start,
    modIndex: 1,
    ...fields,
  };
}

/** A connected process that started at `from`, and was healthy until its last report at `to`. */
function alive(instance: string, from: number, to: number, report: Partial<HealthReport> = {}): HolderProcess {
  const [startedAt, at] = [from * 1_000, to * 1_000];
  const times = { at, processStartedAt: startedAt, healthySince: Math.max(0, startedAt) };
  return {
    app: 'shop',
    instance,
    client: `client-${from}`,
    isConnected: true,
    hasLeft: false,
    firstSeenAt: Math.max(0, startedAt),
    lastSeenAt: at,
    report: { status: 'healthy', isUsed: true, reason: null, ...times, ...report },
  };
}
const dead = (instance: string, from: number, to: number): HolderProcess => ({
  ...alive(instance, from, to),
  isConnected: false,
});
const left = (instance: string, from: number, to: number): HolderProcess => ({
  ...dead(instance, from, to),
  hasLeft: true,
});

const verdictAt = (
  seconds: number,
  rollout: Rollout,
  processes: readonly HolderProcess[],
  evidence: Partial<Evidence> = {},
) =>
  judge(rollout, {
    now: seconds * 1_000,
    processes,
    connectedApps: new Set(['shop']),
    gap: null,
    checkResults: new Map(),
    ...evidence,
  });

/** Returns the outcome as one line. */
function outcomeAt(...parameters: Parameters<typeof verdictAt>): string {
  const { outcome } = verdictAt(...parameters);
  return `${outcome.kind} ${'reason' in outcome ? outcome.reason : 'waitingFor' in outcome ? outcome.waitingFor : ''}`.trim();
}

/** Returns the rollout after the leader has logged its verdict. */
const noted = (...parameters: Parameters<typeof verdictAt>): Rollout => ({
  ...parameters[1],
  apps: JSON.stringify(verdictAt(...parameters).apps),
});

const ten = [...'abcdefghij'];

describe('a stage passes', () => {
  it('only on a report from after its end', () => {
    expect(outcomeAt(99, aRollout(['a']), [alive('a', -5, 99)])).toMatch(/^wait .*full time/);
    expect(outcomeAt(103, aRollout(['a']), [alive('a', -5, 99)])).toMatch(/^wait 1 of 1/);
    expect(outcomeAt(104, aRollout(['a']), [alive('a', -5, 104)])).toBe('pass');
  });

  it('with a tenth of the holders missing, but no more', () => {
    const reporting = (count: number) => ten.slice(0, count).map((name) => alive(name, -5, 101));
    expect(outcomeAt(101, aRollout(ten), reporting(9))).toBe('pass');
    expect(outcomeAt(101, aRollout(ten), reporting(8))).toMatch(/^wait 2 of 10 .*: i, j\.$/);
  });

  it('only after a holder has been healthy for the length of the stage', () => {
    expect(outcomeAt(101, aRollout(['a']), [alive('a', -5, 101, { healthySince: 20_000 })])).toMatch(
      /^wait .*whole stage/,
    );
  });

  it('only if a holder has used the candidate', () => {
    expect(outcomeAt(101, aRollout(['a']), [alive('a', -5, 101, { isUsed: false })])).toMatch(
      /^wait No instance has read/,
    );
  });

  it('not while reports may be missing, and halts after waiting for an hour', () => {
    const gap = 'node-2 cannot be reached.';
    expect(outcomeAt(3_699, aRollout(['a']), [alive('a', -5, 3_699)], { gap })).toBe(`wait ${gap}`);
    expect(outcomeAt(3_700, aRollout(['a']), [alive('a', -5, 3_700)], { gap })).toBe(`halt Waited for an hour. ${gap}`);
  });

  it('not while it is paused, though it still halts on evidence', () => {
    const paused = aRollout(['a'], { state: 'paused' });
    expect(outcomeAt(9_000, paused, [alive('a', -5, 9_000)])).toBe('wait The rollout is paused.');
    expect(outcomeAt(9_000, paused, [alive('a', -5, 8_000)])).toMatch(/^halt/);
  });
});

describe('silence', () => {
  it('of half the picked instances for 30 seconds halts, and names them', () => {
    const processes = [alive('a', -5, 10), alive('b', -5, 39)];
    expect(outcomeAt(39, aRollout(['a', 'b']), processes)).toMatch(/^wait/);
    expect(outcomeAt(40, aRollout(['a', 'b']), processes)).toMatch(/^halt 1 of 2 .*: a\.$/);
    expect(outcomeAt(40, aRollout(['a', 'b', 'c']), [...processes, alive('c', -5, 39)])).toMatch(/^wait/);
  });

  it('counts for an instance that never reported, that dropped the candidate, or that has one hung process', () => {
    expect(outcomeAt(30, aRollout(['a']), [])).toMatch(/^halt/);
    expect(outcomeAt(70, aRollout(['a']), [alive('a', -5, 69, { status: 'dropped' })])).toMatch(/^halt/);
    expect(outcomeAt(50, aRollout(['a']), [alive('a', -5, 10), alive('a', -6, 49)])).toMatch(/^halt/);
  });

  it('is no evidence while a node is unreachable', () => {
    expect(outcomeAt(90, aRollout(['a']), [], { gap: 'A node is down.' })).toBe('wait A node is down.');
  });

  it('is forgotten when the same process reports again', () => {
    const others = (at: number) => [alive('b', -5, at), alive('c', -5, at)];
    const rollout = noted(50, aRollout(['a', 'b', 'c']), [alive('a', -5, 10), ...others(50)]);
    expect(rollout.apps).toContain('lostAt');
    expect(outcomeAt(101, rollout, [alive('a', -5, 101), ...others(101)])).toBe('pass');
  });

  it('stops counting once a new holder has been healthy for a whole stage', () => {
    const at = (time: number) => [
      dead('a', -5, 10),
      alive('b', -5, time),
      alive('c', -5, time),
      alive('new', 20, time),
    ];
    const rollout = noted(50, aRollout(['a', 'b', 'c']), at(50));
    expect(outcomeAt(110, rollout, at(110))).toMatch(/^wait 1 of 4/);
    expect(outcomeAt(120, rollout, at(120))).toBe('pass');
    expect(outcomeAt(120, noted(50, aRollout(['a', 'b', 'c']), at(50).slice(0, 3)), at(120).slice(0, 3))).toMatch(
      /^wait 1 of 3/,
    );
  });
});

describe('a new holder', () => {
  const others = (time: number) => [...'cdefg'].map((name) => alive(name, -5, time));

  it('makes up for one loss only, also in later verdicts', () => {
    const at = (time: number) => [alive('new', 20, time), ...others(time)];
    const rollout = noted(120, noted(50, aRollout([...'abcdefg']), at(50)), at(120));
    expect(outcomeAt(121, rollout, at(121))).toMatch(/^wait 1 of 7 .*: b\.$/);
  });

  it('makes up for one that dropped the candidate, but not for one that hangs', () => {
    const outcomeWith = (report: Partial<HealthReport>): string => {
      const at = (time: number) => [alive('a', -5, 10, report), alive('new', 20, time), ...others(time)];
      return outcomeAt(121, noted(120, noted(50, aRollout([...'acdefg']), at(50)), at(120)), at(121));
    };
    expect([outcomeWith({ status: 'dropped' }), outcomeWith({})]).toEqual([
      'pass',
      expect.stringMatching(/^wait 1 of 7/),
    ]);
  });
});

describe('a restart without a goodbye', () => {
  it('halts if it hits half of the holders, and at least three', () => {
    const restarted = (name: string) => [dead(name, -5, 1), alive(name, 2, 3)];
    const outcomeWith = (crashed: string, healthy: string) =>
      outcomeAt(3, aRollout([...crashed, ...healthy]), [
        ...[...crashed].flatMap(restarted),
        ...[...healthy].map((name) => alive(name, -5, 3)),
      ]);
    expect(outcomeWith('abc', 'def')).toMatch(/^halt 3 of 6 .* crashed and restarted: a, b, c\.$/);
    expect(outcomeWith('abc', 'defg')).toMatch(/^wait/);
    expect(outcomeWith('ab', '')).toMatch(/^wait/);
  });

  it('is not erased by a later goodbye', () => {
    const rollout = noted(3, aRollout(['a']), [dead('a', -5, 1), alive('a', 2, 3)]);
    expect(outcomeAt(40, rollout, [dead('a', -5, 1), left('a', 2, 10)])).toMatch(/^halt 1 of 1/);
  });

  it('holds the stage back until the new process has been healthy for a whole stage', () => {
    const rollout = noted(92, aRollout(['a', 'b']), [dead('a', -5, 90), alive('a', 91, 92), alive('b', -5, 92)]);
    const at = (time: number) => [dead('a', -5, 90), alive('a', 91, time), alive('b', -5, time)];
    expect(outcomeAt(101, rollout, at(101))).toMatch(/^wait 1 of 2/);
    expect(outcomeAt(191, rollout, at(191))).toBe('pass');
  });

  it('halts the second time', () => {
    expect(outcomeAt(5, aRollout(['a']), [dead('a', -5, 1), dead('a', 2, 3), alive('a', 4, 5)])).toMatch(
      /^halt shop\/a restarted twice/,
    );
  });

  it('halts the second time even if the nodes have forgotten the first', () => {
    const rollout = noted(3, aRollout(['a']), [dead('a', -5, 1), alive('a', 2, 3)]);
    expect(outcomeAt(62, rollout, [{ ...dead('a', 2, 60), firstSeenAt: 30_000 }, alive('a', 61, 62)])).toMatch(
      /^halt .*restarted twice/,
    );
  });

  it('counts once for processes that share a name and end together', () => {
    const processes = [dead('a', -5, 10), dead('a', -6, 10), dead('a', -7, 10), alive('a', 12, 15), alive('a', 13, 15)];
    expect(verdictAt(15, aRollout(['a']), processes)).toMatchObject({
      outcome: { kind: 'wait' },
      apps: [{ picked: [{ crashes: ['client--5'] }] }],
    });
  });
});

describe('a clean shutdown', () => {
  it('is no loss, however often it happens', () => {
    const processes = [left('a', -5, 10), left('a', 11, 20), alive('a', 21, 101), alive('b', -5, 101)];
    expect(outcomeAt(101, aRollout(['a', 'b']), processes)).toBe('pass');
  });

  it('of the last holder raises the cut once in a stage', () => {
    expect(outcomeAt(12, aRollout(['a']), [left('a', -5, 10)])).toMatch(/^wait/);
    expect(outcomeAt(15, aRollout(['a']), [left('a', -5, 10)])).toMatch(/^raise/);
    expect(outcomeAt(200, aRollout(['a'], {}, { raisedInStage: 1 }), [left('a', -5, 10)])).toMatch(
      /^wait Every instance of shop/,
    );
  });

  it('of a whole app holds the stage back, even if another app is healthy', () => {
    const apps = ['shop', 'mail'].map((app) => ({
      app,
      cut: maxRank,
      reportCut: null,
      picked: [{ instance: 'a', pickedAt: 0 }],
    }));
    const processes = [left('a', -5, 10), { ...alive('a', -5, 200), app: 'mail' }];
    const outcomeIn = (stage: number): string =>
      outcomeAt(200, aRollout([], { stage, apps: JSON.stringify(apps) }), processes, {
        connectedApps: new Set(['mail']),
      });
    expect([outcomeIn(1), outcomeIn(2)]).toEqual([expect.stringMatching(/^wait Every instance of shop/), 'pass']);
  });

  it('of every instance passes nothing in the last stage', () => {
    const rollout = aRollout(['a'], { stage: 2 });
    expect(outcomeAt(200, rollout, [left('a', -5, 10)], { connectedApps: new Set() })).toMatch(/^wait No connected/);
  });
});

describe('checks', () => {
  const rollout = aRollout(['a'], { checks: '[{"name":"errors","query":"q","max":1}]' });
  const outcomeWith = (...outcomes: CheckResult['outcome'][]): string => {
    const results = outcomes.map((outcome) => ({ outcome, value: null, detail: `It is ${outcome}.`, at: start }));
    return outcomeAt(101, rollout, [alive('a', -5, 101)], { checkResults: new Map([['errors', results]]) });
  };

  it('need their last three results good', () => {
    expect(outcomeWith('bad', 'bad', 'good', 'good', 'good')).toBe('pass');
    expect(outcomeWith('good', 'good')).toMatch(/^wait/);
    expect(outcomeWith('good', 'good', 'good', 'unknown')).toMatch(/^wait .*It is unknown\.$/);
  });

  it('halt on three bad results in a stage, in a row or not', () => {
    expect(outcomeWith('bad', 'good', 'bad', 'unknown', 'bad')).toBe(
      'halt The check "errors" failed 3 times: It is bad.',
    );
  });
});
