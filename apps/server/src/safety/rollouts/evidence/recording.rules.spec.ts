import type { Rollout } from '../../../content/pending-changes/rollout.entity';
import type { Counters } from '../../instances/counters.rules';
import type { Load, ObservedProcess, Role } from '../../judging/process.rules';
import { openLedger, stepLedger } from '../rule/ledger.rules';
import type { AppProgress, Progress } from '../rule/progress.rules';
import { assessApps } from './assessment.rules';
import { openRecording, type Recording, recordRecovery, recordStep, withLastSamplesOnly } from './recording.rules';
import { isInRecoveryWindow } from './recovery-window.rules';
import { describeRecovery } from './recovery.rules';
import { countSpared } from './spared.rules';
import { type EvidenceSummary, finalize, serializeSummary, summarize } from './summary.rules';
import { findWarnings } from './warnings.rules';

const web: AppProgress = {
  app: 'web',
  cut: 0,
  reportCut: null,
  size: 10,
  isRead: true,
  sendsCounts: true,
  picked: [{ instance: 'a', pickedAt: 0 }],
};
const rollout: Progress = {
  rolloutId: 'id',
  startedAt: 0,
  stage: 1,
  percent: 10,
  stageMs: 600_000,
  stageEndsAt: 600_000,
  isPaused: false,
  stateChangedAt: 0,
  checks: [],
  ignore: [],
  apps: [web],
};

const responses = (all: number, bad: number): Counters => ({ seconds: 5, counts: { responses: { all, bad } } });

function aProcess(instance: string, role: Role, since: Counters, before = responses(1_000, 0)): ObservedProcess {
  return {
    app: 'web',
    instance,
    client: instance,
    group: '',
    startedAt: -900_000,
    lastSeenAt: 0,
    isConnected: true,
    hasLeft: false,
    role,
    roleSince: 0,
    triesOtherChange: false,
    report: {
      role,
      status: 'healthy',
      isUsed: true,
      reason: null,
      at: 0,
      healthySince: 0,
      counters: { before, since },
    },
  };
}

const toPending = ({ report, ...process }: ObservedProcess): ObservedProcess => ({
  ...process,
  report: report && { ...report, isUsed: false, unreadKeys: ['web'] },
});

type Survey = readonly ObservedProcess[];

/** Surveys are five seconds apart. */
function nextReports({ tally }: Recording, survey: Survey) {
  const now = tally.at + 5_000;
  return {
    now,
    gap: null,
    checkResults: new Map(),
    processes: survey.map((it) => ({ ...it, report: it.report && { ...it.report, at: now } })),
  };
}

function record(surveys: readonly Survey[], progress = rollout, start = openRecording(0)): Recording {
  let ledger = openLedger(progress, 0);
  return surveys.reduce((recording, survey) => {
    const reports = nextReports(recording, survey);
    ledger = stepLedger(ledger, progress, reports);
    return recordStep(recording, progress, reports, ledger.scorecards);
  }, start);
}

