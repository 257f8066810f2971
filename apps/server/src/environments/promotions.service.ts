import { Inject, Injectable } from '@nestjs/common';
import { expiryOf } from '../change-requests/core/change-request.rules';
import type { ChangesetResponse } from '../changesets/changeset-history';
import { ChangesetSeries } from '../changesets/changeset-series';
import type { DryRunResponse } from '../changesets/changesets.service';
import type { ChangeInput } from '../changesets/change-input';
import type { RequestContext } from '../common/http/request-context';
import { escapeToken, JsonText } from '@config-guardian/values';
import { mapInSlices, TimeSlicer } from '../common/time-slicer';
import { Rejected, reject } from '../common/problems/rejected';
import { SETTINGS } from '../common/settings/settings';
import type { Settings } from '../common/settings/settings';
import { baseVersionOf } from '../configs/config-base.rules';
import { ConfigVersions } from '../configs/config-versions';
import { requireConfig } from '../configs/config.rules';
import { ConsensusService } from '../consensus/consensus.service';
import type { EnvironmentEntity } from '../projects/environment.entity';
import { environmentOf } from '../projects/environment.rules';
import { environments } from '../projects/projects.table';
import { projectRole } from '../roles/roles.permissions';
import { ResponseBudget } from '../common/http/response-budget';
import { ErrorList } from '../common/problems/input-errors';
import type { ConfigOverride } from './override-report';
import { OverrideReport } from './override-report';
import { createEnvironment } from './commands/create-environment.command';
import { parseExpectedConfigs, planExpected } from './expected-configs';
import type { PromoteDto } from './promotions.dto';
import type { OverrideView } from './merge/merge-texts';
import { toOverrideView } from './merge/merge-texts';
import { TextMerge } from './merge/text-merge';
import { PromotedChanges } from './promoted-changes';
import type { PlannedConfig, PromotionInput } from './promotion-plan';
import { planPromotion, sourceVersionOf } from './promotion-plan';

export interface PromotionResponse {
  readonly changesets: readonly (ChangesetResponse | DryRunResponse)[];
  readonly kept: readonly ConfigOverride[];
  readonly ended: readonly ConfigOverride[];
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
    if (earlierChangesets) return { changesets: earlierChangesets, kept: [], ended: [] };
    const expected = dto.expected && (await parseExpectedConfigs(dto.expected));
    const promotion = await this.#resolvePromotion(projectId, dto, context);
    const { state } = this.consensus;
    const plan = await (expected ? planExpected(state, promotion, expected) : planPromotion(state, promotion));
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
    const changesets = dto.dryRun
      ? await mapInSlices(await this.series.dryRun(series, context, budget), (changeset) =>
          this.#flagTemporarySources(changeset, promotion),
        )
      : await this.series.write(series, context);
    return { changesets, kept: report.kept, ended: report.ended };
  }

  /** Flags values that are temporary in the base project, because the promoted copy would not expire. */
  #flagTemporarySources(changeset: DryRunResponse, { parentId: projectId }: PromotionInput): DryRunResponse {
    const items = changeset.items.map((item) => {
      const { until } = expiryOf(this.consensus.state, { projectId, key: item.key });
      return until === undefined ? item : Object.assign({}, item, { sourceUntil: until });
    });
    return { ...changeset, items };
  }

  /** Returns the changes of a promotion, for use in a change request. */
  async plannedChanges(
    projectId: string,
    { expected, ...dto }: Pick<PromoteDto, 'from' | 'keys' | 'expected'>,
    context: RequestContext,
  ): Promise<AsyncIterable<ChangeInput>> {
    const expectedItems = expected && (await parseExpectedConfigs(expected));
    const promotion = await this.#resolvePromotion(projectId, dto, context);
    const { state } = this.consensus;
    const plan = await (expectedItems
      ? planExpected(state, promotion, expectedItems)
      : planPromotion(state, promotion));
    return { [Symbol.asyncIterator]: () => this.#generateChanges(plan, promotion) };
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
