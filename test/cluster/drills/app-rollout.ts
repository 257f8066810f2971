import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import type { Rollout } from '../clients/rollout';
import type { App } from './apps';
import type { Deployment, Plan } from './deployment';
import type { DrillResult } from './drill';
import type { SupervisedService } from './supervised-service';

const timeoutMs = 720_000;

/** A rollout of one app's config, with assertions about its end. */
export class AppRollout {
  private constructor(
    private readonly deployment: Deployment,
    private readonly app: App,
    private readonly revision: string,
    private readonly rollout: Rollout,
  ) {}

  static async start(deployment: Deployment, app: App, fields = {}, plan: Partial<Plan> = {}): Promise<AppRollout> {
    const revision = randomUUID();
    const rollout = await deployment.startRollout({ apps: [app], revision, fields }, { seconds: 15, ...plan });
    return new AppRollout(deployment, app, revision, rollout);
  }

  /** The instances that have loaded the change. */
  get touched(): readonly SupervisedService[] {
    return this.deployment.servicesOf([this.app]).filter((service) => service.hasLoaded(this.revision));
  }

  /** Also returns at the end of the rollout, or after a timeout. */
  untilStage(stage: number): Promise<RolloutDto> {
    return this.rollout.pollUntilStage(stage, timeoutMs, 2_000);
  }

  async halt(): Promise<void> {
    await this.rollout.control('halt');
  }

  async expectHalt(expected: RegExp, maxStage = 1): Promise<DrillResult> {
    const { stage, reason, startedAt, endedAt } = await this.#expectEnd('halted');
    const summary = `halted in stage ${stage}: ${reason}`;
    assert(stage <= maxStage && expected.test(reason ?? ''), summary);
    const haltMs = Date.parse(endedAt ?? '') - Date.parse(startedAt);
    return { touched: this.touched.length, haltMs, summary, failures: [] };
  }

  async expectFinish(expectedUntried?: RegExp): Promise<DrillResult> {
    const { untried } = await this.#expectEnd('finished');
    const summary = ['finished.', ...untried.map(({ message }) => message)].join(' ');
    if (expectedUntried) assert.match(summary, expectedUntried);
    return { touched: this.touched.length, summary, failures: [] };
  }

  async #expectEnd(expected: 'halted' | 'finished'): Promise<RolloutDto> {
    const rollout = await this.untilStage(Infinity);
    const { state, stage, reason, waitingFor, endedAt } = rollout;
    // Release the config for the next drill.
    if (endedAt === null) await this.halt();
    assert(state === expected, `${state} in stage ${stage}: ${reason ?? waitingFor}`);
    const isPublished = (await this.deployment.config(this.app)).content.revision === this.revision;
    assert(isPublished === (state === 'finished'), `${state}, but the wrong value is published`);
    return rollout;
  }
}
