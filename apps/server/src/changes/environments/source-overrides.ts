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
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import { configBases, configs } from '../../content/configs/tables/configs.table';
import { decideMergedTemplates } from '../../content/configs/template-activation';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import type { StateView } from '../../storage/consensus/state/state';
import { isTargetUnchanged } from './expected-configs';
import { mergeJobs, runMerge } from './merge/merge-reply';
import { type ConfigOverride, OverrideReport } from './override-report';
import { PromotedChanges, type PromotedConfig } from './promoted-changes';
import type { PromotionInput } from './promotion-plan';
import type { ExpectedConfigDto, IncludedOverrideDto } from './promotions.dto';

/** The effect of including overrides of one config. `promoted` is the part for the target environment. */
export interface IncludedConfig {
  readonly items: readonly ChangeInput[];
  readonly promoted: PromotedConfig;
}

/** A config with included overrides, as the base project, the source and the target had it at one point in time. */
interface ConfigSnapshot {
  readonly key: string;
  readonly overrides: readonly IncludedOverrideDto[];
  readonly base: ConfigEntity | undefined;
  readonly source: ConfigEntity;
  readonly target: ConfigEntity | undefined;
  /** The base project's last version, which may be a deletion. It is 0 if the config never existed there. */
  readonly lastBaseVersion: number;
  /** The version that the promotion writes in the base project. */
  readonly newBaseVersion: number;
  readonly targetBaseVersion: number | null;
  /** The edits that will undo the temporary changes to `target`. */
  readonly targetInverses: readonly string[];
}

/** The base project's config with the included overrides. */
interface NewBase {
  readonly content: string;
  readonly hasTemplates: boolean;
  readonly schemaId: string;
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
    promotion: PromotionInput,
    key: string,
    previewed: ExpectedConfigDto | undefined,
  ): Promise<IncludedConfig> {
    const config = requireIncludable(this.consensus.state, promotion, key);
    if (hasChangedSincePreview(config, previewed))
      rejectOverride(promotion, config.overrides[0], 'version-conflict', `${key} has changed since the preview`);
    const newBase = await this.#copyIntoBase(promotion, config);
    const { items: targetItems, promoted } = await this.#promoteToTarget(promotion, config, newBase);
    return {
      items: [toBaseItem(promotion, config, newBase), toSourceItem(promotion, config), ...targetItems],
      promoted,
    };
  }

  /** Copies the overrides into the base project's content. Rejects a pointer at which the source has no override. */
  async #copyIntoBase(promotion: PromotionInput, { key, overrides, base, source }: ConfigSnapshot): Promise<NewBase> {
    const merged = await runMerge({
      ancestor: base?.content ?? null,
      current: source.content,
      copyPointers: overrides.map(({ pointer }) => pointer),
      maxBytes: this.settings.maxResponseBytes,
    });
    // An entry with `combines` stands for a list that was too long to return, so it may contain any pointer.
    const isOverride = (included: IncludedOverrideDto): boolean =>
      merged.keptOverrides.some(({ pointer, combines }) => combines || isAtOrBelow(pointer, included.pointer));
    const invalid = overrides.find((included) => !isOverride(included));
    if (invalid) {
      const path = shorten(`${key}#${invalid.pointer}`, maxQuotedLength);
      rejectOverride(promotion, invalid, 'validation-failed', `${path} is not an override in the source environment`);
    }
    const content = merged.content ?? 'null';
    // Only the included values come from the source, so the base project keeps the flags of its own.
    const hasTemplates = decideMergedTemplates(key, content, { current: base, source, ancestor: source });
    return { content, hasTemplates, schemaId: (base ?? source).schemaId };
  }

  /** Promotes the base project's new version to the target. `items` has the target's change, if there is one. */
  async #promoteToTarget(
    { environmentId, parentId, textMode }: PromotionInput,
    { key, target, newBaseVersion, targetBaseVersion, targetInverses }: ConfigSnapshot,
    newBase: NewBase,
  ): Promise<IncludedConfig> {
    const history = await this.versions.read(parentId, targetBaseVersion === null ? [] : [[key, targetBaseVersion]]);
    // The new version is not in the history yet.
    const versions: ProjectVersionLookup = (_key, version) =>
      version === newBaseVersion ? newBase : history(key, version);
    const planned = {
      key,
      sourceVersion: newBaseVersion,
      baseVersion: targetBaseVersion,
      current: target,
      inverses: targetInverses,
      isExplicitlyRequested: true,
    };
    const maxBytes = this.settings.maxResponseBytes;
    const promoted = await this.promotedChanges.promote(planned, { environmentId, textMode }, versions, maxBytes);
    const sides = { current: target, source: newBase, ancestor: history(key, targetBaseVersion) };
    const withFlag = (item: ChangeInput): ChangeInput =>
      'content' in item ? { ...item, hasTemplates: decideMergedTemplates(key, jsonText(item.content), sides) } : item;
    return { items: promoted.change ? [withFlag(promoted.change)] : [], promoted };
  }
}

