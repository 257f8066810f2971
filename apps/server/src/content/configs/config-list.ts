import { Inject, Injectable } from '@nestjs/common';
import { inversesOf } from '../write-gate/temporary-values.rules';
import type { Deadline } from '../../common/deadline';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { decodeCursor, encodeCursor, type Page, rejectCursor, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { TimeSlicer } from '../../common/time-slicer';
import { JsonText, jsonText } from '@config-guardian/values';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { ConfigEntity } from './tables/config.entity';
import { configSummary, keyPattern } from './config.rules';
import { type ConfigView, toConfigView } from './config-view';
import type { ListConfigsQuery } from './configs.dto';
import { configs } from './tables/configs.table';
import { ConfigSearch, type KeyRange, toListOptions } from './search/config-search';
import { listJobs, type TemporaryContent } from './permanent-content';

type ConfigItem = ConfigView & {
  readonly content?: JsonText;
  readonly permanentContent?: JsonText;
  readonly isTemporary?: true;
};

/** Lists and searches the configs of one project, from the in-memory state. */
@Injectable()
export class ConfigList {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  async list(projectId: string, query: ListConfigsQuery, context: RequestContext): Promise<Page<ConfigItem>> {
    const { limit, cursor, prefix = '', q = '' } = query;
    const range = { projectId, prefix, after: cursor === undefined ? undefined : parseCursorKey(cursor) };
    if (q === '') return this.#toPage(this.#listRange(range), query, context);
    return this.#toPage(await this.#search(range, q, limit, context.deadline), query, context);
  }

  #listRange(range: KeyRange): Iterable<ConfigEntity> {
    return this.consensus.state.of(configs).list('byProject', [range.projectId], toListOptions(range));
  }

  async #toPage(
    rows: Iterable<ConfigEntity>,
    { limit, include }: ListConfigsQuery,
    context: RequestContext,
  ): Promise<Page<ConfigItem>> {
    const { state } = this.consensus;
    const toItem = (config: ConfigEntity): ConfigItem => ({
      ...toConfigView(state, context, configSummary(config)),
      ...(include === 'content' && { content: new JsonText(config.content) }),
    });
    const page = toPage(rows, { limit, maxBytes: this.settings.maxResponseBytes }, toItem, ({ key }) => [key]);
    // Inverses only fit the content of the same state, so read all of them before the first await.
    const jobs = page.items.map(({ projectId, key, content }) => {
      if (!content) return undefined;
      const inverses = inversesOf(state, { projectId, key });
      return inverses.length > 0 ? { content: content.text, inverses } : undefined;
    });
    return jobs.some(Boolean) ? this.#withPermanentContents(page, jobs) : page;
  }

  /** Ends the page early if the added contents exceed the response limit. */
  async #withPermanentContents(
    page: Page<ConfigItem>,
    jobs: readonly (TemporaryContent | undefined)[],
  ): Promise<Page<ConfigItem>> {
    const items: ConfigItem[] = [];
    const slicer = new TimeSlicer();
    let bytes = 0;
    for (const [position, listed] of page.items.entries()) {
      const [job, previous] = [jobs[position], items.at(-1)];
      const item = { ...listed, ...(job && (await this.#permanentFieldsOf(job))) };
      bytes += Buffer.byteLength(jsonText(item));
      if (previous && bytes > this.settings.maxResponseBytes)
        return { items, nextCursor: encodeCursor([previous.key]) };
      items.push(item);
      await slicer.next();
    }
    return { ...page, items };
  }

  async #permanentFieldsOf(job: TemporaryContent): Promise<Partial<ConfigItem>> {
    const permanent = await listJobs.permanentContentOf(job);
    if (permanent === null) return { isTemporary: true };
    return permanent === job.content ? {} : { permanentContent: new JsonText(permanent) };
  }

  async #search(range: KeyRange, q: string, limit: number, deadline: Deadline): Promise<readonly ConfigEntity[]> {
    const search = new ConfigSearch(() => this.consensus.state, { q }, limit, deadline);
    await search.scan(range);
    return search.results;
  }
}

export function parseCursorKey(cursor: string): string {
  const [key = ''] = decodeCursor(cursor, 1);
  return keyPattern.test(key) ? key : rejectCursor();
}
