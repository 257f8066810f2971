import { Inject, Injectable } from '@nestjs/common';
import { isAtOrBelow, jsonText, JsonText, maxQuotedLength, shorten } from '@config-guardian/values';
import type { ConfigName } from '../../common/config-name';
import { expiriesIn, inversesOf } from '../../content/write-gate/temporary-values.rules';
import type { ChangeInput } from '../changesets/change-input';
import { enforceChangesetLimits, itemSizeBytes } from '../changesets/changeset-size';
import { lastVersionOf } from '../changesets/changeset.rules';
import { fillFactor } from '../changesets/series-batches';
import { inBatches } from '../../common/batches';
import type { ResponseBudget } from '../../common/http/pagination/response-budget';
import type { ProblemCode } from '../../common/problems/problems';
import { reject } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { mapInSlices, TimeSlicer } from '../../common/time-slicer';
import { baseVersionOf } from '../../content/configs/config-base.rules';
import { ConfigVersions, type ProjectVersionLookup } from '../../content/configs/history/config-versions';
import { hasSameContentAs } from '../../content/configs/config.rules';
import { findCopy, requireNotCopy } from '../../content/configs/copies/copy.rules';
import { configBases, configs } from '../../content/configs/tables/configs.table';
import { decideMergedTemplates } from '../../content/configs/template-activation';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { isTargetUnchanged } from './expected-configs';
import { mergeJobs, runMerge } from './merge/merge-reply';
import { type ConfigOverride, OverrideReport } from './override-report';
import { PromotedChanges, type PromotedConfig } from './promoted-changes';
import type { PromotionInput } from './promotion-plan';
import type { ExpectedConfigDto } from './promotions.dto';

/** The effect of including overrides of one config. `promoted` is the part for the target environment. */
export interface IncludedConfig {
  readonly items: readonly ChangeInput[];
  readonly promoted: PromotedConfig;
}

/** Limits per history query, in configs and in characters of the source's contents. */
const batchLimits = { items: 100, size: 4 * 1024 ** 2 } as const;

/**
 * Handles the source's overrides in a promotion between environments, say from staging (the source, `fromId`) to
 * production (the target, `environmentId`). By default, production gets only the versions of the base project
 * (`parentId`) that staging is based on, and staging's overrides are listed. Those named in `include` are promoted.
 */
@Injectable()
export class SourceOverrides {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly versions: ConfigVersions,
    private readonly promotedChanges: PromotedChanges,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  /**
   * Lists the overrides that the promotion does not copy, including configs that the source added or deleted. Marks
   * those that all of `environmentIds` share.
   */
  async listNotPromoted(
    { parentId, fromId, keys, include = [] }: PromotionInput,
    environmentIds: readonly string[],
    budget: ResponseBudget,
  ): Promise<readonly ConfigOverride[]> {
    if (fromId === parentId) return [];
    const { state } = this.consensus;
    const sourceRows = (): readonly ConfigName[] =>
      [state.of(configs), state.of(configBases)].flatMap((table) => [...table.list('byProject', [fromId])]);
    const allKeys = keys ?? sourceRows().map(({ key }) => key);
    const ownKeys = [...new Set(allKeys)].filter((key) => !findCopy(state, { projectId: fromId, key }));
    const sources = await mapInSlices(ownKeys.sort(), (key) => ({
      key,
      baseVersion: baseVersionOf(state, { projectId: fromId, key }),
      current: state.of(configs).get(fromId, key)?.content ?? null,
    }));
    const report = new OverrideReport(budget);
    const slicer = new TimeSlicer();
    for (const batch of inBatches(sources, batchLimits, ({ current }) => current?.length ?? 0)) {
      const needed = batch.flatMap(({ key, baseVersion }) =>
        baseVersion === null ? [] : [[key, baseVersion] as const],
      );
      const versions = await this.versions.read(parentId, needed);
      for (const { key, baseVersion, current } of batch) {
        await slicer.next();
        const ancestor = versions(key, baseVersion)?.content ?? null;
        if (ancestor === current) continue;
        const { keptOverrides } = await runMerge({ ancestor, current, maxBytes: this.settings.maxResponseBytes });
        const included = include.filter((override) => override.key === key);
        const notPromoted = keptOverrides.filter(
          ({ pointer }) => !included.some((other) => isAtOrBelow(pointer, other.pointer)),
        );
        const contents = new Set(environmentIds.map((id) => state.of(configs).get(id, key)?.content ?? null));
        const pointers = notPromoted.map(({ pointer }) => pointer);
        const shared = await mergeJobs.findShared({ contents: [...contents], pointers });
        const marked = notPromoted.map((override, n) => (shared[n] ? { ...override, isShared: true } : override));
        await report.add(key, { keptOverrides: marked, removedOverrides: [] });
      }
    }
    return report.keptOverrides;
  }