/** Rejects with an error that points at the override's entry in `include`. */
function rejectOverride(
  { include = [] }: PromotionInput,
  override: IncludedOverrideDto | undefined,
  code: ProblemCode,
  message: string,
): never {
  const position = include.findIndex((each) => each === override);
  return reject(code, { errors: [{ pointer: `/include/${position}`, message }] });
}

/** Reads the config in all three projects. Rejects if its overrides cannot be promoted now. */
function requireIncludable(state: StateView, promotion: PromotionInput, key: string): ConfigSnapshot {
  const { environmentId, parentId, fromId, include = [] } = promotion;
  const overrides = include.filter((override) => override.key === key);
  const fail = (code: ProblemCode, message: string): never => rejectOverride(promotion, overrides[0], code, message);
  const [base, source, target] = [parentId, fromId, environmentId].map((id) => state.of(configs).get(id, key));
  for (const config of [base, source, target]) requireNotCopy(state, config);
  if (!source) return fail('config-not-found', `the source environment has no config ${key}`);
  if (expiriesIn(state, fromId).has(key) || expiriesIn(state, parentId).has(key))
    fail('version-conflict', `${key} holds a temporary value; wait until it expires, or make it permanent`);
  const sourceBaseVersion = baseVersionOf(state, { projectId: fromId, key });
  if (base && (sourceBaseVersion === null || !hasSameContentAs(base, sourceBaseVersion)))
    fail('version-conflict', `${key} is behind base in the source environment; promote it there and test it first`);

  const lastBaseVersion = lastVersionOf(state, { projectId: parentId, key });
  return {
    key,
    overrides,
    base,
    source,
    target,
    lastBaseVersion,
    newBaseVersion: lastBaseVersion + 1,
    targetBaseVersion: baseVersionOf(state, { projectId: environmentId, key }),
    targetInverses: inversesOf(state, { projectId: environmentId, key }),
  };
}

/** The overrides have the source's previewed version, and `previewed` has those of the base project and the target. */
function hasChangedSincePreview(
  { overrides, source, target, newBaseVersion }: ConfigSnapshot,
  previewed: ExpectedConfigDto | undefined,
): boolean {
  if (overrides.some(({ expectedVersion }) => expectedVersion && !hasSameContentAs(source, expectedVersion)))
    return true;
  if (!previewed) return false;
  return previewed.baseVersion !== newBaseVersion || !isTargetUnchanged(target, previewed.previousVersion);
}

function toBaseItem(
  { parentId }: PromotionInput,
  { key, base, lastBaseVersion }: ConfigSnapshot,
  { content, hasTemplates, schemaId }: NewBase,
): ChangeInput {
  const fields = { projectId: parentId, key, content: new JsonText(content), hasTemplates };
  if (base) return { ...fields, operation: 'update', expectedVersion: lastBaseVersion };
  const wasDeleted = lastBaseVersion > 0;
  return { ...fields, operation: 'create', schemaId, ...(wasDeleted && { expectedVersion: lastBaseVersion }) };
}

/** Bases the source on the new version and keeps its content, so that the included values stop being overrides. */
const toSourceItem = ({ fromId }: PromotionInput, { key, source, newBaseVersion }: ConfigSnapshot): ChangeInput => ({
  projectId: fromId,
  key,
  operation: 'update',
  content: new JsonText(source.content),
  expectedVersion: source.version,
  baseVersion: newBaseVersion,
});