describe('the totals', () => {
  it('count each response once, across a new role, a new leader, a missing report and an outdated one', () => {
    const first = record([[aProcess('a', 'holder', responses(10, 1)), aProcess('b', 'control', responses(20, 2))]]);
    const handedOver = JSON.parse(JSON.stringify(withLastSamplesOnly(first))) as Recording;
    const surveys = [
      [aProcess('b', 'holder', responses(5, 0))],
      [aProcess('a', 'holder', responses(4, 0))],
      [aProcess('a', 'holder', responses(30, 1)), aProcess('b', 'holder', responses(7, 0))],
    ];
    expect(summarize(record(surveys, rollout, handedOver)).rows).toMatchObject([
      { with: { all: 37, bad: 1 }, without: { all: 20, bad: 2 }, before: { all: 2_000, bad: 0 } },
    ]);
  });

  it('leave out the good work of a pending holder, until it reads the change', () => {
    const surveys = [
      [toPending(aProcess('a', 'holder', responses(300, 0)))],
      [aProcess('a', 'holder', responses(310, 0))],
    ];
    expect(summarize(record(surveys)).rows).toMatchObject([{ with: { all: 10 }, without: { all: 0 } }]);
  });

  it('count the work under an agent as without the change until its load, and leave out the work across the load', () => {
    const loads = [{ index: 7, candidates: [], at: 7_000 }];
    const surveys: Survey[] = [
      [{ ...aProcess('a', 'holder', responses(300, 0)), isAgent: true, serviceValues: 'old' }],
      [{ ...aProcess('a', 'holder', responses(350, 0)), isAgent: true, loads }],
      [{ ...aProcess('a', 'holder', responses(360, 0)), isAgent: true, loads }],
    ];
    expect(summarize(record(surveys)).rows).toMatchObject([{ with: { all: 10 }, without: { all: 300 } }]);
  });

  it('count the failures of a pending holder that reports no read as with the change, and watch its recovery', () => {
    const progress = { ...rollout, apps: [{ ...web, isRead: false, pendingHolders: ['a'] }] };
    const survey = [toPending(aProcess('a', 'holder', responses(50, 50))), aProcess('b', 'control', responses(40, 0))];
    const recording = record([survey], progress);
    expect(recording.rows).toMatchObject([{ with: { all: 50, bad: 50 }, without: { all: 40, bad: 0 } }]);
    expect(assessApps(progress.apps, recording.rows)).toMatchObject([{ code: 'worse' }]);
    const reports = nextReports(recording, [aProcess('a', 'control', responses(20, 0))]);
    expect(recordRecovery(recording, progress, reports).recoveryWatch?.recovery.state).toBe('recovered');
  });
});

describe('the size of the evidence', () => {
  it('stays at 120 points, which cover a long rollout evenly and keep an early failure', () => {
    const surveys = Array.from({ length: 600 }, (_, n) => [
      aProcess('a', 'holder', responses(10 * n + 10, n < 50 ? 0 : 10)),
    ]);
    const series = summarize(record(surveys)).rows[0]?.series ?? [];
    expect(series).toHaveLength(120);
    expect(Math.max(...series.map(([seconds], n) => seconds - (series[n - 1]?.[0] ?? 0)))).toBeLessThanOrEqual(80);
    expect(series.filter(([, level]) => level)).toHaveLength(1);
  });

  it('stays at 100 rows, 10 series and 64 KB, and keeps the failing app', () => {
    const apps = Array.from({ length: 120 }, (_, n) => ({ ...web, app: String(n).padStart(64, 'x') }));
    const survey = apps.map(({ app }, n) => ({ ...aProcess('a', 'holder', responses(50, n === 119 ? 50 : 0)), app }));
    const { rows } = summarize(record([survey], { ...rollout, apps }));
    expect([rows.length, rows.filter(({ series }) => series).length]).toEqual([100, 10]);
    const longest = Array.from({ length: 120 }, () => [6_048_000.5, 0.00000123, 0.00000123] as const);
    const text = serializeSummary({
      rows: rows.map((row) => ({ ...row, series: row.series && longest, signal: 'x'.repeat(73) })),
      recovery: null,
    });
    expect(JSON.stringify(text).length).toBeLessThan(64_000);
    expect((JSON.parse(text) as EvidenceSummary).rows[0]).toMatchObject({ app: apps[119]?.app, finding: 'worse' });
  });
});

