import type { AgentSettings } from '../settings/agent-settings';
import { selectDelivered } from './delivered-configs';
import { type DeliveredConfig, RunningValues } from './running-values';

const published = (text: string): DeliveredConfig => ({ text, version: 1 });
const candidate: DeliveredConfig = { text: 'new', version: 1, candidate: { key: 'env', rollout: 'r', attempt: 5 } };

describe('RunningValues', () => {
  let running: RunningValues;
  let isFinished: boolean;

  const write = (env: DeliveredConfig, unwrittenKeys: readonly string[] = []): boolean =>
    running.recordWrite(new Map([['env', env]]), new Set(unwrittenKeys));

  beforeEach(() => {
    isFinished = false;
    running = new RunningValues(
      () => 0,
      () => isFinished,
    );
    write(published('old'));
    running.recordLoad();
  });

  it('needs no restart once a change that it has not run is withdrawn', () => {
    write(candidate);
    expect([running.outdatedKeys, running.mayRunCandidate]).toEqual([['env'], false]);
    write(published('old'));
    expect([running.outdatedKeys, running.runsWithdrawnCandidate]).toEqual([[], false]);
  });

  it.each([
    ['halted', false],
    ['finished', true],
  ])('tells whether it runs a withdrawn candidate after a %s rollout and another change', (_end, hasFinished) => {
    write(candidate);
    running.recordLoad();
    isFinished = hasFinished;
    write(published('newer'));
    expect([running.outdatedKeys, running.runsWithdrawnCandidate]).toEqual([['env'], !hasFinished]);
  });

  it('needs a restart for a config whose file was not written when the service started', () => {
    write(published('new'), ['env']);
    running.recordLoad();
    write(published('new'));
    expect(running.outdatedKeys).toEqual(['env']);
  });

  it('needs a restart after the undo of a change that arrived just before the start', () => {
    running.recordChange(['env']);
    running.recordLoad();
    write(published('old'));
    expect(running.outdatedKeys).toEqual(['env']);
  });

  it('needs a reload for a doubted config until the next load, although it counts as tried', () => {
    running.markUncertain();
    expect([running.outdatedKeys, running.untriedKeys]).toEqual([['env'], []]);
    running.recordLoad();
    expect(running.outdatedKeys).toEqual([]);
  });
});

describe('selectDelivered', () => {
  const configs = new Map([
    ['env', published('{"A":1,"no name":2}')],
    ['other', published('{"no name":2}')],
    ['page', published('{"limits":{"b":2}}')],
  ]);
  const texts = (settings: Partial<AgentSettings>): readonly string[] => {
    const files = [{ key: 'page', path: 'page.json', format: 'json' }];
    const withFile = { files, envPolicy: { allowedNames: [], omitsUnsafe: false }, ...settings } as AgentSettings;
    return Array.from(selectDelivered(configs, withFile, false), ([key, { text }]) => `${key} ${text}`);
  };

  it('keeps only the files and variables, unless a restarted service can read from a port', () => {
    expect(texts({ restart: false })).toEqual(['page {"limits":{"b":2}}']);
    expect(texts({ restart: true })).toEqual(['env A=1', 'page {"limits":{"b":2}}']);
    expect(texts({ restart: true, port: { listen: '127.0.0.1:0', allowRemote: false } })).toHaveLength(3);
  });
});
