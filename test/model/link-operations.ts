// The operations on shares and links. Any project can own a config or link one, including the environments.
import { isSame } from './content';
import { aConfig, anIntent, choose, type Operation } from './generators';
import { keep, link, share, unlink, unshare } from './link-model';
import type { Config, Person } from './model';
import type { Scenario } from './scenario';

type Pair = readonly [source: Config, target: Config];

const sharedPairs = ({ model }: Scenario): Pair[] =>
  model.configs.flatMap((source) => Array.from(source.shares.keys(), (target) => [source, target] as const));

/** One end is usually the config that was written last. */
function aPair(scenario: Scenario): Pair {
  const config = aConfig(scenario);
  const others = scenario.model.configs.filter((other) => other !== config && other.key === config.key);
  const other = choose(scenario, others);
  return config.content && scenario.random.happens(0.6) ? [config, other] : [other, config];
}

/** Prefers a share for which the action makes sense. */
function aSharedPair(scenario: Scenario, isSensible: (pair: Pair) => boolean): Pair | undefined {
  return scenario.random.happens(0.1)
    ? aPair(scenario)
    : scenario.random.pick(sharedPairs(scenario).filter(isSensible));
}

/** The target can take the source's value without a change, unless their secrets differ. */
function aMatchingPair({ model, random }: Scenario): Pair | undefined {
  const pairs = model.configs.flatMap((source) => model.configs.map((target) => [source, target] as const));
  return random.pick(
    pairs.filter(
      ([source, target]) =>
        source !== target &&
        source.key === target.key &&
        source.content &&
        !source.source &&
        !target.source &&
        (!target.content || isSame(source.content, target.content)),
    ),
  );
}

const isLinked = ([source, target]: Pair): boolean => target.source === source;

const sharePath = (scenario: Scenario, [{ project, key }, target]: Pair): string =>
  `${scenario.pathOf(project)}/shares/${key}/${scenario.idOf(target.project)}`;

const linkPath = (scenario: Scenario, { project, key }: Config): string => `${scenario.pathOf(project)}/links/${key}`;

const performShare = (scenario: Scenario, [source, target]: Pair, by: Person): Promise<unknown> =>
  scenario.perform(
    `share ${source.name} with ${target.project.name}`,
    [by, 'PUT', sharePath(scenario, [source, target])],
    () => share(source, target, by),
  );

const performLink = (scenario: Scenario, [source, target]: Pair, by: Person): Promise<unknown> =>
  scenario.perform(
    `link ${target.name} to ${source.name}`,
    [by, 'PUT', linkPath(scenario, target), { sourceProjectId: scenario.idOf(source.project) }],
    () => link(scenario.model, source, target, by),
  );

export const linkOperations: Readonly<Record<string, Operation>> = {
  share: { weight: 4, run: (scenario) => performShare(scenario, aPair(scenario), anIntent(scenario).intent.by) },

  shareAndLink: {
    weight: 8,
    async run(scenario) {
      const pair = aMatchingPair(scenario);
      if (pair && (await performShare(scenario, pair, 'ann'))) await performLink(scenario, pair, 'bob');
    },
  },

  link: {
    weight: 6,
    async run(scenario) {
      const pair = aSharedPair(scenario, (each) => !isLinked(each) && !each[1].project.isDeleted);
      if (pair) await performLink(scenario, pair, anIntent(scenario).intent.by);
    },
  },

  unlink: {
    weight: 2,
    async run(scenario) {
      const [, copy] = aSharedPair(scenario, (pair) => isLinked(pair) && !pair[1].project.isDeleted) ?? [];
      if (!copy) return;
      const { intent } = anIntent(scenario);
      const path = `${linkPath(scenario, copy)}?confirm=true${intent.isEmergency ? '&emergency=Outage' : ''}`;
      await scenario.perform(`unlink ${copy.name}`, [intent.by, 'DELETE', path], () =>
        unlink(scenario.model, copy, intent),
      );
    },
  },

  unshare: {
    weight: 2,
    async run(scenario) {
      const pair = aSharedPair(scenario, () => true);
      if (!pair) return;
      const [source, target] = pair;
      const { by } = anIntent(scenario).intent;
      await scenario.perform(
        `stop sharing ${source.name} with ${target.project.name}`,
        [by, 'DELETE', `${sharePath(scenario, pair)}?confirm=true`],
        () => unshare(scenario.model, source, target, by),
      );
    },
  },
};

export const keepCopy: Operation = {
  weight: 6,
  async run(scenario) {
    const [, copy] = aSharedPair(scenario, (pair) => isLinked(pair) && !pair[1].project.isDeleted) ?? [];
    if (!copy) return;
    const { intent } = anIntent(scenario);
    const path = `${linkPath(scenario, copy)}?keep=true${intent.isEmergency ? '&emergency=Outage' : ''}`;
    await scenario.perform(`unlink and keep ${copy.name}`, [intent.by, 'DELETE', path], () =>
      keep(scenario.model, copy, intent),
    );
  },
};

/** Starts the sequence with a link, so that it does not spend its steps on that. */
export async function prepareLink(scenario: Scenario): Promise<void> {
  const { allProjects } = scenario.model;
  const configs = allProjects.map((project) => project.configs[0]!);
  const pair = [choose(scenario, configs.slice(0, -1)), configs.at(-1)!] as const;
  await performShare(scenario, pair, 'ann');
  await performLink(scenario, pair, 'bob');
}

/** A project whose configs are linked cannot be deleted. */
export async function removeLinks(scenario: Scenario): Promise<void> {
  for (const pair of sharedPairs(scenario)) {
    await scenario.send('root', 'DELETE', `${linkPath(scenario, pair[1])}?confirm=true&emergency=Done`);
    await scenario.send('root', 'DELETE', `${sharePath(scenario, pair)}?confirm=true`);
  }
}