describe('the assessment of an app', () => {
  it.each([
    ['good', 'a rare failure', [1, 0, 0], {}],
    ['worse', 'failures that the rule does not suspect yet', [60, 0, 0], {}],
    ['worse', 'a holder that fails every request', [300, 0, 0], {}],
    ['worse', 'failures after an outage from which the controls have recovered', [300, 0, 210], {}],
    ['failing-anyway', 'an outage that began during the rollout', [300, 300, 0], {}],
    ['failing-anyway', 'an outage that began before it', [300, 300, 300], {}],
    ['unread', 'good work without a read', [0, 0, 0], { isRead: false }],
    ['unread', 'good work beside a pending holder', [0, 0, 0], { pendingHolders: ['b'] }],
    ['few-responses', 'responses that are all refusals', [0, 0, 0], { hasWorked: false }],
    ['not-measured', 'holders without counts', [0, 0, 0], { sendsCounts: false }],
    ['lost', 'good work before a crash', [0, 0, 0], { picked: [{ instance: 'a', pickedAt: 0, lostAt: 1 }] }],
  ] as const)('is %s for %s', (code, _case, [withChange, without, before], fields) => {
    const apps = [{ ...web, ...fields }];
    const survey = [
      aProcess('a', 'holder', responses(300, withChange), responses(300, before)),
      aProcess('b', 'control', responses(300, without), responses(300, before)),
    ];
    expect(assessApps(apps, record([survey], { ...rollout, apps }).rows)).toMatchObject([{ code }]);
  });

  it.each([
    ['good', 10],
    ['few-responses', 70],
  ])('is %s if good work is followed by %i reports without any', (code, reports) => {
    const apps = [{ ...web, earlierRates: { responses: 10 } }];
    const surveys = Array.from({ length: 1 + reports }, () => [aProcess('a', 'holder', responses(300, 0))]);
    expect(assessApps(apps, record(surveys, { ...rollout, apps }).rows)).toMatchObject([{ code }]);
  });

  it.each([{}, { stalls: { all: 300, bad: 0 } }])(
    'is not-measured for a middleware without requests, beside %j',
    (others) => {
      const counters = { seconds: 300, counts: { responses: { all: 0, bad: 0 }, ...others } };
      const { rows } = record([[aProcess('a', 'holder', counters, counters)]]);
      expect(assessApps([{ ...web, hasWorked: false }], rows)).toMatchObject([{ code: 'not-measured' }]);
    },
  );

  it('names no pending holder while another is not back from its restart', () => {
    const [assessment] = assessApps([{ ...web, pendingHolders: ['b'], restartingHolders: ['a'] }], []);
    expect(assessment?.message).toMatch(/^Not back from a restart with the change: a\. Restart no other instance/);
  });

  it('is not good for a quiet service', () => {
    const { rows } = record([[aProcess('a', 'holder', responses(30, 0))]]);
    expect(assessApps([web], rows)).toMatchObject([{ code: 'few-responses' }]);
  });
});

