import { Injectable } from '@nestjs/common';
import type { ChangeInput } from '../changesets/change-input';
import { changeToState, currentStateOf, isSameState } from '../changesets/change-to-state';
import { lastVersionOf } from '../changesets/changeset.rules';
import { ProposedChanges } from '../changesets/proposed-changes';
import type { Proposal } from '../changesets/proposed-changes';
import { inBatches } from '../common/batches';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigVersions } from '../configs/config-versions';
import { configs, configTombstones } from '../configs/configs.table';
import { HistoricalConfigs } from '../configs/point-in-time/historical-configs';
import { take, listKeysAt, classifyKeyAt, joinByKey } from '../configs/point-in-time/historical-keys';
import type { HistoricalKey, ProjectAtTime } from '../configs/point-in-time/historical-keys';
import { PointInTimeResolver } from '../configs/point-in-time/point-in-time';
import type { PointInTime } from '../configs/point-in-time/point-in-time';
import { ConsensusService } from '../consensus/consensus.service';
import { History } from '../consensus/history';
import { findChangedSecrets } from '../secrets/changed-secrets';
import type { RestoreDto } from './restorations.dto';

const keysPerBatch = 500;
/** Limits how many contents are held in memory at a time. */
const batchLimits = { items: 50, size: 4 * 1024 ** 2 } as const;

/** A key whose config may have changed since the point in time. */
interface ChangedKey {
  readonly key: string;
  readonly past: HistoricalKey | undefined;
}

/** Computes the changes that restore a project to an earlier point in time. */
@Injectable()
export class RestorationsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly pointsInTime: PointInTimeResolver,
    private readonly historicalConfigs: HistoricalConfigs,
    private readonly versions: ConfigVersions,
    private readonly proposals: ProposedChanges,
    private readonly history: History,
  ) {}

  async propose(
    projectId: string,
    { keys, after, ...target }: RestoreDto,
    context: RequestContext,
  ): Promise<Proposal & { readonly changedSecrets?: readonly string[] }> {
    const pointInTime = await this.#resolveTarget(projectId, target, context);
    const project = { projectId, pointInTime };
    const changedKeyBatches = keys
      ? [this.#requestedKeys(projectId, pointInTime, [...new Set(keys)])]
      : this.#changedKeys(project, after, context);
    const range = { projectId, after: pointInTime.index };
    const changedSecretsIn = await findChangedSecrets(this.consensus, this.history, range, context.deadline);
    const names = new Set<string>();
    const onPastContent = (content: string | null): void => {
      for (const name of changedSecretsIn(content)) names.add(name);
    };
    const changes = this.#generateChanges(project, changedKeyBatches, onPastContent, context);
    const proposal = await this.proposals.propose(changes, context);
    return { ...proposal, ...(names.size > 0 && { changedSecrets: [...names].sort() }) };
  }

  async #resolveTarget(projectId: string, { at, index }: RestoreDto, context: RequestContext): Promise<PointInTime> {
    if (index === undefined) return this.pointsInTime.find({ projectId }, at ?? '', { pointer: '/at' }, context);
    const fail = (message: string): never => reject('validation-failed', { errors: [{ pointer: '/index', message }] });
    if (at !== undefined) fail('cannot be combined with at');
    return (await this.pointsInTime.findByIndex(projectId, index, context)) ?? fail('is not a change to this project');
  }

  #requestedKeys(projectId: string, pointInTime: PointInTime, keys: readonly string[]): readonly ChangedKey[] {
    const { state } = this.consensus;
    const errors = keys.flatMap((key, position) =>
      lastVersionOf(state, { projectId, key }) === 0
        ? [{ pointer: `/keys/${position}`, message: `config ${key} has never existed` }]
        : [],
    );
    if (errors.length > 0) reject('config-not-found', { errors });
    return keys.map((key) => {
      const [config, tombstone] = [
        state.of(configs).get(projectId, key),
        state.of(configTombstones).get(projectId, key),
      ];
      return { key, past: classifyKeyAt(pointInTime, config, tombstone) };
    });
  }

  *#changedKeys(
    project: ProjectAtTime,
    start: string | undefined,
    { deadline }: RequestContext,
  ): Generator<readonly ChangedKey[], void> {
    for (let after = start; ;) {
      if (deadline.isExpired) reject('timeout');
      const { state } = this.consensus;
      const range = { prefix: '', after };
      const current = listKeysAt(state, { projectId: project.projectId }, range);
      const keys = take(joinByKey(listKeysAt(state, project, range), current), keysPerBatch);
      const changed = keys.map(([past, present]) => ({ key: (past ?? present)?.key ?? '', past }));
      yield changed.filter(({ past }) => !past || !('config' in past));
      if (keys.length < keysPerBatch) return;
      after = changed.at(-1)?.key;
    }
  }

  async *#generateChanges(
    project: ProjectAtTime,
    changedKeyBatches: Iterable<readonly ChangedKey[]>,
    onPastContent: (content: string | null) => void,
    context: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    const { projectId } = project;
    for (const keys of changedKeyBatches) {
      const pastConfigsByKey = await this.historicalConfigs.find(
        project,
        keys.flatMap(({ past }) => past ?? []),
        context,
      );
      const promotedSince = keys
        .map(({ key }) => key)
        .filter(
          (key) => !pastConfigsByKey.has(key) && baseVersionOf(this.consensus.state, { projectId, key }) !== null,
        );
      const baseVersions = await this.historicalConfigs.findBaseVersions(project, promotedSince, context);
      for (const batch of inBatches(keys, batchLimits, ({ key }) => pastConfigsByKey.get(key)?.bytes ?? 0)) {
        const pastConfigs = batch.flatMap(({ key }) => pastConfigsByKey.get(key) ?? []);
        const contents = await this.versions.read(
          projectId,
          pastConfigs.map(({ key, version }) => [key, version]),
        );
        for (const { key } of batch) {
          const past = pastConfigsByKey.get(key);
          const content = past && contents(key, past.version)?.content;
          onPastContent(content ?? null);
          const { schemaId = null, baseVersion = baseVersions.get(key) ?? null } = past ?? {};
          const restored = { content: content ?? null, schemaId, baseVersion };
          const current = currentStateOf(this.consensus.state, { projectId, key });
          if (!isSameState(current, restored)) yield changeToState({ projectId, key }, current, restored);
        }
      }
    }
  }
}
