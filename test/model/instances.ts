import { ok } from 'node:assert';
import { isDeepStrictEqual } from 'node:util';
import { eventually } from '../support/common/eventually';
import { type OfferedRollout, RolloutHolder } from '../support/safety/rollout-holder';
import { toDocument } from './content';
import type { Config, Project, Write } from './model';
import type { Rollout } from './rollout-model';
import { Rotation } from './rotation-model';
import type { Scenario } from './scenario';

const offerTimeoutMs = 60_000;

/** One healthy instance for each config, which watches only that key. */
export class Instances {
  readonly #holders = new Map<Config, RolloutHolder>();
  /** The configs that each attempt reached at its start, and their instances then. An attempt has its own `writes`. */
  readonly #audiences = new WeakMap<readonly Write[], ReadonlyMap<Config, RolloutHolder | undefined>>();

  constructor(private readonly scenario: Scenario) {}

  async connect(project: Project): Promise<void> {
    const { node, projects } = this.scenario;
    for (const config of project.configs) {
      const options = { instance: config.key, keys: config.key };
      this.#holders.set(config, await RolloutHolder.connect(node.url, projects.get(project)!.apiKey, options));
    }
    project.hasInstances = true;
  }

  async disconnect(project: Project): Promise<void> {
    for (const config of project.configs) {
      await this.#holders.get(config)?.crash();
      this.#holders.delete(config);
    }
    project.hasInstances = false;
  }

  async reject({ writes }: Rollout): Promise<void> {
    // An instance of a consumer comes first, if there is one.
    const configs = [...writes.flatMap(({ config }) => config.copies), ...writes.map(({ config }) => config)];
    const holder = configs.map((config) => this.#holders.get(config)).find((each) => each?.held);
    ok(holder, 'No instance holds the candidates');
    const status = await holder.reject('The value is wrong.');
    ok(status === 204, `The rejection returned ${status}`);
    holder.status = 'healthy';
  }

  /** Waits until each stream offers what the model expects. */
  async check(): Promise<void> {
    for (const [config, holder] of this.#holders) {
      const { name, key } = config;
      const { project, rollout, candidate } = config.source ?? config;
      const rotation = rollout instanceof Rotation ? rollout : undefined;
      const request = rollout instanceof Rotation ? undefined : rollout?.request;
      const ids = request ? this.scenario.requests.get(request) : rotation?.ids;
      const candidates = candidate && [
        { key, hasSecrets: true, content: toDocument(candidate, (rotation ?? project).resolve) },
      ];
      // The design does not say where an undo puts a restored list entry.
      const comparable = (offers: readonly object[]): unknown =>
        JSON.parse(JSON.stringify(offers), (field, value: unknown) =>
          field === 'tags' && request?.options.reverts ? (value as string[]).sort() : value,
        );
      const offering = (items: unknown): unknown => comparable(ids ? [{ id: ids.id, candidates: items }] : []);
      const offers = { holder: offering(candidates), control: offering([]), none: [] };
      await eventually(
        `the stream of ${name} offers ${JSON.stringify(offers.holder)}`,
        (seen) => {
          const actual = seen(comparable(holder.offered.map(({ id, candidates }) => ({ id, candidates }))));
          return this.#allowedRolesOf(config).some((role) => isDeepStrictEqual(actual, offers[role]));
        },
        offerTimeoutMs,
      );
      requireNoOfferAfterEnd(name, holder);
    }
  }

  #allowedRolesOf(config: Config): readonly ('holder' | 'control' | 'none')[] {
    const { rollout } = config.source ?? config;
    if (!rollout) return ['none'];
    const audience = this.#audienceOf(rollout.writes);
    const isUnlinked = (member: Config): boolean => (member.source ?? member).rollout !== rollout;
    // A consumer leaves a rollout as a whole.
    const members = [...audience.keys()];
    if (members.some((member) => member.project === config.project && isUnlinked(member))) return ['none'];
    const hasReconnected = (member: Config): boolean => audience.get(member) !== this.#holders.get(member);
    if (hasReconnected(config)) return ['holder', 'control', 'none'];
    // An instance may be a control only while another one holds the candidates, or has left with them.
    const mayHold = (member: Config): boolean =>
      isUnlinked(member) || hasReconnected(member) || Boolean(audience.get(member)?.held);
    return members.some((member) => member !== config && mayHold(member)) ? ['holder', 'control'] : ['holder'];
  }

  #audienceOf(writes: readonly Write[]): ReadonlyMap<Config, RolloutHolder | undefined> {
    const configs = writes.flatMap(({ config }) => [config, ...config.copies]);
    const audience =
      this.#audiences.get(writes) ?? new Map(configs.map((config) => [config, this.#holders.get(config)]));
    this.#audiences.set(writes, audience);
    return audience;
  }
}

/** This also covers the events between two steps, and does not use the model. */
function requireNoOfferAfterEnd(name: string, { stream }: RolloutHolder): void {
  const attempts = stream.events
    .filter(({ event }) => event === 'candidates')
    .map(({ data }) => (data as { rollouts: OfferedRollout[] }).rollouts.find(({ halted }) => !halted)?.attempt);
  ok(
    attempts.every((attempt, n) => !attempt || attempt === attempts[n - 1] || attempts.indexOf(attempt) === n),
    `The stream of ${name} offered a rollout again after it had ended`,
  );
}