describe('the recovery', () => {
  const former = (all: number, bad: number): Survey => [aProcess('a', 'control', responses(all, bad))];
  function recover(surveys: readonly Survey[], { bad = 100, badBefore = 0, app = web } = {}): EvidenceSummary {
    const atHalt = record([[aProcess('a', 'holder', responses(100, bad), responses(100, badBefore))]]);
    const halted = { ...rollout, apps: [app], stateChangedAt: atHalt.tally.at };
    const end = surveys.reduce(
      (recording, survey) => recordRecovery(recording, halted, nextReports(recording, survey)),
      atHalt,
    );
    return finalize(summarize(end));
  }
  const hung = [{ ...aProcess('a', 'control', responses(0, 0)), report: null, roleSince: -30_000 }];

  it.each([
    ['good work', [former(20, 0)], { state: 'recovered', seconds: 5 }],
    [
      'good work after more failures',
      [former(20, 20), former(40, 40), former(60, 40)],
      { state: 'recovered', seconds: 15 },
    ],
    ['good work across a reconnect', [former(20, 20), [], former(40, 20)], { state: 'recovered', seconds: 15 }],
    ['lasting failures', [former(20, 20), former(40, 40)], { state: 'failing', failing: ['web/a'] }],
    ['a relapse', [former(20, 0), former(40, 20), former(60, 40)], { state: 'failing' }],
    ['a failed report after much good work', [former(200, 0), former(205, 5)], { state: 'unknown' }],
    [
      'a restart after good work',
      [former(20, 0), former(0, 0).map((process) => ({ ...process, client: 'new' }))],
      { state: 'unknown' },
    ],
    ['a hung process', [hung], { state: 'failing', failing: ['web/a'] }],
    ['no traffic', [former(0, 0), former(0, 0)], { state: 'unknown', gone: [] }],
    ['a missing instance', [[aProcess('b', 'control', responses(99, 0))]], { state: 'unknown', gone: ['web/a'] }],
  ])('reports %s', (_case, surveys, expected) => {
    expect(recover(surveys).recovery).toMatchObject(expected);
  });

  describe('of an instance under an agent', () => {
    const published: Load = { index: 7, candidates: [], at: 0 };
    const halted: Load = { ...published, candidates: [{ key: 'web', rollout: 'id', attempt: 5 }] };
    function agent(load?: Load): ObservedProcess {
      const { report, ...process } = aProcess('a', 'control', responses(0, 0));
      const loads = load && [load];
      return {
        ...process,
        client: 'agent',
        isAgent: true,
        loads,
        report: report && { ...report, counters: undefined },
      };
    }
    const ended = (survey: Survey): Survey =>
      survey.map((process) => ({ ...process, client: 'old', isConnected: false }));

    it.each<[string, string, Survey[]]>([
      ['recovered', 'the service works with the published values', [[agent(published), ...former(20, 0)]]],
      [
        'recovered',
        'the agent is pending because of a later change',
        [[toPending(agent(published)), ...former(20, 0)]],
      ],
      ['recovered', 'the agent reports no loads', [[agent(), ...former(20, 0)]]],
      [
        'recovered',
        'its workers have done the work together',
        [[agent(published), ...ended(former(4, 0)), ...former(4, 0)]],
      ],
      ['unknown', 'the service still runs the candidate', [[agent(halted), ...former(20, 0)]]],
      ['unknown', 'its values are unknown', [[agent({ ...published, index: 0 }), ...former(20, 0)]]],
      ['unknown', 'the work may be from before the load', [[agent({ ...published, at: 8_000 }), ...former(20, 0)]]],
      [
        'unknown',
        'it has not worked since the load',
        [halted, published].map((load) => [agent(load), ...former(20, 0)]),
      ],
      ['unknown', 'the service is down again', [[agent(published), ...ended(former(20, 0))]]],
    ])('is %s if %s', (state, _case, surveys) => {
      expect(recover(surveys).recovery?.state).toBe(state);
    });
  });

  it.each([
    [120, undefined],
    [600, true],
  ] as const)('is watched for %i seconds if `takesTurns` is %s', (seconds, takesTurns) => {
    const apps = JSON.stringify([{ ...web, takesTurns }]);
    const row = { state: 'halted', stateChangedAt: new Date(0).toISOString(), apps } as Rollout;
    expect([seconds - 1, seconds].map((at) => isInRecoveryWindow(row, at * 1_000))).toEqual([true, false]);
  });

  it('is not shown by time without stalls', () => {
    const counters = { seconds: 20, counts: { responses: { all: 0, bad: 0 }, stalls: { all: 20, bad: 0 } } };
    const recording = record([[aProcess('a', 'holder', counters, counters)]]);
    const reports = nextReports(recording, [aProcess('a', 'control', counters)]);
    expect(recordRecovery(recording, rollout, reports).recoveryWatch?.recovery.state).toBe('watching');
  });

  it('does not ask to restart a process that started after the halt, and is pending because of a later change', () => {
    const pending = former(20, 0).map((process) => toPending({ ...process, startedAt: 6_000 }));
    expect(recover([pending]).recovery).toEqual({ state: 'recovered', seconds: 5, failing: [], gone: [] });
  });

  it('does not ask to restart a process that became pending only long after the halt', () => {
    const surveys = [former(1, 0), former(2, 0), former(3, 0), former(20, 0).map(toPending)];
    expect(recover(surveys).recovery).toEqual({ state: 'recovered', seconds: 5, failing: [], gone: [] });
  });

  it('needs no more work because the holders had worked well before their outage', () => {
    const atHalt = record([100, 105, 110, 115].map((all) => [aProcess('a', 'holder', responses(all, all - 100))]));
    expect(recordRecovery(atHalt, rollout, nextReports(atHalt, former(8, 0))).recoveryWatch?.recovery.state).toBe(
      'recovered',
    );
  });

  it('names a pending instance, even if it had started long before the pick', () => {
    const pending = former(20, 0).map((process) => toPending({ ...process, startedAt: -900_000 }));
    expect(recover([pending]).recovery).toMatchObject({ state: 'unknown', needRestart: ['web/a'] });
  });

  it.each([
    ['crashes', { lostAt: 1, isReplaced: true }],
    ['exits with a goodbye', { leftAt: 1 }],
  ] as const)('names a holder that %s in a loop as not connected, and does not count it as spared', (_case, end) => {
    const app = { ...web, size: 2, picked: [...web.picked, { instance: 'b', pickedAt: 0, ...end }] };
    expect(recover([former(20, 0)], { app }).recovery).toMatchObject({ state: 'unknown', gone: ['web/b'] });
    expect(countSpared({ apps: [app], percent: 10 })).toBe(0);
  });

  it('needs a holder that had crashed to stay up for 30 seconds', () => {
    const app = { ...web, picked: [{ instance: 'a', pickedAt: 0, lostAt: 1 }] };
    const restarted = former(20, 0).map((process) => ({ ...process, startedAt: 5_000 }));
    const stateAfter = (reports: number) =>
      recover(
        Array.from({ length: reports }, () => restarted),
        { app },
      ).recovery?.state;
    expect([stateAfter(5), stateAfter(6)]).toEqual(['unknown', 'recovered']);
  });

  it('says that an instance is still failing only while reports arrive', () => {
    const recovery = { state: 'failing', seconds: null, failing: ['web/a'], gone: [] } as const;
    expect(describeRecovery(recovery, { wasHarmSeen: true, isFinal: false, hasJvm: false })).toMatch(
      /^Still failing: web\/a/,
    );
    expect(describeRecovery(recovery, { wasHarmSeen: true, isFinal: true, hasJvm: false })).toMatch(
      /^When the watch ended/,
    );
  });

  it('needs more good work after a partial failure', () => {
    expect(recover([former(20, 0)], { bad: 20 }).recovery?.state).toBe('unknown');
    expect(recover([former(20, 0), former(40, 0)], { bad: 20 }).recovery?.state).toBe('recovered');
  });

  it('does not call an outage recovered because it began before the rollout', () => {
    expect(recover([former(20, 20), former(40, 40)], { badBefore: 100 }).recovery?.state).toBe('failing');
  });

  it('continues the series, and leaves the totals as they were', () => {
    const [row] = recover([former(20, 0)]).rows;
    expect(row?.with).toEqual({ all: 100, bad: 100 });
    expect(row?.series?.map(([, level]) => level)).toEqual([null, 1, 0]);
  });
});

