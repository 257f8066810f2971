import { Inject, Injectable } from '@nestjs/common';
import { capWarnings, createWarning, JsonText, type Warning } from '@config-guardian/values';
import { type Proposal, ProposedChanges } from '../undo/proposed-changes';
import type { ChangeInput } from '../changesets/change-input';
import { linkedConfigsField, omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { decodeCursor, encodeCursor } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { type InputError, reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { ConfigSearch } from '../../content/configs/search/config-search';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { hasSameContentAs } from '../../content/configs/config.rules';
import { configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { environmentOf } from '../../access/projects/environment.rules';
import { visibleProjects } from '../../access/projects/visible-projects.rules';
import { replaceInJson } from './replace-in-json';
import type { PartialMatchDto, ProposedReplacementDto, ReplaceDto, ReturningMatchDto } from './replacements.dto';
import { ReturningMatches } from './returning-matches';

const searchBatchSize = 100;
const maxSkippedMatches = 100;

export type ProposedReplacement = Proposal & Omit<ProposedReplacementDto, keyof Proposal>;

/**
 * The sort key of a change, which is also the cursor. A base project's config and those of its environments are
 * adjacent, so that they end up in the same changeset.
 */
type Position = readonly [baseProjectId: string, key: string, projectId: string];

interface ChangeDetails {
  readonly position: Position;
  readonly partialMatch: PartialMatchDto | undefined;
}

/** A read-only copy of a shared config. It contains the text, but only its owner can change it. */
interface OmittedCopy {
  readonly copy: LinkedConfigDto;
  /** The number of changes that precede it, which decides the page that lists it. */
  readonly changeCount: number;
}

/** A match that is not replaced, because it is inside a longer word or number. */
interface SkippedMatch extends Pick<OmittedCopy, 'changeCount'> {
  readonly match: PartialMatchDto;
}

/** `#generateChanges` fills these lists while its changes are consumed. They can reach beyond the page. */
interface Findings {
  /** One entry per change, in the same order. */
  readonly details: ChangeDetails[];
  readonly omitted: OmittedCopy[];
  readonly skipped: SkippedMatch[];
}

function toWarning(match: ReturningMatchDto): Warning {
  const event = match.kind === 'expiry' ? 'expires' : 'is published';
  const message = `The replaced text returns to ${match.key} when ${match.requestId.slice(0, 8)} (${match.title}) ${event}.`;
  return createWarning('replaced-text-returns', match, message);
}

/** Previews a find-and-replace across configs. Each page of changes fits in one changeset, which the client submits. */
@Injectable()
export class ReplacementsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly proposals: ProposedChanges,
    private readonly returning: ReturningMatches,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxContentBytes'>,
  ) {}

  async propose(dto: ReplaceDto, context: RequestContext): Promise<ProposedReplacement> {
    if (dto.find === dto.replace)
      reject('validation-failed', { errors: [{ pointer: '/replace', message: 'must be different from find' }] });
    const details: ChangeDetails[] = [];
    const omitted: OmittedCopy[] = [];
    const skipped: SkippedMatch[] = [];
    const changes = this.#generateChanges(dto, { details, omitted, skipped }, context);
    const { items, preview, hasMore } = await this.proposals.propose(changes, context);
    const pageSize = pageLength(details, items.length);
    const last = details[pageSize - 1];
    const isInPage = ({ changeCount }: OmittedCopy | SkippedMatch): boolean => !hasMore || changeCount < pageSize;
    const omittedInPage = omitted.filter(isInPage);
    const skippedMatches = skipped.filter(isInPage).map(({ match }) => match);
    const returningMatches =
      dto.cursor === undefined ? await this.returning.find(this.#resolveProjectIds(dto, context), dto, context) : [];
    return {
      items: items.slice(0, pageSize).map((item, _position, page) => this.#followBase(item, page)),
      preview: preview.slice(0, pageSize),
      hasMore,
      partialMatches: details.slice(0, pageSize).flatMap(({ partialMatch }) => partialMatch ?? []),
      ...(skippedMatches.length > 0 && { skippedMatches }),
      ...(returningMatches.length > 0 && { returningMatches, warnings: capWarnings(returningMatches.map(toWarning)) }),
      ...linkedConfigsField(omittedInPage.map(({ copy }) => copy)),
      nextCursor: hasMore && last ? encodeCursor(last.position) : null,
    };
  }

  #resolveProjectIds({ projectIds }: ReplaceDto, context: RequestContext): readonly string[] {
    const visibleIds = new Set(Array.from(visibleProjects(this.consensus.state, context, undefined), ({ id }) => id));
    const errors = (projectIds ?? []).flatMap((id, position): readonly InputError[] =>
      visibleIds.has(id)
        ? []
        : [{ pointer: `/projectIds/${position}`, message: 'must be the ID of a project where you have a role' }],
    );
    if (errors.length > 0) reject('project-not-found', { errors });
    return [...new Set(projectIds ?? visibleIds)];
  }

  #baseIdOf(projectId: string): string {
    return environmentOf(this.consensus.state, projectId)?.parentId ?? projectId;
  }

  /**
   * If the page changes a config in a base project and an up-to-date environment, `follows` marks the base project's
   * new version as promoted to the environment. Otherwise the replaced values would count as overrides.
   */
  #followBase(item: ChangeInput, page: readonly ChangeInput[]): ChangeInput {
    const { state } = this.consensus;
    const baseId = this.#baseIdOf(item.projectId);
    const [base, baseVersion] = [state.of(configs).get(baseId, item.key), baseVersionOf(state, item)];
    if (item.operation !== 'update' || !base || baseVersion === null) return item;
    const isBaseReplaced = page.some(({ projectId, key }) => projectId === baseId && key === item.key);
    return isBaseReplaced && hasSameContentAs(base, baseVersion) ? { ...item, follows: baseId } : item;
  }

  /**
   * Yields an update for each config that contains the text, and appends its details to `details`. A copy goes to
   * `omitted` instead. The search also matches keys and field names and ignores case, so some results produce no change.
   */
  async *#generateChanges(
    dto: ReplaceDto,
    { details, omitted, skipped }: Findings,
    context: RequestContext,
  ): AsyncGenerator<ChangeInput, void> {
    for await (const config of this.#searchAll(dto, context)) {
      const { projectId, key, version: expectedVersion, content } = config;
      let match: PartialMatchDto | undefined;
      const newContent = await replaceInJson(content, dto, this.settings.maxContentBytes, {
        key,
        onMatch: (excerpt) => {
          match = { projectId, key, excerpt };
        },
      });
      const replacesParts = dto.whole === false;
      if (match && !replacesParts && skipped.length < maxSkippedMatches)
        skipped.push({ match, changeCount: details.length });
      if (newContent === undefined) continue; // Nothing was replaced.
      const copy = omitIfCopy(this.consensus.state, config);
      if (copy) {
        omitted.push({ copy, changeCount: details.length });
        continue;
      }
      if (newContent === null)
        reject('payload-too-large', `${key} would exceed MAX_CONTENT_BYTES after the replacement.`);
      details.push({
        position: [this.#baseIdOf(projectId), key, projectId],
        partialMatch: replacesParts ? match : undefined,
      });
      yield { projectId, key, operation: 'update', content: new JsonText(newContent), expectedVersion };
    }
  }

  /** Yields the configs after the cursor that may contain the text, ordered by `Position`. */
  async *#searchAll(dto: ReplaceDto, context: RequestContext): AsyncGenerator<ConfigEntity, void> {
    // Without a cursor, the empty strings sort before every ID.
    const [afterBaseId = '', afterKey, afterProjectId = ''] =
      dto.cursor === undefined ? [] : decodeCursor(dto.cursor, 3);
    const projectIdsByBase = new Map<string, string[]>();
    for (const projectId of this.#resolveProjectIds(dto, context).toSorted()) {
      const baseId = this.#baseIdOf(projectId);
      if (baseId >= afterBaseId) projectIdsByBase.set(baseId, [...(projectIdsByBase.get(baseId) ?? []), projectId]);
    }
    const slicer = new TimeSlicer();
    for (const baseId of [...projectIdsByBase.keys()].sort()) {
      const resumeKey = baseId === afterBaseId ? afterKey : undefined;
      const searches = (projectIdsByBase.get(baseId) ?? []).map((projectId) =>
        this.#search(dto.find, { projectId, after: resumeKey, includesAfter: projectId > afterProjectId }, context),
      );
      for await (const config of mergeByKey(searches)) {
        yield config;
        await slicer.next();
      }
    }
  }

  /**
   * Searches the keys of one project that follow the key `after`. With `includesAfter`, the key `after` is yielded too,
   * because the previous page ended at that key before it reached this project.
   */
  async *#search(
    text: string,
    { projectId, after, includesAfter }: { projectId: string; after: string | undefined; includesAfter: boolean },
    { deadline }: RequestContext,
  ): AsyncGenerator<ConfigEntity, void> {
    const first = after && includesAfter ? this.consensus.state.of(configs).get(projectId, after) : undefined;
    if (first) yield first;
    for (;;) {
      const search = new ConfigSearch(() => this.consensus.state, { q: text }, searchBatchSize, deadline);
      await search.scan({ projectId, prefix: '', after });
      yield* search.results;
      if (!search.isFull) return;
      after = search.results.at(-1)?.key;
    }
  }
}

/** Leaves a key for the next page if only some of its environments fit, unless that would empty the page. */
function pageLength(details: readonly ChangeDetails[], fittingCount: number): number {
  const firstOmitted = details[fittingCount];
  if (!firstOmitted) return fittingCount;
  const [omittedBaseId, omittedKey] = firstOmitted.position;
  const keyStart = details.findIndex(({ position: [baseId, key] }) => baseId === omittedBaseId && key === omittedKey);
  return keyStart > 0 ? keyStart : fittingCount;
}

/** Merges sequences that are sorted by key. Equal keys keep the order of the sequences. */
async function* mergeByKey(sources: readonly AsyncGenerator<ConfigEntity, void>[]): AsyncGenerator<ConfigEntity, void> {
  const heads: (ConfigEntity | void)[] = [];
  for (const source of sources) heads.push((await source.next()).value);
  for (;;) {
    const first = heads.reduce((least, head) => (head && (!least || head.key < least.key) ? head : least), undefined);
    if (!first) return;
    yield first;
    const position = heads.indexOf(first);
    heads[position] = (await sources[position]?.next())?.value;
  }
}
