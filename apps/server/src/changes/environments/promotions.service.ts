import { Inject, Injectable } from '@nestjs/common';
import { escapeToken, JsonText, type Warning } from '@config-guardian/values';
import { intentOf } from '../../content/write-gate/change-intent';
import { expiriesIn } from '../../content/write-gate/temporary-values.rules';
import type { ChangeInput } from '../changesets/change-input';
import type { ChangesetResponse } from '../changesets/changeset-history';
import { linkedConfigsField } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { ChangesetSeries, type SeriesInput } from '../changeset-api/changeset-series';
import type { DryRunResponse } from '../changeset-api/changesets.service';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { ErrorList } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { ConfigVersions } from '../../content/configs/history/config-versions';
import { requireConfig } from '../../content/configs/config.rules';
import { findCopy, isCopy } from '../../content/configs/copies/copy.rules';
import { configBases, configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { EnvironmentEntity } from '../../access/projects/environment.entity';
import { environmentOf, environmentsOf } from '../../access/projects/environment.rules';
import { environments } from '../../access/projects/projects.table';
import { canView } from '../../access/roles/can-view';
import { projectRole } from '../../access/roles/roles.permissions';
import { parseExpectedConfigs, parseIncludedOverrides, selectExpected } from './expected-configs';
import { runMerge } from './merge/merge-reply';
import { type OverrideView, toOverrideView } from './merge/merge-texts';
import { type ConfigOverride, OverrideReport } from './override-report';
import { PromotedChanges } from './promoted-changes';
import {
  findLinkedConfigs,
  type PlannedConfig,
  planPromotion,
  type PromotionInput,
  sourceVersionOf,
} from './promotion-plan';
import type { PromoteDto, PromotionDto, SkippedConfigDto, UnmergedTextDto } from './promotions.dto';
import { type IncludedConfig, SourceOverrides } from './source-overrides';
import { describeUnmerged } from './unmerged-texts';
import { findPromotionWarnings } from './promotion-warnings';
import { parsePreviewedRequest } from '../changesets/previewed-request.dto';

export interface PromotionResponse extends Omit<PromotionDto, 'changesets' | 'kept' | 'ended' | 'leftBehind'> {
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
  readonly kept: readonly ConfigOverride[];
  readonly ended: readonly ConfigOverride[];
  readonly leftBehind: readonly ConfigOverride[];
}

const emptyReport = { kept: [], ended: [], skipped: [], unmerged: [], older: [], leftBehind: [], isSourceEmpty: false };

/** The fields that select what is promoted. `expected` pins the versions that a dry run showed. */
export type PromotionScope = Pick<PromoteDto, 'from' | 'keys' | 'expected' | 'include' | 'mergeText' | 'keepConflicts'>;

/** Matches the canonical JSON of a content that is one string or one template. */
const textContentPattern = /^(?:\{"\$template":)?"/;

type SeriesChanges = Pick<SeriesInput, 'items' | 'linkedItems' | 'isPromotion' | 'findWarnings'>;

interface Plan {
  readonly promotion: PromotionInput;
  /** The configs whose overrides in the source are promoted too, because the caller listed them in `include`. */
  readonly includedConfigs: readonly IncludedConfig[];
  /** The remaining configs to promote. */
  readonly otherConfigs: readonly PlannedConfig[];
  /** The configs that hold a temporary value in the source. */
  readonly skipped: readonly SkippedConfigDto[];
  /** The multiline texts that both the base project and the target changed, and whose lines are not merged. */
  readonly unmerged: readonly UnmergedTextDto[];
  /** The read-only copies of configs that another project shares. */
  readonly linkedConfigs: readonly LinkedConfigDto[];
}

/**
 * A promotion copies configs into an environment (the target) from its base project (`parentId`) or a sibling
 * environment (the source, `fromId`). The target keeps its overrides: the values in which it differs from the base.
 */
@Injectable()
export class PromotionsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly series: ChangesetSeries,
    private readonly promotedChanges: PromotedChanges,
    private readonly sourceOverrides: SourceOverrides,
    private readonly versions: ConfigVersions,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  /** Writes a series of changesets, because a promotion may not fit in one. */
  async promote(projectId: string, dto: PromoteDto, context: RequestContext): Promise<PromotionResponse> {
    // A retry with the same Idempotency-Key gets only the changesets that the first attempt wrote.
    const earlierChangesets = await this.series.findFinished(context);
    if (earlierChangesets) return { changesets: earlierChangesets, ...emptyReport };
    const plan = await this.#plan(projectId, dto, context);
    const { promotion, skipped, unmerged } = plan;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    // The response marks the overrides that all environments share, but only if the caller may read all of them.
    const siblingIds = Array.from(environmentsOf(this.consensus.state, promotion.parentId), (each) => each.projectId);
    const comparedIds = siblingIds.every((id) => canView(this.consensus, id, context)) ? siblingIds : [];
    // `leftBehind` may fill at most a quarter of the response, to leave room for a dry run's diffs.
    const quarter = new ResponseBudget(budget.remaining / 4);
    const leftBehind = await this.sourceOverrides.listNotPromoted(promotion, comparedIds, quarter);
    if (leftBehind.length > 0) budget.trySpend(leftBehind);
    // The report collects the target's overrides while the series iterates over the changes.
    const report = new OverrideReport(dto.dryRun ? budget : new ResponseBudget(this.settings.maxResponseBytes));
    const series: SeriesInput = {
      title: 'Promotion',
      ...intentOf(dto),
      previewedRequest: parsePreviewedRequest(dto),
      ...this.#changesOf(plan, report),
      reads: [...new Set([promotion.parentId, promotion.fromId])],
      pointerOf: (item) => errorPointerOf(promotion, item),
    };
    const changesets = dto.dryRun
      ? await this.series.dryRun(series, context, budget)
      : await this.series.write(series, context);
    const { keptOverrides: kept, removedOverrides: ended } = report;
    const isSourceEmpty = this.#isSourceEmpty(promotion);
    const response = { changesets, kept, ended, skipped, unmerged, older: [...report.olderKeys], leftBehind };
    return { ...response, isSourceEmpty, ...linkedConfigsField(plan.linkedConfigs) };
  }

  /** Returns the changes of a promotion, for use in a change request. */
  async plannedChanges(
    projectId: string,
    scope: PromotionScope,
    context: RequestContext,
  ): Promise<SeriesChanges & Pick<Plan, 'skipped' | 'unmerged' | 'linkedConfigs'>> {
    const plan = await this.#plan(projectId, scope, context);
    const report = new OverrideReport(new ResponseBudget(this.settings.maxResponseBytes));
    const { skipped, unmerged, linkedConfigs } = plan;
    return { ...this.#changesOf(plan, report), skipped, unmerged, linkedConfigs };
  }

  /** Lists the differences between the config and the version of the base project that was last promoted to it. */
  async overrides(projectId: string, key: string, context: RequestContext): Promise<readonly OverrideView[]> {
    const { state } = this.consensus;
    const { parentId } = this.#requireEnvironment(projectId);
    this.#requireViewerOfBase(parentId, context);
    const config = requireConfig(state, projectId, key);
    if (isCopy(config)) return [];
    const { content } = config;
    const baseVersion = baseVersionOf(state, { projectId, key });
    const versions = await this.versions.read(parentId, baseVersion === null ? [] : [[key, baseVersion]]);
    const ancestor = versions(key, baseVersion)?.content ?? null;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    budget.spend([new JsonText(content), new JsonText(ancestor ?? 'null')]);
    const { keptOverrides } = await runMerge({ ancestor, current: content, maxBytes: budget.remaining });
    return mapInSlices(keptOverrides, toOverrideView);
  }

  #isSourceEmpty({ parentId, fromId }: PromotionInput): boolean {
    const { state } = this.consensus;
    // A sibling passes on only the versions that were promoted to it, which `configBases` records.
    const [first] = (fromId === parentId ? state.of(configs) : state.of(configBases)).list('byProject', [fromId]);
    return first === undefined;
  }

  /** Skips configs that hold a temporary value in the source, because the promoted copy would never expire. */
  async #plan(projectId: string, scope: PromotionScope, context: RequestContext): Promise<Plan> {
    const expected = scope.expected && (await parseExpectedConfigs(scope.expected));
    const promotion = await this.#resolvePromotion(projectId, scope, context);
    const includedConfigs = await this.sourceOverrides.planIncluded(promotion, expected);
    const { state } = this.consensus;
    // The next two calls read the state in the same tick, so no expiry can happen in between.
    const expiries = expiriesIn(state, promotion.fromId);
    const candidates = await planPromotion(state, promotion);
    const planned = expected ? await selectExpected(state, promotion, candidates, expected) : candidates;
    const linkedConfigs = findLinkedConfigs(state, promotion, candidates);
    const linkedKeys = new Set(linkedConfigs.map(({ key }) => key));
    const temporaryKeys = new Set(
      planned.map(({ key }) => key).filter((key) => expiries.has(key) && !linkedKeys.has(key)),
    );
    const skipped = [...expiries]
      .filter(([key]) => temporaryKeys.has(key))
      .map(([key, expiry]) => ({ key, ...expiry }));
    const includedKeys = new Set(includedConfigs.map(({ promoted }) => promoted.key));
    const isOther = ({ key }: PlannedConfig): boolean =>
      !expiries.has(key) && !includedKeys.has(key) && !linkedKeys.has(key);
    // An unmerged text has no item in a dry run, so `expected` cannot name it.
    const unmerged = await this.#findUnmerged(promotion, candidates.filter(isOther), includedConfigs);
    return { promotion, includedConfigs, otherConfigs: planned.filter(isOther), skipped, unmerged, linkedConfigs };
  }

  /** Merges the texts in advance, because a change request needs its note before its items are computed. */
  async #findUnmerged(
    promotion: PromotionInput,
    planned: readonly PlannedConfig[],
    included: readonly IncludedConfig[],
  ): Promise<readonly UnmergedTextDto[]> {
    const found = included.flatMap(({ promoted: { key, unmerged } }) =>
      unmerged ? describeUnmerged(key, unmerged) : [],
    );
    const texts = planned.filter(({ current }) => textContentPattern.test(current?.content ?? ''));
    for await (const { key, unmerged } of this.promotedChanges.compute(texts, promotion))
      if (unmerged) found.push(describeUnmerged(key, unmerged));
    return found;
  }

  #requireEnvironment(projectId: string): EnvironmentEntity {
    return environmentOf(this.consensus.state, projectId) ?? reject('not-an-environment');
  }

  /** The items are computed on each iteration, because all contents together may not fit in memory. */
  #changesOf(plan: Plan, report: OverrideReport): SeriesChanges {
    return {
      items: { [Symbol.asyncIterator]: () => this.#generateChanges(plan, report) },
      // An included override writes the base project, the source and the target, which must share one changeset.
      linkedItems: plan.includedConfigs.flatMap(({ items }) => items),
      isPromotion: true,
      findWarnings: () => this.#findWarnings(plan, report),
    };
  }

  #findWarnings(plan: Plan, { keptOverrides: kept, olderKeys }: OverrideReport): readonly Warning[] {
    const { promotion, includedConfigs, otherConfigs, skipped, unmerged, linkedConfigs } = plan;
    const promotedConfigs = [...includedConfigs.map(({ promoted }) => promoted), ...otherConfigs];
    const promotedKeys = new Set(promotedConfigs.map(({ key }) => key));
    const outcome = { kept, skipped, unmerged, linkedConfigs, olderKeys, promotedKeys };
    return findPromotionWarnings(this.consensus.state, promotion, outcome);
  }

  async *#generateChanges(plan: Plan, report: OverrideReport): AsyncGenerator<ChangeInput, void> {
    const { promotion, includedConfigs, otherConfigs } = plan;
    for (const { items, promoted } of includedConfigs) {
      await report.add(promoted.key, promoted);
      yield* items;
    }
    const { maxResponseBytes } = this.settings;
    for await (const promoted of this.promotedChanges.compute(otherConfigs, promotion, maxResponseBytes)) {
      await report.add(promoted.key, promoted);
      if (promoted.change) yield promoted.change;
    }
  }

  async #resolvePromotion(
    environmentId: string,
    { from, keys, include: includeInput, mergeText, keepConflicts }: PromotionScope,
    context: RequestContext,
  ): Promise<PromotionInput> {
    const environment = this.#requireEnvironment(environmentId);
    const { parentId } = environment;
    this.#requireViewerOfBase(parentId, context);
    const fromId =
      from === undefined || from === parentId ? parentId : this.#resolveSibling(environment, from, context);
    const include = includeInput && (await parseIncludedOverrides(includeInput));
    const promotion = { environmentId, parentId, fromId, keys: keys ? [...new Set(keys)] : null, include };
    const errors = new ErrorList();
    const slicer = new TimeSlicer();
    for (const [position, key] of (keys ?? []).entries()) {
      const isIncluded = include?.some((override) => override.key === key);
      const isLinked = [fromId, environmentId].some((projectId) => findCopy(this.consensus.state, { projectId, key }));
      if (!isIncluded && !isLinked && sourceVersionOf(this.consensus.state, promotion, key) === null)
        errors.add({ pointer: `/keys/${position}`, message: this.#describeMissing(fromId, key) });
      await slicer.next();
    }
    if (!errors.isEmpty) reject('config-not-found', { errors: errors.toArray() });
    return { ...promotion, textMode: textModeOf({ mergeText, keepConflicts }) };
  }

  #describeMissing(fromId: string, key: string): string {
    return this.consensus.state.of(configs).get(fromId, key)
      ? `${key} was created in the source environment; to promote it, also name it in "include" (cg: --include)`
      : `there is no config ${key} to promote`;
  }

  /** `from` is an ID or a name. The error does not reveal whether an inaccessible environment exists. */
  #resolveSibling({ projectId, parentId }: EnvironmentEntity, from: string, context: RequestContext): string {
    const { state } = this.consensus;
    const byName = state.of(environments).find('name', parentId, from);
    const sibling = environmentOf(state, from)?.parentId === parentId ? from : byName?.projectId;
    if (sibling !== undefined && sibling !== projectId && canView(this.consensus, sibling, context)) return sibling;
    const message = 'must be the ID or name of another environment of the same project where you have a role';
    return reject('project-not-found', { errors: [{ pointer: '/from', message }] });
  }

  #requireViewerOfBase(parentId: string, context: RequestContext): void {
    try {
      this.consensus.checkPermission(projectRole('viewer'), context, { projectId: parentId });
    } catch (error) {
      if (!(error instanceof Rejected && error.code === 'project-not-found')) throw error;
      reject('project-not-found', "This operation reads the environment's base project, where you have no role.");
    }
  }
}

function textModeOf({ mergeText, keepConflicts }: PromotionScope): PromotionInput['textMode'] {
  if (keepConflicts) return 'keep-conflicts';
  return mergeText === false ? 'whole' : 'merge';
}

/** Promoting a source's override also writes the base project and the source, so an error must name its project. */
function errorPointerOf({ environmentId, parentId }: PromotionInput, { projectId, key }: ChangeInput): string {
  const pointer = `/configs/${escapeToken(key)}`;
  if (projectId === environmentId) return pointer;
  return projectId === parentId ? `/base${pointer}` : `/from${pointer}`;
}
