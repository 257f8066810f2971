// After a find-and-replace of `old-db` with `new-db`, two things can write `old-db` again: a temporary change that
// restores it on expiry, and an open change request that contains it. This file finds both, to warn the user.
import { Inject, Injectable } from '@nestjs/common';
import {
  applyInverse,
  jsonText,
  parseContent,
  parseInverse,
  parseStored,
  type PatchStep,
  rebaseInverse,
  serializeOrNull,
} from '@config-guardian/values';
import { changeRequestsOf } from '../../content/write-gate/change-request.rules';
import { changeRequests, temporaryValues } from '../../content/pending-changes/change-request.table';
import { contentJobs } from '../changesets/content-jobs';
import { isTextGuard } from '../changesets/patches/patch-content';
import type { RequestContext } from '../../common/http/request-context';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { History } from '../../storage/consensus/history';
import { replaceInJson, type Replacement } from './replace-in-json';
import type { ReturningMatchDto } from './replacements.dto';

const maxMatches = 100;

/** Selects the next item that contains a text. $1 log index of the items, $2 project, $3 text, $4 previous position. */
const nextItemSql = `SELECT place, key, patch, guards, CASE WHEN patch IS NULL THEN content END AS content FROM request_items
  WHERE index = $1 AND project_id = $2 AND strpos(COALESCE(patch, content), $3) > 0 AND place > $4 ORDER BY place LIMIT 1`;

interface ItemRow {
  /** The item's position in its change request. */
  readonly place: number;
  readonly key: string;
  readonly patch: string | null;
  /** Hashes or kinds of the values that the patch expects. For an edit of a multiline string, the original string. */
  readonly guards: string | null;
  readonly content: string | null;
}

@Injectable()
export class ReturningMatches {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly history: History,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxContentBytes' | 'maxDepth'>,
  ) {}

  async find(
    projectIds: readonly string[],
    replacement: Replacement,
    context: RequestContext,
  ): Promise<readonly ReturningMatchDto[]> {
    const matches: ReturningMatchDto[] = [];
    const slicer = new TimeSlicer();
    for (const projectId of projectIds) {
      for (const found of [this.#inExpiries(projectId, replacement), this.#inRequests(projectId, replacement, context)])
        for await (const match of found) if (matches.push(match) === maxMatches) return matches;
      await slicer.next();
    }
    return matches;
  }

  async *#inExpiries(projectId: string, replacement: Replacement): AsyncGenerator<ReturningMatchDto> {
    const { state } = this.consensus;
    const rows = [...state.of(temporaryValues).list('byProject', [projectId])];
    for (const { key, requestId, inverse } of rows) {
      // The inverse is the edit that the expiry will apply, so it holds the original values.
      if (!inverse?.includes(escapedSearchText(replacement))) continue;
      const before = state.of(configs).get(projectId, key)?.content;
      const after = before && (await this.#afterReplacement(before, replacement));
      // The replacement takes over the temporary values that it changes. The expiry restores only the `remaining` ones.
      const { remaining } = rebaseInverse(parseInverse(inverse), parseContent(before), parseContent(after));
      const restoredValues = serializeOrNull(applyInverse(remaining, undefined));
      const { title = '', until: at = null } = state.of(changeRequests).get(requestId) ?? {};
      if (await this.#hasMatch(restoredValues, replacement))
        yield { projectId, key, requestId, title, kind: 'expiry', at };
    }
  }

  async *#inRequests(
    projectId: string,
    replacement: Replacement,
    { deadline }: RequestContext,
  ): AsyncGenerator<ReturningMatchDto> {
    const open = [...changeRequestsOf(this.consensus.state, projectId)].filter(({ state }) => state === 'open');
    for (const { id: requestId, title, publishAt, contentIndex } of open)
      for (let place = -1; ;) {
        const parameters = [contentIndex, projectId, escapedSearchText(replacement), place];
        const [item] = await this.history.at(contentIndex, deadline, (transaction) =>
          transaction.query<ItemRow[]>(nextItemSql, parameters),
        );
        if (!item) break;
        place = item.place;
        const current = this.consensus.state.of(configs).get(projectId, item.key)?.content ?? null;
        // An item that sets the whole content cannot be published once the replacement has changed the config.
        if (item.patch === null && (await this.#hasMatch(current, replacement))) continue;
        const written = await this.#writtenBy(item, current, replacement, publishAt !== null);
        if (await this.#hasMatch(written, replacement))
          yield { projectId, key: item.key, requestId, title, kind: 'request', at: publishAt };
      }
  }

  /** Returns what an item would write after the replacement. An edit of a multiline string is merged line by line. */
  async #writtenBy(
    { patch, guards, content }: ItemRow,
    current: string | null,
    replacement: Replacement,
    isScheduled: boolean,
  ): Promise<string | null> {
    if (patch === null) return content;
    if (current === null || !isTextGuard(guards)) return valuesWrittenBy(patch);
    const merged = await contentJobs.patchContent({
      content: await this.#afterReplacement(current, replacement),
      patch,
      maxDepth: this.settings.maxDepth,
      guards: { isScheduled, expected: guards },
    });
    return 'content' in merged ? merged.content : null;
  }

  async #hasMatch(content: string | null, replacement: Replacement): Promise<boolean> {
    if (!content) return false;
    return (await replaceInJson(content, replacement, this.settings.maxContentBytes)) !== undefined;
  }

  async #afterReplacement(content: string, replacement: Replacement): Promise<string> {
    return (await replaceInJson(content, replacement, this.settings.maxContentBytes)) ?? content;
  }
}

const escapedSearchText = ({ find }: Replacement): string => JSON.stringify(find).slice(1, -1);

const valuesWrittenBy = (patch: string): string =>
  jsonText(
    (parseStored(patch) as unknown as readonly PatchStep[]).map((step) =>
      step.op === 'add' || step.op === 'replace' ? step.value : null,
    ),
  );
