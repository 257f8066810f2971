// The operations that remove versions, and the reads that show whether a version is still there.
import { ok } from 'node:assert';
import { expectEqual } from './checks';
import { toDocument, withTagsByAge } from './content';
import { aConfig, choose, chooseRecent, clockTime, type Operation } from './generators';
import { type Config, type Model, type Project, refuse, type Version } from './model';
import type { Page } from './node-view';
import { erase, isPastRetention, pruneDeletions, versionsInUse, versionsPossiblyInUse } from './retention-model';
import type { Scenario } from './scenario';

interface Revision {
  readonly version: number;
  readonly content?: { readonly tags: readonly string[] } | null;
  readonly contentRemoved?: Version['removed'];
}

/** Ignores the order of the list, which the model takes from the node only for current versions. */
function expectRevision(scenario: Scenario, config: Config, version: number, revision: Revision): void {
  const { content, removed } = config.versions[version]!;
  const tags = revision.content?.tags.toSorted((one, other) => one.localeCompare(other, 'en', { numeric: true }));
  expectEqual(
    `Version ${version} of ${config.name}`,
    [revision.version, revision.contentRemoved, revision.content && { ...revision.content, tags }],
    [version, removed, removed ? undefined : content ? toDocument(withTagsByAge(content)!, scenario.referTo) : null],
  );
}

async function listRevisions(scenario: Scenario, config: Config): Promise<readonly Revision[]> {
  if (config.version === 0) return [];
  const path = `${scenario.pathOf(config)}/revisions?limit=200`;
  const { items } = await scenario.call<Page<Revision>>('cat', 'GET', path);
  expectEqual(`The number of versions of ${config.name}`, items.length, config.version);
  return items;
}

/** Checks that the node still has every content that the model has not marked as removed, and no other. */
export async function checkHistory(scenario: Scenario, config: Config): Promise<void> {
  for (const revision of await listRevisions(scenario, config))
    expectRevision(scenario, config, revision.version, revision);
}

/** This holds after every step, so a write cannot start to depend on a removed version either. */
export function requireUsedVersionsKept({ model }: Scenario): void {
  const reasons = versionsInUse(model);
  for (const { name, versions } of model.allProjects.flatMap(({ configs }) => configs))
    for (const [number, version] of versions.entries())
      ok(
        !version.removed || !reasons.has(version),
        `Version ${number} of ${name} was ${version.removed}, but is needed for ${reasons.get(version)}`,
      );
}

export function setRetention(scenario: Scenario, project: Project): Promise<unknown> {
  const policy = { versions: choose(scenario, [1, 1, 1, 2, 4]), days: scenario.random.happens(0.1) ? 1 : 0 };
  const retention = scenario.random.happens(0.1) ? undefined : policy;
  return scenario.perform(
    `set the retention of ${project.name} to ${JSON.stringify(retention) ?? 'off'}`,
    ['root', 'PUT', `${scenario.pathOf(project)}/retention`, retention ?? { versions: null, days: null }],
    () => (project.retention = retention),
  );
}

/** Lists the unused versions that have been copied, which a random choice would rarely hit. */
function findErasableOrigins(model: Model): { config: Config; versions: Version[] }[] {
  const inUse = versionsInUse(model);
  const origins = new Set(model.configs.flatMap(({ versions }) => versions.map(({ origin }) => origin)));
  const isErasable = (version: Version): boolean =>
    origins.has(version) && !inUse.has(version) && version.removed !== 'erased';
  return model.configs
    .map((config) => ({ config, versions: config.versions.filter(isErasable) }))
    .filter(({ versions }) => versions.length > 0);
}

