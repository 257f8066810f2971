import { Injectable } from '@nestjs/common';
import type { ChangeInput } from '../changesets/change-input';
import { changeToState, currentStateOf, isSameState } from './change-to-state';
import { lastVersionOf } from '../changesets/changeset.rules';
import { linkedConfigsField, omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { type Proposal, ProposedChanges } from './proposed-changes';
import { inBatches } from '../../common/batches';
import type { ConfigName } from '../../common/config-name';
import type { RequestContext } from '../../common/http/request-context';
import { listNames } from '../../common/problems/list-names';
import { reject, rejectionWithAdvice } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { type ConfigVersion, ConfigVersions } from '../../content/configs/history/config-versions';
import { findCopy, isCopy } from '../../content/configs/copies/copy.rules';
import { configs, configTombstones, removedVersions } from '../../content/configs/tables/configs.table';
import { type HistoricalConfig, HistoricalConfigs } from '../../content/configs/point-in-time/historical-configs';
import {
  classifyKeyAt,
  type HistoricalKey,
  joinByKey,
  listKeysAt,
  type ProjectAtTime,
  take,
} from '../../content/configs/point-in-time/historical-keys';
import { type PointInTime, PointInTimeResolver } from '../../content/configs/point-in-time/point-in-time';
import { includesVersion, removedRangesOf, requireNotRemoved } from '../../content/configs/removed-versions.rules';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { findChangedSecrets } from '../../content/secrets/changed-secrets';
import type { RestorationDto, RestoreDto } from './restorations.dto';

const keysPerBatch = 500;
/** Limits how many contents are held in memory at a time. */
const batchLimits = { items: 50, size: 4 * 1024 ** 2 } as const;

/** A key whose config may have changed since the point in time. */
interface ChangedKey {
  readonly key: string;
  /** Undefined if the config did not exist then. */
  readonly past: HistoricalKey | undefined;
}

/** A config at the point in time. `past` and `pastVersion` are missing if it did not exist then. */
interface PastConfig extends ConfigName {
  readonly past: HistoricalConfig | undefined;
  readonly pastVersion: ConfigVersion | null | undefined;
  /** The base version to restore if `past` has none. */
  readonly defaultBaseVersion: number | null;
}

/** Receives what the response reports besides the changes. */
interface Observer {
  readonly onPastContent: (content: string | null) => void;
  readonly onCopy: (copy: LinkedConfigDto) => void;
}

/** Previews a rollback to a point in time: lists the keys changed since, and proposes the past content of each. */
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
    { keys, after, skipRemoved = false, ...target }: RestoreDto,
    context: RequestContext,
  ): Promise<Proposal & Pick<RestorationDto, 'isRollback' | 'changedSecrets' | 'skippedKeys' | 'linkedConfigs'>> {
    const pointInTime = await this.#resolveTarget(projectId, target, context);
    const project = { projectId, pointInTime };
    const keyBatches = () =>
      keys
        ? [this.#requestedKeys(projectId, pointInTime, [...new Set(keys)])]
        : this.#changedKeys(project, after, context);
    // Look for pruned or erased contents first. A single key skips this, because reading it gives a more precise error.
    const checksRemoved = skipRemoved || keys?.length !== 1;
    const skippedKeys = checksRemoved ? await this.#findRemoved(project, keyBatches(), context) : [];
    if (skippedKeys.length > 0 && !skipRemoved)
      throw rejectionWithAdvice(
        'version-gone',
        `Cannot roll back ${listNames(skippedKeys)}: the content from that time was pruned or erased.`,
        'To roll back only the other configs, add "skipRemoved": true (cg: --skip-removed).',
      );
    // Secrets are not restored, so the response names those that the past contents use and that have changed since.
    const range = { projectId, after: pointInTime.index };
    const changedSecretsIn = await findChangedSecrets(this.consensus, this.history, range, context.deadline);
    const changedSecrets = new Set<string>();
    const onPastContent = (content: string | null): void => {
      for (const name of changedSecretsIn(content)) changedSecrets.add(name);
    };
    const linkedConfigs: LinkedConfigDto[] = [];
    const observer: Observer = { onPastContent, onCopy: (copy) => linkedConfigs.push(copy) };
    const changes = this.#generateChanges(project, keyBatches(), new Set(skippedKeys), observer, context);
    const proposal = await this.proposals.propose(changes, context);
    return {
      ...proposal,
      isRollback: true,
      ...(changedSecrets.size > 0 && { changedSecrets: [...changedSecrets].sort() }),
      ...(skippedKeys.length > 0 && { skippedKeys }),
      ...linkedConfigsField(linkedConfigs),
    };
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
      const config = state.of(configs).get(projectId, key);
      const tombstone = state.of(configTombstones).get(projectId, key);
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
      const pairs = take(joinByKey(listKeysAt(state, project, range), current), keysPerBatch);
      const batch = pairs.map(([past, present]) => ({ key: (past ?? present)?.key ?? '', past }));
      // `past` has a `config` field only if the config is unchanged since then.
      yield batch.filter(({ past }) => !past || !('config' in past));
      if (batch.length < keysPerBatch) return;
      after = batch.at(-1)?.key;
    }
  }

  /** Finds all keys whose past content was pruned or erased, so that a large rollback does not stop halfway. */
  async #findRemoved(
    project: ProjectAtTime,
    changedKeyBatches: Iterable<readonly ChangedKey[]>,
    context: RequestContext,
  ): Promise<readonly string[]> {
    const [anyRemoval] = this.consensus.state.of(removedVersions).list('byProject', [project.projectId]);
    if (!anyRemoval) return [];
    const rangesOf = (key: string) => removedRangesOf(this.consensus.state, { projectId: project.projectId, key });
    const removedKeys: string[] = [];
    const slicer = new TimeSlicer();
    for (const keys of changedKeyBatches) {
      const candidates = keys.flatMap(({ key, past }) => (past && rangesOf(key).length > 0 ? past : []));
      for (const [key, past] of await this.historicalConfigs.find(project, candidates, context)) {
        const isOmitted = isCopy(past) || findCopy(this.consensus.state, past) !== undefined;
        if (!isOmitted && includesVersion(rangesOf(key), past.version)) removedKeys.push(key);
      }
      await slicer.next();
    }
    return removedKeys.sort();
  }

  async *#generateChanges(
    project: ProjectAtTime,
    changedKeyBatches: Iterable<readonly ChangedKey[]>,
    skippedKeys: ReadonlySet<string>,
    observer: Observer,
    context: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    const { projectId } = project;
    for (const changedKeys of changedKeyBatches) {
      const keys = changedKeys.filter(({ key }) => !skippedKeys.has(key));
      const pastKeys = keys.flatMap(({ past }) => past ?? []);
      const pastConfigsByKey = await this.historicalConfigs.find(project, pastKeys, context);
      // If a later promotion created a config, delete the config and also roll back its last promoted (base) version.
      const hasBaseVersion = (key: string) => baseVersionOf(this.consensus.state, { projectId, key }) !== null;
      const absentThen = keys.map(({ key }) => key).filter((key) => !pastConfigsByKey.has(key));
      const promotedSince = absentThen.filter(hasBaseVersion);
      const baseVersions = await this.historicalConfigs.findBaseVersions(project, promotedSince, context);
      for (const batch of inBatches(keys, batchLimits, ({ key }) => pastConfigsByKey.get(key)?.bytes ?? 0)) {
        const pastConfigs = batch.flatMap(({ key }) => pastConfigsByKey.get(key) ?? []);
        const lookUpVersion = await this.versions.readIncludingRemoved(pastConfigs);
        for (const { key } of batch) {
          const past = pastConfigsByKey.get(key);
          const pastVersion = past && lookUpVersion(past);
          const defaultBaseVersion = baseVersions.get(key) ?? null;
          const change = this.#changeToPast({ projectId, key, past, pastVersion, defaultBaseVersion }, observer);
          if (change) yield change;
        }
      }
    }
  }

  /** Returns undefined if the config already is as it was then, or is or was a read-only copy. */
  #changeToPast(
    { projectId, key, past, pastVersion, defaultBaseVersion }: PastConfig,
    { onPastContent, onCopy }: Observer,
  ): ChangeInput | undefined {
    const { content = null, contentRemoved } = pastVersion ?? {};
    const { state } = this.consensus;
    const config = state.of(configs).get(projectId, key);
    const copy = omitIfCopy(state, config) ?? omitIfCopy(state, past, 'past');
    if (copy) {
      const mayDiffer = contentRemoved || content !== (config?.content ?? null);
      if (mayDiffer) onCopy(copy);
      return undefined;
    }
    if (past) requireNotRemoved({ key, version: past.version, contentRemoved });
    onPastContent(content);
    const { schemaId = null, baseVersion = defaultBaseVersion } = past ?? {};
    const restored = { content, schemaId, baseVersion };
    const current = currentStateOf(state, { projectId, key });
    return isSameState(current, restored) ? undefined : changeToState({ projectId, key }, current, restored);
  }
}
