import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import type { ChangeHealthDto } from '../../../apps/server/src/safety/change-health/api/change-health.dto';
import { poll } from '../../support/common/poll';
import type { App } from './apps';
import type { Deployment } from './deployment';
import { formatSeconds } from './drill';

type Health = ChangeHealthDto | undefined;

interface ActivityEntry {
  readonly index: number;
  readonly health: Health;
}

const timeoutMs = 180_000;
/** A failure continues for this long after its verdict, so that a false recovery would show. */
const failureMs = 60_000;

const wasBlamed = (health: Health): boolean => health?.state === 'worse' || health?.state === 'recovered';

async function readActivity(project: Deployment, query: string): Promise<ActivityEntry> {
  const { items } = await project.cluster.admin.do('GET', `/v1/activity?${query}`);
  const [entry] = items as readonly ActivityEntry[];
  assert(entry, `no activity for ${query}`);
  return entry;
}

/** A published change, with assertions about its health. */
export class WatchedChange {
  private constructor(
    private readonly project: Deployment,
    private readonly index: number,
  ) {}

  static async publish(project: Deployment, app: App, fields: object): Promise<WatchedChange> {
    const items = await project.itemsOf({ apps: [app], revision: randomUUID(), fields });
    await project.cluster.admin.do('POST', '/v1/changesets', { title: 'Drill', items });
    return WatchedChange.latest(project);
  }

  static async latest(project: Deployment): Promise<WatchedChange> {
    const { index } = await readActivity(project, `projectId=${project.projectId}`);
    return new WatchedChange(project, index);
  }

  async undo(): Promise<void> {
    const { admin } = this.project.cluster;
    const { items, reverts } = await admin.do('POST', `/v1/activity/${this.index}/undo`, {});
    await admin.do('POST', '/v1/changesets', { title: 'Undo', items, reverts });
  }

  /** Expects this change to be the first suspect until the fix, which is not blamed. Resolves with a summary. */
  async expectWorseUntil(signal: RegExp, publishFix: () => Promise<unknown>): Promise<string> {
    const startedAt = performance.now();
    const worse = await this.#until(wasBlamed);
    const detectionMs = performance.now() - startedAt;
    assert(worse?.state === 'worse' && worse.suspects[0] === this.index, `not blamed: ${JSON.stringify(worse)}`);
    assert.match(worse.apps[0]?.signal ?? '', signal);
    const later = await this.#until((health) => health?.state !== 'worse', failureMs);
    assert(later?.state === 'worse', `changed without a fix: ${JSON.stringify(later)}`);

    await publishFix();
    const fixedAt = performance.now();
    const recovered = await this.#until((health) => health?.state !== 'worse');
    const recoveryMs = performance.now() - fixedAt;
    assert(recovered?.state === 'recovered', `not recovered: ${JSON.stringify(recovered)}`);
    const fix = await WatchedChange.latest(this.project);
    assert(!wasBlamed(await fix.#health()), 'the fix was blamed');
    return `worse after ${formatSeconds(detectionMs)}, recovered ${formatSeconds(recoveryMs)} after the fix: ${worse.message}`;
  }

  /** Expects an alarm for a failure after a change that has been tested, and its end after the fix. Resolves with a summary. */
  async expectLessLikelyUntil(publishFix: () => Promise<unknown>): Promise<string> {
    const findFailure = (health: Health): string | undefined => health?.apps[0]?.unexplainedFailure;
    const failing = await this.#until((health) => findFailure(health) !== undefined);
    assert(
      failing?.lessLikely?.[0] === this.index && !wasBlamed(failing),
      `not less likely: ${JSON.stringify(failing)}`,
    );
    await publishFix();
    const recovered = await this.#until((health) => findFailure(health) === undefined);
    assert(findFailure(recovered) === undefined, `not recovered: ${JSON.stringify(recovered)}`);
    return `announced, with the change as a less likely cause: ${findFailure(failing)}`;
  }

  /** Expects that work is measured for this long, and that the change was never blamed. Resolves with a summary. */
  async expectHealthyFor(ms: number): Promise<string> {
    const health = await this.#until((current) => wasBlamed(current) || (current?.healthyMs ?? 0) >= ms);
    assert(health && !wasBlamed(health) && health.healthyMs >= ms, `not healthy: ${JSON.stringify(health)}`);
    return `not blamed, and healthy for ${formatSeconds(health.healthyMs)}`;
  }

  async #health(): Promise<Health> {
    return (await readActivity(this.project, `index=${this.index}`)).health;
  }

  #until(isDone: (health: Health) => boolean, waitMs = timeoutMs): Promise<Health> {
    return poll(() => this.#health(), isDone, waitMs, 4_000);
  }
}