export const retentionOperations: Readonly<Record<string, Operation>> = {
  retention: { weight: 2, run: (scenario) => setRetention(scenario, aConfig(scenario).project) },

  prune: {
    weight: 16,
    async run(scenario) {
      const { model, node, steps } = scenario;
      steps.push('prune');
      await node.prune();
      for (const config of model.configs)
        pruneDeletions(model, config, (version) => node.hasRemoved(scenario.idOf(config.project), config.key, version));
      const possiblyInUse = versionsPossiblyInUse(model);
      for (const config of model.configs)
        for (const revision of await listRevisions(scenario, config)) {
          const version = config.versions[revision.version]!;
          const name = `version ${revision.version} of ${config.name}`;
          if (version.content && !version.removed && isPastRetention(model, config, revision.version)) {
            ok(revision.contentRemoved ?? possiblyInUse.has(version), `The unused ${name} was not pruned`);
            if (revision.contentRemoved) {
              version.removed = 'pruned';
              steps.push(`${steps.pop()} [${name}]`);
            }
          }
          expectRevision(scenario, config, revision.version, revision);
        }
    },
  },

  erase: {
    weight: 8,
    async run(scenario) {
      const { model } = scenario;
      const copied = scenario.hasLinks ? scenario.random.pick(findErasableOrigins(model)) : undefined;
      const config = copied?.config ?? aConfig(scenario);
      const candidates =
        copied?.versions ?? config.versions.filter(({ content, removed }) => content && removed !== 'erased');
      if (candidates.length === 0) return;
      const chosen = [choose(scenario, candidates)];
      if (scenario.random.happens(0.4)) chosen.push(chooseRecent(scenario, candidates)!);
      const versions = [...new Set(chosen)].map((version) => config.versions.indexOf(version));
      await scenario.perform(
        `erase versions ${versions.join(', ')} of ${config.name}`,
        ['root', 'POST', `${scenario.pathOf(config)}/erasures`, { versions }],
        (status) => {
          const inUse = status === 409 ? versionsPossiblyInUse(model) : versionsInUse(model);
          const isChosen = (version: Version): boolean =>
            chosen.some((each) => each === version || each === version.origin);
          // This includes former copies.
          const reached = model.allProjects
            .flatMap(({ configs }) => configs)
            .filter((each) => each.versions.some(isChosen));
          if (reached.some((each) => each.versions.some((version) => isChosen(version) && inUse.has(version))))
            refuse('in use');
          for (const each of reached)
            erase(
              each,
              each.versions.flatMap((version, number) => (isChosen(version) ? number : [])),
            );
        },
      );
      const copies = model.configs.filter((other) =>
        other.versions.some(({ origin }) => origin && chosen.includes(origin)),
      );
      for (const each of [config, ...copies]) await checkHistory(scenario, each);
    },
  },

  /** Releases the versions that emergency changes keep. A deleted project would hide some of those changes. */
  acknowledge: {
    weight: 8,
    async run(scenario) {
      const { model, steps } = scenario;
      const flagged = model.changes.filter(({ isFlagged }) => isFlagged);
      if (flagged.length === 0 || model.allProjects.some(({ isDeleted }) => isDeleted)) return;
      // The user `root` is never on a list of approvers, and only listed users can acknowledge.
      if (flagged.some(({ projects }) => projects.some(({ approvers }) => approvers.length > 0))) return;
      steps.push('acknowledge all emergency changes');
      const path = '/v1/requests?limit=100&only=active';
      const { items } = await scenario.call<Page<{ id: string; emergency: string | null }>>('cat', 'GET', path);
      for (const { id, emergency } of items)
        if (emergency !== null) await scenario.call('root', 'POST', `/v1/requests/${id}/seen`, {});
      for (const change of flagged) change.isFlagged = false;
    },
  },

  readAtTime: {
    weight: 8,
    async run(scenario) {
      const config = aConfig(scenario);
      const change = chooseRecent(scenario, scenario.model.changes);
      if (!change) return;
      const { at } = change.writes[0]!;
      const version = config.versionAt(at);
      const path = `${scenario.pathOf(config)}?at=${new Date(at).toISOString()}`;
      const { status, body } = await scenario.send<Revision>('cat', 'GET', path);
      scenario.steps.push(`read ${config.name} at ${clockTime(scenario, at)} -> ${status}`);
      expectEqual('The status', status, version.removed ? 410 : version.content ? 200 : 404);
      if (status === 200) expectRevision(scenario, config, config.versions.indexOf(version), body);
    },
  },
};
