import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { inGroups } from '../../common/groups';
import type { Page } from '../../common/http/page';
import type { RequestContext } from '../../common/http/request-context';
import type { Searched } from '../../common/http/searched-page';
import { toSearchedPage } from '../../common/http/searched-page';
import { reject } from '../../common/problems/rejected';
import { ENVIRONMENT } from '../../common/settings/env';
import type { Environment } from '../../common/settings/env';
import { ConsensusService } from '../../consensus/consensus.service';
import { keyIn } from '../config-list';
import type { ConfigView } from '../config-view';
import { viewOfConfig } from '../config-view';
import { ConfigVersions } from '../config-versions';
import type { ListConfigsQuery } from '../configs.dto';
import { configs, configTombstones } from '../configs.table';
import type { ConfigAnswer } from '../configs.service';
import type { ConfigThen } from './configs-then';
import { ConfigsThen } from './configs-then';
import type { KeyThen, ProjectThen } from './keys-then';
import { firstOf, keysThen, keyThen } from './keys-then';
import { PastMoments } from './past-moments';

type ConfigItem = ConfigView & { readonly content?: JsonText };

/** Upper limit on keys per batch. Batches start at the page size and double until the page is full. */
const mostAtOnce = 1_000;
/** Limits how many contents are held in memory at a time. */
const atOnce = { items: 100, size: 4 * 1024 ** 2 } as const;

const parameter = 'at';

/** Lists and gets configs as they were at a point in time. */
@Injectable()
export class PastConfigs {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly moments: PastMoments,
    private readonly configsThen: ConfigsThen,
    private readonly versions: ConfigVersions,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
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
    const after = query.cursor === undefined ? undefined : keyIn(query.cursor);
    const moment = await this.moments.find({ projectId, after }, query.at, { parameter }, context);
    const limits = { limit: query.limit, maxBytes: this.environment.maxResponseBytes };
    return toSearchedPage(this.#search({ projectId, moment }, { ...query, after }, context), limits);
  }

  async get(projectId: string, key: string, at: string, context: RequestContext): Promise<ConfigAnswer> {
    const moment = await this.moments.find({ projectId }, at, { parameter }, context);
    const { state } = this.consensus;
    const found = keyThen(
      moment,
      state.of(configs).get(projectId, key),
      state.of(configTombstones).get(projectId, key),
    );
    const then = found && (await this.configsThen.find({ projectId, moment }, [found], context)).get(key);
    if (!then) return reject('config-not-found', `Config ${key} did not exist at ${moment.at}.`);
    const content = await this.#contentsOf(projectId, [then]);
    const { baseVersion } = then;
    return { ...this.#present(then, context), ...(baseVersion !== null && { baseVersion }), content: content(then) };
  }

  async *#search(
    project: ProjectThen,
    { prefix = '', limit, include, ...range }: ListConfigsQuery & { readonly after: string | undefined },
    context: RequestContext,
  ): AsyncGenerator<Searched<ConfigItem>, void> {
    let { after } = range;
    for (let wanted = limit + 1; ; wanted = Math.min(2 * wanted, mostAtOnce)) {
      if (context.deadline.isOver) reject('timeout');
      const keys = firstOf(keysThen(this.consensus.state, project, { prefix, after }), wanted);
      const found = await this.configsThen.find(project, keys, context);
      if (include === 'content') yield* this.#withContents(project, keys, found, context);
      else
        for (const { key } of keys) {
          const config = found.get(key);
          yield { key, item: config && this.#present(config, context) };
        }
      if (keys.length < wanted) return;
      after = keys.at(-1)?.key;
    }
  }

  async *#withContents(
    { projectId }: ProjectThen,
    keys: readonly KeyThen[],
    found: ReadonlyMap<string, ConfigThen>,
    context: RequestContext,
  ): AsyncGenerator<Searched<ConfigItem>, void> {
    for (const group of inGroups(keys, atOnce, ({ key }) => found.get(key)?.bytes ?? 0)) {
      const configsOfGroup = group.flatMap(({ key }) => found.get(key) ?? []);
      const content = await this.#contentsOf(projectId, configsOfGroup);
      for (const { key } of group) {
        const config = found.get(key);
        yield { key, item: config && { ...this.#present(config, context), content: content(config) } };
      }
    }
  }

  async #contentsOf(projectId: string, found: readonly ConfigThen[]): Promise<(config: ConfigThen) => JsonText> {
    const versions = await this.versions.read(
      projectId,
      found.map(({ key, version }) => [key, version]),
    );
    return ({ key, version }) => new JsonText(versions(key, version)?.content ?? 'null');
  }

  #present({ bytes: _bytes, baseVersion: _baseVersion, ...config }: ConfigThen, context: RequestContext): ConfigItem {
    return viewOfConfig(this.consensus.state, context, config);
  }
}
