import { Inject, Injectable } from '@nestjs/common';
import { escapeToken, JsonText } from '@config-guardian/values';
import { intentOf } from '../../content/write-gate/change-intent';
import { expiriesIn } from '../../content/write-gate/temporary-values.rules';
import type { ChangeInput } from '../changesets/change-input';
import type { ChangesetResponse } from '../changesets/changeset-history';
import { ChangesetSeries } from '../changeset-api/changeset-series';
import type { SeriesInput } from '../changeset-api/changeset-series';
import type { DryRunResponse } from '../changeset-api/changesets.service';
import type { RequestContext } from '../../common/http/request-context';
import { ResponseBudget } from '../../common/http/pagination/response-budget';
import { ErrorList } from '../../common/problems/input-errors';
import { Rejected, reject } from '../../common/problems/rejected';
import { SETTINGS } from '../../common/settings/settings';
import type { Settings } from '../../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { ConfigVersions } from '../../content/configs/history/config-versions';
import { requireConfig } from '../../content/configs/config.rules';
import { configBases, configs } from '../../content/configs/tables/configs.table';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { EnvironmentEntity } from '../../access/projects/environment.entity';
import { environmentOf } from '../../access/projects/environment.rules';
import { environments } from '../../access/projects/projects.table';
import { projectRole } from '../../access/roles/roles.permissions';
import { createEnvironment } from './commands/create-environment.command';
import { parseExpectedConfigs, parseIncludedOverrides, planExpected } from './expected-configs';
import { runMerge } from './merge/merge-reply';
import { toOverrideView } from './merge/merge-texts';
import type { OverrideView } from './merge/merge-texts';
import { OverrideReport } from './override-report';
import type { ConfigOverride } from './override-report';
import { PromotedChanges } from './promoted-changes';
import { planPromotion, sourceVersionOf } from './promotion-plan';
import type { PlannedConfig, PromotionInput } from './promotion-plan';
import type { PromoteDto, SkippedConfigDto } from './promotions.dto';
import { SourceOverrides } from './source-overrides';
import type { IncludedConfig } from './source-overrides';

export interface PromotionResponse {
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
  readonly kept: readonly ConfigOverride[];
  readonly ended: readonly ConfigOverride[];
  readonly skipped: readonly SkippedConfigDto[];
  readonly leftBehind: readonly ConfigOverride[];
  readonly isSourceEmpty: boolean;
}

/** The fields that select what is promoted. */
export type PromotionScope = Pick<PromoteDto, 'from' | 'keys' | 'expected' | 'include'>;

interface Plan {
  readonly promotion: PromotionInput;
  readonly included: readonly IncludedConfig[];
  readonly configs: readonly PlannedConfig[];
  readonly skipped: readonly SkippedConfigDto[];
}