describe.each([
  ['refusals', 300, 0],
  ['latency', 300 * 400, 300 * 20],
])('%s in an app that started just before the rollout', (signal, harmed, usual) => {
  function aNewProcess(instance: string, role: Role, bad: number, reports = 1): ObservedProcess {
    const all = 300 * reports;
    const counts = { responses: { all, bad: 0 }, [signal]: { all, bad: bad * reports } };
    return aProcess(instance, role, { seconds: 5 * reports, counts }, responses(0, 0));
  }
  const recordHolder = (bad: number): Recording =>
    record([[aNewProcess('a', 'holder', bad), aNewProcess('b', 'control', usual)]]);

  it('is assessed against the controls', () => {
    expect(assessApps([web], recordHolder(usual).rows)).toMatchObject([{ code: 'good' }]);
    expect(assessApps([web], recordHolder(harmed).rows)).toMatchObject([{ code: 'worse', signal }]);
  });

  it.each([
    ['recovered', usual],
    ['failing', harmed],
  ])('can be %s after a halt', (state, bad) => {
    let recording = recordHolder(harmed);
    for (const reports of [1, 2]) {
      const survey = [aNewProcess('a', 'control', bad, reports)];
      recording = recordRecovery(recording, rollout, nextReports(recording, survey));
    }
    expect(recording.recoveryWatch?.recovery.state).toBe(state);
  });
});

it('counts the spared instances of small, sampled and waiting apps', () => {
  const apps = [web, { ...web, size: 5_000 }, { ...web, size: 1, cut: null, picked: [], bystanders: 2 }];
  expect(countSpared({ apps, percent: 10 })).toBe(9 + 4_500 + 3);
});

it('warns only about apps whose processes all share one name', () => {
  const names = { pm2: ['a', 'a'], hosts: ['a', 'a', 'b'], single: ['a'] };
  const processes = Object.entries(names).flatMap(([app, own]) => own.map((instance) => ({ app, instance })));
  expect(findWarnings(processes)).toMatchObject([{ code: 'shared-name', apps: ['pm2'] }]);
});
