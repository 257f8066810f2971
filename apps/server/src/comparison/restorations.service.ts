import { Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { lastVersionOf } from '../changesets/changeset.rules';
import type { Proposal } from '../changesets/proposed-changes';
import { ProposedChanges } from '../changesets/proposed-changes';
import type { WantedChange } from '../changesets/wanted-change';
import { inGroups } from '../common/groups';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigVersions } from '../configs/config-versions';
import type { ConfigEntity } from '../configs/config.entity';
import { configs, configTombstones } from '../configs/configs.table';
import type { ConfigThen } from '../configs/past/configs-then';
import { ConfigsThen } from '../configs/past/configs-then';
import type { KeyThen, ProjectThen } from '../configs/past/keys-then';
import { firstOf, keysThen, keyThen, sideBySide } from '../configs/past/keys-then';
import type { PastMoment } from '../configs/past/past-moments';
import { PastMoments } from '../configs/past/past-moments';
import { ConsensusService } from '../consensus/consensus.service';
import type { StateView } from '../consensus/state/state';
import type { RestoreDto } from './restorations.dto';

const keysAtOnce = 500;
/** Limits how many contents are held in memory at a time. */
const atOnce = { items: 50, size: 4 * 1024 ** 2 } as const;

/** A key whose config may have changed since the point in time. */
interface ChangedKey {
  readonly key: string;
  readonly then: KeyThen | undefined;
}

/** Computes the changes that restore a project to an earlier point in time. */
@Injectable()
export class RestorationsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly moments: PastMoments,
    private readonly configsThen: ConfigsThen,
    private readonly versions: ConfigVersions,
    private readonly proposals: ProposedChanges,
  ) {}

  async propose(projectId: string, { at, keys }: RestoreDto, context: RequestContext): Promise<Proposal> {
    const moment = await this.moments.find({ projectId }, at, { pointer: '/at' }, context);
    const project = { projectId, moment };
    const changed = keys ? [this.#named(projectId, moment, [...new Set(keys)])] : this.#all(project, context);
    return this.proposals.of(this.#changes(project, changed, context), context);
  }

  #named(projectId: string, moment: PastMoment, keys: readonly string[]): readonly ChangedKey[] {
    const { state } = this.consensus;
    const errors = keys.flatMap((key, place) =>
      lastVersionOf(state, { projectId, key }) === 0
        ? [{ pointer: `/keys/${place}`, message: `config ${key} has never existed` }]
        : [],
    );
    if (errors.length > 0) reject('config-not-found', { errors });
    return keys.map((key) => {
      const [config, tombstone] = [
        state.of(configs).get(projectId, key),
        state.of(configTombstones).get(projectId, key),
      ];
      return { key, then: keyThen(moment, config, tombstone) };
    });
  }

  *#all(project: ProjectThen, { deadline }: RequestContext): Generator<readonly ChangedKey[], void> {
    for (let after: string | undefined; ;) {
      if (deadline.isOver) reject('timeout');
      const { state } = this.consensus;
      const range = { prefix: '', after };
      const now = keysThen(state, { projectId: project.projectId }, range);
      const keys = firstOf(sideBySide(keysThen(state, project, range), now), keysAtOnce);
      const changed = keys.map(([then, present]) => ({ key: (then ?? present)?.key ?? '', then }));
      yield changed.filter(({ then }) => !then || !('config' in then));
      if (keys.length < keysAtOnce) return;
      after = changed.at(-1)?.key;
    }
  }

  async *#changes(
    project: ProjectThen,
    changed: Iterable<readonly ChangedKey[]>,
    context: RequestContext,
  ): AsyncGenerator<WantedChange, void> {
    const { projectId } = project;
    for (const keys of changed) {
      const found = await this.configsThen.find(
        project,
        keys.flatMap(({ then }) => then ?? []),
        context,
      );
      for (const group of inGroups(keys, atOnce, ({ key }) => found.get(key)?.bytes ?? 0)) {
        const wanted = group.flatMap(({ key }) => found.get(key) ?? []);
        const contents = await this.versions.read(
          projectId,
          wanted.map(({ key, version }) => [key, version]),
        );
        for (const { key } of group) {
          const then = found.get(key);
          const content = then && contents(key, then.version)?.content;
          const change = changeBack(this.consensus.state, { projectId, key }, then, content ?? null);
          if (change) yield change;
        }
      }
    }
  }
}

/** Returns the change that restores one config, including its base version, or undefined if it is unchanged. */
function changeBack(
  state: StateView,
  place: Pick<ConfigEntity, 'projectId' | 'key'>,
  then: ConfigThen | undefined,
  text: string | null,
): WantedChange | undefined {
  const now = state.of(configs).get(place.projectId, place.key);
  if (!then || text === null) return now && { ...place, operation: 'delete', expectedVersion: now.version };
  const { schemaId, baseVersion } = then;
  const origin = baseVersion === baseVersionOf(state, place) ? {} : { baseVersion };
  const content = new JsonText(text);
  if (!now)
    return {
      ...place,
      operation: 'create',
      schemaId,
      content,
      expectedVersion: lastVersionOf(state, place),
      ...origin,
    };
  const isOther = now.schemaId !== schemaId;
  if (now.content === text && !isOther) return undefined;
  const expectedVersion = now.version;
  return { ...place, operation: 'update', content, ...(isOther && { schemaId }), expectedVersion, ...origin };
}
