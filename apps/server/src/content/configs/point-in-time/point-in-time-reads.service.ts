import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { inBatches } from '../../../common/batches';
import type { Page } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { type SearchResult, toSearchedPage } from '../../../common/http/pagination/searched-page';
import { reject } from '../../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { parseCursorKey } from '../config-list';
import { type ConfigView, toConfigView } from '../config-view';
import { ConfigVersions } from '../history/config-versions';
import type { ListConfigsQuery } from '../configs.dto';
import { configs, configTombstones } from '../tables/configs.table';
import type { ConfigResponse } from '../configs.service';
import { type HistoricalConfig, HistoricalConfigs } from './historical-configs';
import { classifyKeyAt, type HistoricalKey, listKeysAt, type ProjectAtTime, take } from './historical-keys';
import { PointInTimeResolver } from './point-in-time';

type ConfigItem = ConfigView & { readonly content?: JsonText };

/** Upper limit on keys per batch. Batches start at the page size and double until the page is full. */
const maxKeysPerBatch = 1_000;
/** Limits how many contents are held in memory at a time. */
const batchLimits = { items: 100, size: 4 * 1024 ** 2 } as const;

const parameter = 'at';

/** Lists and gets configs as they were at a point in time. */
@Injectable()
export class PointInTimeReadsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly pointsInTime: PointInTimeResolver,
    private readonly historicalConfigs: HistoricalConfigs,
    private readonly versions: ConfigVersions,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async list(
    projectId: string,
    query: ListConfigsQuery & { readonly at: string },
    context: RequestContext,
  ): Promise<Page<ConfigItem>> {
    if (query.q) {
      const message = 'cannot be combined with at; only current configs can be searched';
      reject('validation-failed', { errors: [{ parameter: 'q', message }] });
    }
    const after = query.cursor === undefined ? undefined : parseCursorKey(query.cursor);
    const pointInTime = await this.pointsInTime.find({ projectId, after }, query.at, { parameter }, context);
    const limits = { limit: query.limit, maxBytes: this.settings.maxResponseBytes };
    return toSearchedPage(this.#search({ projectId, pointInTime }, { ...query, after }, context), limits);
  }

  async get(projectId: string, key: string, at: string, context: RequestContext): Promise<ConfigResponse> {
    const pointInTime = await this.pointsInTime.find({ projectId }, at, { parameter }, context);
    const { state } = this.consensus;
    const historicalKey = classifyKeyAt(
      pointInTime,
      state.of(configs).get(projectId, key),
      state.of(configTombstones).get(projectId, key),
    );
    const pastConfig =
      historicalKey &&
      (await this.historicalConfigs.find({ projectId, pointInTime }, [historicalKey], context)).get(key);
    if (!pastConfig) return reject('config-not-found', `Config ${key} did not exist at ${pointInTime.at}.`);
    const contentOf = await this.#loadContents(projectId, [pastConfig]);
    const { baseVersion } = pastConfig;
    return {
      ...this.#toItem(pastConfig, context),
      ...(baseVersion !== null && { baseVersion }),
      content: contentOf(pastConfig),
    };
  }

  async *#search(
    project: ProjectAtTime,
    { prefix = '', limit, include, ...range }: ListConfigsQuery & { readonly after: string | undefined },
    context: RequestContext,
  ): AsyncGenerator<SearchResult<ConfigItem>, void> {
    let { after } = range;
    for (let batchSize = limit + 1; ; batchSize = Math.min(2 * batchSize, maxKeysPerBatch)) {
      if (context.deadline.isExpired) reject('timeout');
      const keys = take(listKeysAt(this.consensus.state, project, { prefix, after }), batchSize);
      const configsByKey = await this.historicalConfigs.find(project, keys, context);
      if (include === 'content') yield* this.#withContents(project, keys, configsByKey, context);
      else
        for (const { key } of keys) {
          const config = configsByKey.get(key);
          yield { key, item: config && this.#toItem(config, context) };
        }
      if (keys.length < batchSize) return;
      after = keys.at(-1)?.key;
    }
  }

  async *#withContents(
    { projectId }: ProjectAtTime,
    keys: readonly HistoricalKey[],
    configsByKey: ReadonlyMap<string, HistoricalConfig>,
    context: RequestContext,
  ): AsyncGenerator<SearchResult<ConfigItem>, void> {
    for (const batch of inBatches(keys, batchLimits, ({ key }) => configsByKey.get(key)?.bytes ?? 0)) {
      const batchConfigs = batch.flatMap(({ key }) => configsByKey.get(key) ?? []);
      const contentOf = await this.#loadContents(projectId, batchConfigs);
      for (const { key } of batch) {
        const config = configsByKey.get(key);
        yield { key, item: config && { ...this.#toItem(config, context), content: contentOf(config) } };
      }
    }
  }

  async #loadContents(
    projectId: string,
    pastConfigs: readonly HistoricalConfig[],
  ): Promise<(config: HistoricalConfig) => JsonText> {
    const versions = await this.versions.read(
      projectId,
      pastConfigs.map(({ key, version }) => [key, version]),
    );
    return ({ key, version }) => new JsonText(versions(key, version)?.content ?? 'null');
  }

  #toItem(
    { bytes: _bytes, baseVersion: _baseVersion, ...config }: HistoricalConfig,
    context: RequestContext,
  ): ConfigItem {
    return toConfigView(this.consensus.state, context, config);
  }
}
