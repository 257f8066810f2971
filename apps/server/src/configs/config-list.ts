import { Inject, Injectable } from '@nestjs/common';
import type { Deadline } from '../common/deadline';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import type { Page } from '../common/http/page';
import { decodeCursor, toPage, rejectCursor } from '../common/http/page';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import { ConsensusService } from '../consensus/consensus.service';
import type { ConfigEntity } from './config.entity';
import { configSummary, keyPattern } from './config.rules';
import type { ConfigView } from './config-view';
import { toConfigView } from './config-view';
import type { ListConfigsQuery } from './configs.dto';
import { configs } from './configs.table';
import type { KeyRange } from './config-search';
import { ConfigSearch, toListOptions } from './config-search';
import { permanentContentOf } from './expiring-contents';

type ConfigItem = ConfigView & { readonly content?: JsonText; readonly permanentContent?: JsonText };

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

  #toPage(
    rows: Iterable<ConfigEntity>,
    { limit, include }: ListConfigsQuery,
    context: RequestContext,
  ): Page<ConfigItem> {
    const { state } = this.consensus;
    const toItem = (config: ConfigEntity): ConfigItem => ({
      ...toConfigView(state, context, configSummary(config)),
      ...(include === 'content' && this.#contentsOf(config)),
    });
    return toPage(rows, { limit, maxBytes: this.settings.maxResponseBytes }, toItem, ({ key }) => [key]);
  }

  #contentsOf(config: ConfigEntity): Pick<ConfigItem, 'content' | 'permanentContent'> {
    const permanent = permanentContentOf(this.consensus.state, config);
    return {
      content: new JsonText(config.content),
      ...(permanent !== null && { permanentContent: new JsonText(permanent) }),
    };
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
