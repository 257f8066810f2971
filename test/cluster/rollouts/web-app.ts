import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { rankOf } from '../../../apps/server/src/safety/rollouts/rule/cuts.rules';
import { eventually } from '../../support/common/eventually';
import { hasEnded, Rollout } from '../clients/rollout';
import { stopWithProject } from './mixed-builds';
import type { StagedProject } from './staged-project';

export type Fault = 'none' | 'errors' | 'some errors' | 'refusals' | 'stalls';

export interface WebAppOptions {
  /** The paths of the library builds. */
  readonly libraries: { readonly holder: string; readonly control: string };
  readonly fault?: Fault;
  readonly firstStageSeconds?: number;
  readonly ignore?: readonly string[];
  /** Defaults to all nodes. */
  readonly urls?: readonly string[];
}

interface WebService {
  readonly child: ChildProcess;
  /** The origin of the value behind each response. */
  readonly origins: readonly string[];
}

const requestIntervalMs = 100;
/** Enough to give the app a baseline. */
const earlierRequests = 100;

/** Starts a service, and sends it requests until it is stopped. */
async function startWebService(library: string, options: object): Promise<WebService> {
  const child = fork(join(__dirname, 'web-service.cjs'), [library, JSON.stringify(options)], { execArgv: [] });
  const exited = once(child, 'exit');
  stopWithProject(() => (child.kill('SIGKILL'), exited));
  const [port] = await Promise.race([once(child, 'message'), exited]);
  if (child.exitCode !== null) throw new Error(`the service exited with ${child.exitCode}`);

  const origins: string[] = [];
  async function sendRequests(): Promise<void> {
    while (child.connected && !child.killed) {
      const origin = await fetch(`http://127.0.0.1:${port}/orders`)
        .then((response) => response.text())
        .catch(() => undefined);
      if (origin !== undefined) origins.push(origin);
      await wait(requestIntervalMs);
    }
  }
  const sending = sendRequests();
  stopWithProject(() => sending);
  return { child, origins };
}

const valuesOf = ({ origins }: WebService): readonly string[] =>
  origins.filter((origin, position) => origin !== origins[position - 1]);

/** An app of two HTTP services under load, and a running rollout of its config. */
export class WebApp {
  private constructor(
    readonly rollout: Rollout,
    private readonly holder: WebService,
    private readonly control: WebService,
  ) {}

  static async rollOut(staged: StagedProject, app: string, options: WebAppOptions): Promise<WebApp> {
    const { admin, nodes } = staged.cluster;
    const { libraries, fault = 'none', firstStageSeconds = 20, ignore, urls = nodes.map(({ url }) => url) } = options;
    const stages = [
      { percent: 50, seconds: firstStageSeconds },
      { percent: 100, seconds: 10 },
    ];
    await staged.createConfig(app);
    const rollout = await Rollout.open(admin, { ...staged.toRequest(app, stages), ignore });

    const rank = (instance: string): number => rankOf(rollout.id, { app, instance });
    const [holderName, controlName] = ['pod-0', 'pod-1'].sort((a, b) => rank(a) - rank(b));
    const connection = { urls, apiKey: staged.project.apiKey, app, keys: [app], waitMs: 60_000 };
    const holder = await startWebService(libraries.holder, { ...connection, instance: holderName });
    const control = await startWebService(libraries.control, { ...connection, instance: controlName });
    const webApp = new WebApp(rollout, holder, control);
    webApp.setFault(fault);
    await eventually(`${app} has a baseline`, () => control.origins.length >= earlierRequests);

    await rollout.start();
    await eventually(`the holder of ${app} uses the candidate`, () => holder.origins.includes('candidate'));
    return webApp;
  }

  setFault(fault: Fault): void {
    for (const { child } of [this.holder, this.control]) child.send(fault);
  }

  async waitForWork(seconds: number): Promise<void> {
    const { origins } = this.holder;
    const count = origins.length + (seconds * 1_000) / requestIntervalMs;
    await eventually(`the holder has sent ${count} responses`, () => origins.length >= count);
  }

  /** Waits until only the evidence against the change keeps the first stage from passing. */
  async waitUntilOverdue(evidence: RegExp): Promise<void> {
    const isOverdue = ({ stageEndsAt, waitingFor }: RolloutDto): boolean =>
      Date.parse(stageEndsAt) < Date.now() && evidence.test(waitingFor ?? '');
    const rollout = await this.rollout.until('is overdue', (it) => hasEnded(it) || isOverdue(it));
    expect(rollout).toMatchObject({ state: 'running', stage: 1 });
  }

  /** The change must never have reached the control. */
  async expectHalt(reason: RegExp): Promise<void> {
    const rollout = await this.rollout.untilEnded();
    expect(rollout).toMatchObject({ state: 'halted', stage: 1, reason: expect.stringMatching(reason) });
    await eventually('the holder has dropped the candidate', () => this.holder.origins.at(-1) === 'initial');
    expect(valuesOf(this.control)).toEqual(['initial']);
  }

  /** Both services must have switched exactly once. */
  async expectFinish(): Promise<void> {
    const rollout = await this.rollout.untilEnded();
    expect(rollout).toMatchObject({ state: 'finished', reason: null });
    for (const service of [this.holder, this.control]) expect(valuesOf(service)).toEqual(['initial', 'candidate']);
  }
}