  /** Plans the promotion of the overrides in `include`. `expected` holds the versions that a dry run showed. */
  async planIncluded(
    promotion: PromotionInput,
    expected: readonly ExpectedConfigDto[] = [],
  ): Promise<readonly IncludedConfig[]> {
    if (!promotion.include) return [];
    if (promotion.fromId === promotion.parentId)
      reject('validation-failed', { errors: [{ pointer: '/include', message: 'requires an environment in from' }] });
    const planned: IncludedConfig[] = [];
    for (const key of new Set(promotion.include.map((override) => override.key))) {
      const previewed = expected.find((config) => config.key === key);
      planned.push(await this.#planConfig(promotion, key, previewed));
    }
    const items = planned.flatMap((config) => config.items);
    const sizes = items.map((item) => {
      const content = 'content' in item && item.content instanceof JsonText ? item.content.text : '';
      return itemSizeBytes(this.consensus.state, { ...item, content });
    });
    // All items must fit in one changeset. A changeset is filled only to `fillFactor`, so scale the size up.
    enforceChangesetLimits(items.length, Math.ceil(sizes.reduce((sum, size) => sum + size, 0) / fillFactor));
    return planned;
  }

  /** Moves the included overrides of one config into the base project, and from there to the target. */
  async #planConfig(
    { environmentId, parentId, fromId, include = [], textMode }: PromotionInput,
    key: string,
    previewed: ExpectedConfigDto | undefined,
  ): Promise<IncludedConfig> {
    const { state } = this.consensus;
    const overrides = include.filter((override) => override.key === key);
    const fail = (code: ProblemCode, message: string, override = overrides[0]): never =>
      reject(code, { errors: [{ pointer: `/include/${include.findIndex((each) => each === override)}`, message }] });
    const [base, source, target] = [parentId, fromId, environmentId].map((id) => state.of(configs).get(id, key));
    const inverses = inversesOf(state, { projectId: environmentId, key });
    const lastVersion = lastVersionOf(state, { projectId: parentId, key });
    const sourceBaseVersion = baseVersionOf(state, { projectId: fromId, key });
    const targetBaseVersion = baseVersionOf(state, { projectId: environmentId, key });
    const newBaseVersion = lastVersion + 1;
    for (const config of [base, source, target]) requireNotCopy(state, config);
    if (!source) return fail('config-not-found', `the source environment has no config ${key}`);
    if (expiriesIn(state, fromId).has(key) || expiriesIn(state, parentId).has(key))
      fail('version-conflict', `${key} holds a temporary value; wait until it expires, or make it permanent`);
    if (base && (sourceBaseVersion === null || !hasSameContentAs(base, sourceBaseVersion)))
      fail('version-conflict', `${key} is behind base in the source environment; promote it there and test it first`);
    const hasSourceChanged = overrides.some(
      ({ expectedVersion }) => expectedVersion && !hasSameContentAs(source, expectedVersion),
    );
    const hasBaseChanged = previewed && previewed.baseVersion !== newBaseVersion;
    const hasTargetChanged = previewed && !isTargetUnchanged(target, previewed.previousVersion);
    if (hasSourceChanged || hasBaseChanged || hasTargetChanged)
      fail('version-conflict', `${key} has changed since the preview`);

    // 1. Copy the overrides into the base project's content.
    const maxBytes = this.settings.maxResponseBytes;
    const copyPointers = overrides.map(({ pointer }) => pointer);
    const merged = await runMerge({ ancestor: base?.content ?? null, current: source.content, copyPointers, maxBytes });
    // An entry with `combines` stands for a list that was too long to return, so it may contain any pointer.
    for (const override of overrides)
      if (!merged.keptOverrides.some(({ pointer, combines }) => combines || isAtOrBelow(pointer, override.pointer))) {
        const path = shorten(`${key}#${override.pointer}`, maxQuotedLength);
        fail('validation-failed', `${path} is not an override in the source environment`, override);
      }
    const content = merged.content ?? 'null';
    // Only the included values come from the source, so the base project keeps the flags of its own.
    const hasTemplates = decideMergedTemplates(key, content, { current: base, source, ancestor: source });
    const newBase = { content, hasTemplates, schemaId: (base ?? source).schemaId };

    // 2. Promote that content to the target. It is not in the history yet, so the lookup adds it.
    const history = await this.versions.read(parentId, targetBaseVersion === null ? [] : [[key, targetBaseVersion]]);
    const versions: ProjectVersionLookup = (_key, version) =>
      version === newBaseVersion ? newBase : history(key, version);
    const planned = {
      key,
      sourceVersion: newBaseVersion,
      baseVersion: targetBaseVersion,
      current: target,
      inverses,
      isExplicitlyRequested: true,
    };
    const promoted = await this.promotedChanges.promote(planned, { environmentId, textMode }, versions, maxBytes);
    const sides = { current: target, source: newBase, ancestor: history(key, targetBaseVersion) };
    const withFlag = (item: ChangeInput): ChangeInput =>
      'content' in item ? { ...item, hasTemplates: decideMergedTemplates(key, jsonText(item.content), sides) } : item;

    // 3. Write the base project, and base the source on the new version, so that the values stop being overrides.
    const baseFields = { projectId: parentId, key, content: new JsonText(content), hasTemplates };
    const afterDeletion = lastVersion > 0 ? { expectedVersion: lastVersion } : {};
    const baseItem: ChangeInput = base
      ? { ...baseFields, operation: 'update', expectedVersion: lastVersion }
      : { ...baseFields, operation: 'create', schemaId: newBase.schemaId, ...afterDeletion };
    const sourceItem: ChangeInput = {
      projectId: fromId,
      key,
      operation: 'update',
      content: new JsonText(source.content),
      expectedVersion: source.version,
      baseVersion: newBaseVersion,
    };
    return { items: [baseItem, sourceItem, ...(promoted.change ? [withFlag(promoted.change)] : [])], promoted };
  }
}
