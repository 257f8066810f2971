// Random inputs for the operations.
import { type Cells, type Content, tagsOf, withCells } from './content';
import { type Config, minuteMs, type Project, secretNames } from './model';
import { type Item, patchItem, type RequestOptions } from './request-model';
import { people, type Scenario } from './scenario';

export interface Operation {
  /** How often it is chosen, relative to the others. */
  readonly weight: number;
  /** Adds no step if there is nothing to act on. */
  run(scenario: Scenario): Promise<unknown>;
}

/** All times are multiples of this, so that due work often coincides. */
export const slotMs = 5 * minuteMs;
/** Longer than the scheduler's pause before it retries a failed expiry, so that every step includes a retry. */
export const stepMs = 11_000;
/** These outlast any sequence. */
export const stages = [10, 100].map((percent) => ({ percent, seconds: 7 * 24 * 3_600 }));
export const hosts = ['old.example', 'new.example'];

export const choose = <T>({ random }: Scenario, list: readonly T[]): T => random.pick(list)!;
/** Prefers the last entries, which are more likely to be still relevant. */
export const chooseRecent = <T>({ random }: Scenario, list: readonly T[]): T | undefined =>
  random.pick(list.slice(-random.pick([1, 1, 3, 10])!));
export const slotAfter = (time: number, slots: number): number => (Math.floor(time / slotMs) + slots) * slotMs;

/** Prefers the config that was written last, because bugs hide where changes meet. */
export function aConfig(scenario: Scenario): Config {
  const written = scenario.model.changes.at(-1)?.writes[0]?.config;
  // Every write of a copy is refused, so the focus would never move on.
  const last = written?.source && scenario.random.happens(0.7) ? written.source : written;
  return last && !last.project.isDeleted && scenario.random.happens(scenario.focus)
    ? last
    : choose(scenario, scenario.model.configs);
}

export function anIntent(scenario: Scenario) {
  const isEmergency = scenario.random.happens(0.25);
  return {
    intent: { by: choose(scenario, [...people, 'ann', 'bob'] as const), isEmergency },
    fields: isEmergency ? { emergency: 'Outage' } : {},
  };
}

function someCells(scenario: Scenario, content: Content): Cells {
  const { random, steps } = scenario;
  const aCell = (): Cells =>
    choose(scenario, [
      { '/limit': random.below(4) },
      { '/limit': random.below(4) },
      { '/limit': content['/limit'] },
      { '/host': choose(scenario, hosts) },
      { '/password': choose(scenario, secretNames) },
      { '/retry/count': random.below(2) },
      { '/retry/delay': '/retry/delay' in content && random.happens(0.5) ? undefined : random.below(2) },
    ]);
  const tag = random.happens(0.5) ? random.pick(tagsOf(content)) : undefined;
  const tagCell = tag ? { [tag]: undefined } : { [`/tags/t${steps.length}`]: true };
  return { ...(random.happens(0.2) ? tagCell : aCell()), ...(random.happens(0.3) && aCell()) };
}

export function aContent(scenario: Scenario): Content {
  const schema = choose(scenario, ['open', 'bounded']);
  return {
    schema,
    '/limit': scenario.random.below(2),
    '/host': hosts[0],
    '/password': 'one',
    '/retry/count': 0,
    '/tags/a': true,
    '/tags/b': true,
  };
}

/** A creation, deletion, schema switch or whole new document. */
export function aWholeItem(scenario: Scenario, config: Config): Item {
  const { content } = config;
  if (!content) return { config, after: aContent(scenario) };
  if (scenario.random.happens(0.12)) return { config, after: undefined };
  const otherSchema = { schema: content['schema'] === 'open' ? 'bounded' : 'open' };
  return {
    config,
    after: withCells(content, scenario.random.happens(0.15) ? otherSchema : someCells(scenario, content)),
  };
}

const anItem = (scenario: Scenario, config: Config): Item =>
  config.content && scenario.random.happens(0.75)
    ? patchItem(config, someCells(scenario, config.content))
    : aWholeItem(scenario, config);

export function someItems(scenario: Scenario): Item[] {
  const first = aConfig(scenario);
  const others = scenario.model.configs.filter((other) => other !== first);
  return [first, ...(scenario.random.happens(0.3) ? [choose(scenario, others)] : [])].map((config) =>
    anItem(scenario, config),
  );
}

export function describeItems(items: readonly Item[]): string {
  const show = (cells: Cells): string =>
    Object.entries(cells)
      .map(([cell, value]) => `${cell}=${value}`)
      .join(' ');
  return items
    .map(
      ({ config, patch, after }) => `${config.name} ${patch ? `patch ${show(patch)}` : after ? show(after) : 'delete'}`,
    )
    .join(', ');
}

export const clockTime = ({ startedAt }: Scenario, time: number): string =>
  `minute ${Math.floor((time - startedAt) / minuteMs)}`;

export function someOptions(scenario: Scenario, hasStages = wantsStages(scenario)): RequestOptions {
  const { random, model, scheduledShare } = scenario;
  const publishAt = random.happens(scheduledShare) ? slotAfter(model.now, random.between(1, 3)) : undefined;
  const until = !hasStages && random.happens(0.6) ? slotAfter(publishAt ?? model.now, random.between(1, 4)) : undefined;
  return { publishAt, until, publishOnApproval: random.happens(0.6), hasStages };
}

export const wantsStages = ({ hasRollouts, random }: Scenario): boolean => hasRollouts && random.happens(0.3);

/** Sometimes repeats the current value. */
export function aSecretValue({ steps }: Scenario, project: Project, name: string): string {
  const current = project.secrets.get(name);
  return current !== undefined && steps.length % 5 === 0 ? current : `value-${steps.length}`;
}

/** Usually sets no option, so that the previous value is kept by default. */
export function aChoiceToKeep({ steps }: Scenario) {
  const keeps = steps.length % 4 !== 0;
  return { keeps, fields: keeps ? {} : { keepPrevious: false } };
}