/** Promotes configs to an environment and lists its overrides. */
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

  async promote(projectId: string, dto: PromoteDto, context: RequestContext): Promise<PromotionResponse> {
    this.consensus.requireSupported(createEnvironment);
    const earlierChangesets = await this.series.findFinished(context);
    if (earlierChangesets)
      return { changesets: earlierChangesets, kept: [], ended: [], skipped: [], leftBehind: [], isSourceEmpty: false };
    const plan = await this.#plan(projectId, dto, context);
    const { promotion, skipped } = plan;
    // In a dry run, overrides and diffs share this budget. A real promotion iterates the plan twice, with a new budget
    // each time.
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    // The overrides left behind get only a share, because the diffs matter more.
    const leftBehind = await this.sourceOverrides.listLeftBehind(promotion, new ResponseBudget(budget.remaining / 4));
    if (leftBehind.length > 0) budget.trySpend(leftBehind);
    let report = new OverrideReport(budget);
    const iterateChanges = (): AsyncGenerator<ChangeInput> => {
      report = new OverrideReport(dto.dryRun ? budget : new ResponseBudget(this.settings.maxResponseBytes));
      return this.#generateChanges(plan, report);
    };
    const series = {
      title: 'Promotion',
      ...intentOf(dto),
      reads: [...new Set([promotion.parentId, promotion.fromId])],
      items: { [Symbol.asyncIterator]: iterateChanges },
      linkedItems: plan.included.flatMap(({ items }) => items),
      pointerOf: (item: ChangeInput) => {
        const prefix = item.projectId === projectId ? '' : item.projectId === promotion.parentId ? '/base' : '/from';
        return `${prefix}/configs/${escapeToken(item.key)}`;
      },
    };
    const changesets = await (dto.dryRun
      ? this.series.dryRun(series, context, budget)
      : this.series.write(series, context));
    const isSourceEmpty = this.#isSourceEmpty(promotion);
    return { changesets, kept: report.kept, ended: report.ended, skipped, leftBehind, isSourceEmpty };
  }

  #isSourceEmpty({ parentId, fromId }: PromotionInput): boolean {
    const { state } = this.consensus;
    const [first] = (fromId === parentId ? state.of(configs) : state.of(configBases)).list('byProject', [fromId]);
    return first === undefined;
  }

  /** Skips configs that hold a temporary value in the source, because the promoted copy would never expire. */
  async #plan(projectId: string, scope: PromotionScope, context: RequestContext): Promise<Plan> {
    const expected = scope.expected && (await parseExpectedConfigs(scope.expected));
    const promotion = await this.#resolvePromotion(projectId, scope, context);
    const included = await this.sourceOverrides.planIncluded(promotion, expected);
    const { state } = this.consensus;
    // Both read the state in the same tick, so no expiry can happen in between.
    const expiries = expiriesIn(state, promotion.fromId);
    const plan = await (expected ? planExpected(state, promotion, expected) : planPromotion(state, promotion));
    const planned = new Set(expiries.size === 0 ? [] : plan.map(({ key }) => key));
    const skipped = Array.from(expiries, ([key, expiry]) => ({ key, ...expiry })).filter(({ key }) => planned.has(key));
    const includedKeys = new Set(included.map(({ promoted }) => promoted.key));
    const others = plan.filter(({ key }) => !expiries.has(key) && !includedKeys.has(key));
    return { promotion, included, configs: others, skipped };
  }

  /** Returns the changes of a promotion, for use in a change request. */
  async plannedChanges(
    projectId: string,
    scope: PromotionScope,
    context: RequestContext,
  ): Promise<Pick<SeriesInput, 'items' | 'linkedItems'> & Pick<Plan, 'skipped'>> {
    const plan = await this.#plan(projectId, scope, context);
    return {
      items: { [Symbol.asyncIterator]: () => this.#generateChanges(plan) },
      linkedItems: plan.included.flatMap(({ items }) => items),
      skipped: plan.skipped,
    };
  }

  /** Lists the differences between the config and its base version. */
  async overrides(projectId: string, key: string, context: RequestContext): Promise<readonly OverrideView[]> {
    this.consensus.requireSupported(createEnvironment);
    const { state } = this.consensus;
    const { parentId } = this.#requireEnvironment(projectId);
    this.#requireViewer(parentId, context);
    const { content } = requireConfig(state, projectId, key);
    const baseVersion = baseVersionOf(state, { projectId, key });
    const versions = await this.versions.read(parentId, baseVersion === null ? [] : [[key, baseVersion]]);
    const base = versions(key, baseVersion)?.content ?? null;
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    budget.spend([new JsonText(content), new JsonText(base ?? 'null')]);
    const { kept } = await runMerge({ base, current: content, maxBytes: budget.remaining });
    return mapInSlices(kept, toOverrideView);
  }

  #requireEnvironment(projectId: string): EnvironmentEntity {
    return environmentOf(this.consensus.state, projectId) ?? reject('not-an-environment');
  }

  async *#generateChanges(
    { promotion, included, configs: plan }: Plan,
    report?: OverrideReport,
  ): AsyncGenerator<ChangeInput, void> {
    for (const { items, promoted } of included) {
      await report?.add(promoted.key, promoted.kept, promoted.ended);
      yield* items;
    }
    for await (const { key, change, kept, ended } of this.promotedChanges.compute(
      plan,
      promotion,
      this.settings.maxResponseBytes,
    )) {
      await report?.add(key, kept, ended);
      if (change) yield change;
    }
  }

  async #resolvePromotion(
    environmentId: string,
    { from, keys, include: includeInput }: PromotionScope,
    context: RequestContext,
  ): Promise<PromotionInput> {
    const environment = this.#requireEnvironment(environmentId);
    const { parentId } = environment;
    this.#requireViewer(parentId, context);
    const fromId =
      from === undefined || from === parentId ? parentId : this.#resolveSibling(environment, from, context);
    const include = includeInput && (await parseIncludedOverrides(includeInput));
    const promotion = {
      environmentId,
      parentId,
      fromId,
      keys: keys ? [...new Set(keys)] : null,
      ...(include && { include }),
    };
    const errors = new ErrorList();
    const slicer = new TimeSlicer();
    for (const [position, key] of (keys ?? []).entries()) {
      const isIncluded = include?.some((override) => override.key === key);
      if (!isIncluded && sourceVersionOf(this.consensus.state, promotion, key) === null)
        errors.add({ pointer: `/keys/${position}`, message: `there is no config ${key} to promote` });
      await slicer.next();
    }
    if (!errors.isEmpty) reject('config-not-found', { errors: errors.toArray() });
    return promotion;
  }

  /**
   * Resolves `from` to a sibling environment. A missing environment and one where the caller has no role produce the
   * same error.
   */
  #resolveSibling({ projectId, parentId }: EnvironmentEntity, from: string, context: RequestContext): string {
    const { state } = this.consensus;
    const byName = state.of(environments).find('name', parentId, from);
    const sibling = environmentOf(state, from)?.parentId === parentId ? from : byName?.projectId;
    try {
      if (sibling === undefined || sibling === projectId) return reject('project-not-found');
      this.consensus.checkPermission(projectRole('viewer'), context, { projectId: sibling });
      return sibling;
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      const message = 'must be the ID or name of another environment of the same project where you have a role';
      return reject('project-not-found', { errors: [{ pointer: '/from', message }] });
    }
  }

  #requireViewer(parentId: string, context: RequestContext): void {
    try {
      this.consensus.checkPermission(projectRole('viewer'), context, { projectId: parentId });
    } catch (error) {
      if (!(error instanceof Rejected && error.code === 'project-not-found')) throw error;
      reject('project-not-found', "This operation reads the environment's base project, where you have no role.");
    }
  }
}
