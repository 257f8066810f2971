import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { runInThisContext } from 'node:vm';
import recordedRules from './recorded-rules.json';
import { loadRules, readRuleCallFiles, replayRuleCalls, type Rule, type RuleCallFiles } from './rule-calls';

/** A rule that adds up failures in its ledger, and raises an alarm at a limit. */
const ruleSource = (weight: number): string => `({ ledger, failures }) => {
  const debt = (ledger?.debts.get('web') ?? 0) + ${weight} * failures;
  return { ledger: { debts: new Map([['web', debt]]) }, transitions: debt >= 6 ? ['worsened'] : [], writes: [] };
}`;

const rulesWith = (weight: number): ReadonlyMap<string, Rule> =>
  new Map([['stepWindow', runInThisContext(ruleSource(weight)) as Rule]]);

/** Records three steps with one failure each, in a process that has preloaded the recorder. */
function recordSteps(weight: number): RuleCallFiles {
  const directory = mkdtempSync(join(tmpdir(), 'rule-calls-'));
  try {
    const rulePath = join(directory, `${recordedRules.find(({ name }) => name === 'stepWindow')?.file}.js`);
    const env = { RULE_CALLS_DIR: join(directory, 'calls'), NODE_ID: 'node-1' };
    for (const folder of [dirname(rulePath), env.RULE_CALLS_DIR]) mkdirSync(folder, { recursive: true });
    writeFileSync(rulePath, `exports.stepWindow = ${ruleSource(weight)}`);
    const leader = `
      const { stepWindow } = require(${JSON.stringify(rulePath)});
      let ledger;
      for (let step = 0; step < 3; step++) ({ ledger } = stepWindow({ ledger, failures: 1 }));`;
    execFileSync(process.execPath, ['--require', join(__dirname, 'record-rules.cjs'), '--eval', leader], { env });
    return readRuleCallFiles(env.RULE_CALLS_DIR);
  } finally {
    rmSync(directory, { recursive: true });
  }
}

describe('the replay of recorded rule calls', () => {
  let files: RuleCallFiles;
  beforeAll(() => {
    files = recordSteps(1);
  });

  it('finds every recorded rule in the sources', () => {
    expect([...loadRules()].filter(([, rule]) => typeof rule !== 'function')).toEqual([]);
  });

  it('gives the same verdicts with the same rules', () => {
    expect(replayRuleCalls(files, rulesWith(1))).toEqual({ callCounts: new Map([['stepWindow', 3]]), differences: [] });
  });

  it('carries its own ledger along, so that a changed rule shows its effect over several steps', () => {
    expect(replayRuleCalls(files, rulesWith(2)).differences).toEqual([
      { at: expect.any(Number), path: 'stepWindow.transitions.0', recorded: undefined, replayed: 'worsened' },
    ]);
  });

  it('ignores the last call if the node was killed while writing it', () => {
    const truncated = new Map([...files].map(([name, bytes]) => [name, bytes.subarray(0, -1)]));

    expect(replayRuleCalls(truncated, rulesWith(1)).callCounts.get('stepWindow')).toBe(2);
  });
});
