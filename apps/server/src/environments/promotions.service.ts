import { Inject, Injectable } from '@nestjs/common';
import { escapeToken, JsonText } from '@config-guardian/values';
import { expiriesIn } from '../change-requests/core/temporary-values.rules';
import type { ChangeInput } from '../changesets/change-input';
import type { ChangesetResponse } from '../changesets/changeset-history';
import { ChangesetSeries } from '../changesets/changeset-series';
import type { DryRunResponse } from '../changesets/changesets.service';
import type { RequestContext } from '../common/http/request-context';
import { ResponseBudget } from '../common/http/response-budget';
import { ErrorList } from '../common/problems/input-errors';
import { Rejected, reject } from '../common/problems/rejected';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../common/time-slicer';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigVersions } from '../configs/config-versions';
import { requireConfig } from '../configs/config.rules';
import { ConsensusService } from '../consensus/consensus.service';
import type { EnvironmentEntity } from '../projects/environment.entity';
import { environmentOf } from '../projects/environment.rules';
import { environments } from '../projects/projects.table';
import { projectRole } from '../roles/roles.permissions';
import { createEnvironment } from './commands/create-environment.command';
import { parseExpectedConfigs, planExpected } from './expected-configs';
import { toOverrideView } from './merge/merge-texts';
import type { OverrideView } from './merge/merge-texts';
import { TextMerge } from './merge/text-merge';
import { OverrideReport } from './override-report';
import type { ConfigOverride } from './override-report';
import { PromotedChanges } from './promoted-changes';
import { planPromotion, sourceVersionOf } from './promotion-plan';
import type { PlannedConfig, PromotionInput } from './promotion-plan';
import type { PromoteDto, ExpectedConfigDto, SkippedConfigDto } from './promotions.dto';

export interface PromotionResponse {
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
  readonly kept: readonly ConfigOverride[];
  readonly ended: readonly ConfigOverride[];
  readonly skipped: readonly SkippedConfigDto[];
}

/** Promotes configs to an environment and lists its overrides. */
@Injectable()
export class PromotionsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly series: ChangesetSeries,
    private readonly promotedChanges: PromotedChanges,
    private readonly versions: ConfigVersions,
    private readonly textMerge: TextMerge,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async promote(projectId: string, dto: PromoteDto, context: RequestContext): Promise<PromotionResponse> {
    this.consensus.requireSupported(createEnvironment);
    const earlierChangesets = await this.series.findFinished(context);
    if (earlierChangesets) return { changesets: earlierChangesets, kept: [], ended: [], skipped: [] };
    const expected = dto.expected && (await parseExpectedConfigs(dto.expected));
    const promotion = await this.#resolvePromotion(projectId, dto, context);
    const { plan, skipped } = await this.#plan(promotion, expected);
    // In a dry run, overrides and diffs share this budget. A real promotion iterates the plan twice, with a new budget
    // each time.
    const budget = new ResponseBudget(this.settings.maxResponseBytes);
    let report = new OverrideReport(budget);
    const iterateChanges = (): AsyncGenerator<ChangeInput> => {
      report = new OverrideReport(dto.dryRun ? budget : new ResponseBudget(this.settings.maxResponseBytes));
      return this.#generateChanges(plan, promotion, report);
    };
    const series = {
      title: 'Promotion',
      note: dto.note || null,
      emergency: dto.emergency,
      reads: [...new Set([promotion.parentId, promotion.fromId])],
      items: { [Symbol.asyncIterator]: iterateChanges },
      pointerOf: ({ key }: ChangeInput) => `/configs/${escapeToken(key)}`,
    };
    const changesets = await (dto.dryRun
      ? this.series.dryRun(series, context, budget)
      : this.series.write(series, context));
    return { changesets, kept: report.kept, ended: report.ended, skipped };
  }

  /** Skips configs that hold a temporary value in the source, because the promoted copy would never expire. */
  async #plan(promotion: PromotionInput, expected: readonly ExpectedConfigDto[] | undefined) {
    const { state } = this.consensus;
    // Both read the state in the same tick, so no expiry can happen in between.
    const expiries = expiriesIn(state, promotion.fromId);
    const plan = await (expected ? planExpected(state, promotion, expected) : planPromotion(state, promotion));
    const planned = new Set(expiries.size === 0 ? [] : plan.map(({ key }) => key));
    const skipped = Array.from(expiries, ([key, expiry]) => ({ key, ...expiry })).filter(({ key }) => planned.has(key));
    return { plan: plan.filter(({ key }) => !expiries.has(key)), skipped };
  }

  /** Returns the changes of a promotion, for use in a change request. */
  async plannedChanges(
    projectId: string,
    { expected, ...dto }: Pick<PromoteDto, 'from' | 'keys' | 'expected'>,
    context: RequestContext,
  ): Promise<{ readonly items: AsyncIterable<ChangeInput>; readonly skipped: readonly SkippedConfigDto[] }> {
    const expectedItems = expected && (await parseExpectedConfigs(expected));
    const promotion = await this.#resolvePromotion(projectId, dto, context);
    const { plan, skipped } = await this.#plan(promotion, expectedItems);
    return { items: { [Symbol.asyncIterator]: () => this.#generateChanges(plan, promotion) }, skipped };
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
    const { kept } = await this.textMerge.merge({ base, current: content, maxBytes: budget.remaining });
    return mapInSlices(kept, toOverrideView);
  }

  #requireEnvironment(projectId: string): EnvironmentEntity {
    return environmentOf(this.consensus.state, projectId) ?? reject('not-an-environment');
  }

  async *#generateChanges(
    plan: readonly PlannedConfig[],
    promotion: PromotionInput,
    report?: OverrideReport,
  ): AsyncGenerator<ChangeInput, void> {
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
    { from, keys }: PromoteDto,
    context: RequestContext,
  ): Promise<PromotionInput> {
    const environment = this.#requireEnvironment(environmentId);
    const { parentId } = environment;
    this.#requireViewer(parentId, context);
    const fromId =
      from === undefined || from === parentId ? parentId : this.#resolveSibling(environment, from, context);
    const promotion = { environmentId, parentId, fromId, keys: keys ? [...new Set(keys)] : null };
    const errors = new ErrorList();
    const slicer = new TimeSlicer();
    for (const [position, key] of (keys ?? []).entries()) {
      if (sourceVersionOf(this.consensus.state, promotion, key) === null)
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
