import { join } from 'node:path';
import type { PageOfActivityDto } from '../../../apps/server/src/views/activity/activity.dto';
import type { TestedProject } from '../../cluster/clients/config-client';
import { Rollout } from '../../cluster/clients/rollout';
import type { ClusterOfProcesses } from '../../cluster/processes/cluster-of-processes';
import { Program } from '../../support/processes/program';
import type { ConfigValue, Outcome, Plan, Publish, Stage } from '../world';
import { cgPath } from './setups';

/** The API's statuses for a well-formed request that the product does not allow now. */
const refusalPattern = /: (403|404|409|422) /;

/** The person who changes the configs through the API, and follows each rollout with `cg`. */
export class Operator {
  /** The `cg rollout status --follow` of each rollout, by its ID. */
  readonly #followers = new Map<string, Program>();

  constructor(
    private readonly cluster: ClusterOfProcesses,
    private readonly project: TestedProject,
    private readonly plan: Plan,
    private readonly directory: string,
  ) {}

  get rolloutIds(): readonly string[] {
    return [...this.#followers.keys()];
  }

  exitCodeOf(rolloutId: string): number | undefined {
    return this.#followers.get(rolloutId)?.child.exitCode ?? undefined;
  }

  publish({ key, edit, effect, removes = [], stages }: Publish): Promise<Outcome> {
    return unlessRefused(async () => {
      const { projectId } = this.project;
      const config = await this.cluster.admin.do('GET', `/v1/projects/${projectId}/configs/${key}`);
      const keptFields = Object.entries(config['content'] as ConfigValue).filter(([name]) => !removes.includes(name));
      const content = { ...Object.fromEntries(keptFields), [edit]: effect };
      const items = [{ projectId, key, operation: 'update', expectedVersion: config['version'], content }];
      const change = { title: edit, items };
      return stages ? this.#rollOut(change, stages) : this.#apply({ ...change, ...this.#emergency });
    });
  }

  undo(index: number): Promise<Outcome> {
    return unlessRefused(() => this.#undo(index, this.#emergency));
  }

  restore(): Promise<Outcome> {
    return unlessRefused(async () => {
      const { admin } = this.cluster;
      const path = `/v1/projects/${this.project.projectId}/restorations`;
      const { items } = await admin.do('POST', path, { lastGood: true });
      if ((items as readonly unknown[]).length > 0)
        return this.#apply({ title: 'Restore the last good values', isRollback: true, items });

      const worse = (await admin.do('GET', '/v1/activity?worse=true')) as unknown as PageOfActivityDto;
      const { suspects = [], lessLikely = [] } = worse.items[0]?.health ?? {};
      const [index] = [...suspects, ...lessLikely];
      return index === undefined ? { refusal: 'The banner offers nothing.' } : this.#undo(index, {});
    });
  }

  async close(): Promise<void> {
    await Promise.all(this.#followers.values().map((follower) => follower.stop()));
  }

  get #emergency(): object {
    return this.plan.requiresStages ? { emergency: 'It cannot wait for the stages.' } : {};
  }

  async #undo(index: number, intent: object): Promise<Outcome> {
    const { items, reverts } = await this.cluster.admin.do('POST', `/v1/activity/${index}/undo`, {});
    if ((items as readonly unknown[]).length === 0) return { refusal: 'None of this change is left.' };
    return this.#apply({ title: 'Undo', items, reverts, ...intent });
  }

  async #apply(changeset: object): Promise<Outcome> {
    const { index } = await this.cluster.admin.do('POST', '/v1/changesets', changeset);
    return { index: Number(index) };
  }

  async #rollOut(change: object, stages: readonly Stage[]): Promise<Outcome> {
    const { id } = await Rollout.start(this.cluster.admin, { ...change, stages });
    this.#follow(id);
    return { rollout: id };
  }

  #follow(rolloutId: string): void {
    const env = {
      HOME: this.directory,
      CG_URL: this.cluster.nodes[0]?.url,
      CG_TOKEN: this.cluster.admin.authorization['authorization']?.replace('Bearer ', ''),
    };
    const logFile = join(this.directory, `rollout-${rolloutId}.log`);
    const args = [cgPath, 'rollout', 'status', rolloutId, '--follow'];
    this.#followers.set(rolloutId, new Program(process.execPath, args, { env, logFile, sharesSession: true }));
  }
}

async function unlessRefused(act: () => Promise<Outcome>): Promise<Outcome> {
  try {
    return await act();
  } catch (error) {
    if (error instanceof Error && refusalPattern.test(error.message)) return { refusal: error.message };
    throw error;
  }
}
