import { Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import type { ChangeInput } from '../changesets/change-input';
import { JsonText } from '@config-guardian/values';
import { inBatches } from '../../common/batches';
import { ConfigVersions, type ProjectVersionLookup } from '../../content/configs/history/config-versions';
import type { MergedTexts } from './merge/merge-texts';
import { runMerge } from './merge/merge-reply';
import type { PlannedConfig, PromotionInput } from './promotion-plan';

/** The effect of a promotion on one config: at most one change, and the overrides that stay or disappear. */
export interface PromotedConfig extends Omit<MergedTexts, 'content'> {
  readonly key: string;
  readonly change: ChangeInput | null;
  /** True if the change takes values back to an older base version. */
  readonly isOlder?: boolean;
}

/** Limits per history query, in configs and in characters of the environment's contents. */
const batchLimits = { items: 100, size: 4 * 1024 ** 2 } as const;

/**
 * Turns a promotion plan into changes. Each change merges the environment's config (`current`) with two versions
 * from the base project (`parentId`): the one last promoted (`ancestor`) and the one to promote now (`source`).
 */
@Injectable()
export class PromotedChanges {
  constructor(private readonly versions: ConfigVersions) {}

  /** Yields the same changes on every call, because the plan refers to immutable versions. */
  async *compute(
    plan: readonly PlannedConfig[],
    promotion: Pick<PromotionInput, 'environmentId' | 'parentId' | 'textMode'>,
    maxOverrideBytes?: number,
  ): AsyncGenerator<PromotedConfig, void> {
    for (const batch of inBatches(plan, batchLimits, ({ current }) => current?.content.length ?? 0)) {
      const neededVersions = batch.flatMap(({ key, sourceVersion, baseVersion }) => [
        [key, sourceVersion] as const,
        ...(baseVersion === null ? [] : [[key, baseVersion] as const]),
      ]);
      const versions = await this.versions.read(promotion.parentId, neededVersions);
      for (const planned of batch) yield await this.promote(planned, promotion, versions, maxOverrideBytes);
      await setImmediate();
    }
  }

  /** Computes the change for one config. Null content means that the config is deleted or never existed. */
  async promote(
    planned: PlannedConfig,
    { environmentId: projectId, textMode = 'whole' }: Pick<PromotionInput, 'environmentId' | 'textMode'>,
    versions: ProjectVersionLookup,
    maxBytes: number | undefined,
  ): Promise<PromotedConfig> {
    const { key, sourceVersion, current, isExplicitlyRequested } = planned;
    const source = versions(key, sourceVersion);
    const ancestor = versions(key, planned.baseVersion);
    const [sourceContent, ancestorContent] = [source?.content ?? null, ancestor?.content ?? null];
    const noChange = { key, change: null, keptOverrides: [], removedOverrides: [] };
    const isOlder = sourceVersion < (planned.baseVersion ?? 0);
    const itemFields = { projectId, key, baseVersion: sourceVersion };
    if (!current) {
      const wasDeletedInEnvironment = ancestorContent !== null && !isExplicitlyRequested;
      if (!source || sourceContent === null || wasDeletedInEnvironment) return noChange;
      const content = new JsonText(sourceContent);
      const { schemaId, hasTemplates = false } = source;
      return { ...noChange, isOlder, change: { operation: 'create', schemaId, content, hasTemplates, ...itemFields } };
    }
    const hasSameSchema = sourceContent === null || source?.schemaId === ancestor?.schemaId;
    const hasSameFlag = Boolean(source?.hasTemplates) === Boolean(ancestor?.hasTemplates);
    if (sourceContent === ancestorContent && hasSameSchema && hasSameFlag) return noChange;
    const { content, ...overrides } = await runMerge({
      ancestor: ancestorContent,
      incoming: sourceContent,
      current: current.content,
      // Inverses are the edits that will restore the original values when temporary changes expire.
      ...(planned.inverses.length > 0 && { temporary: { content: current.content, inverses: planned.inverses } }),
      textMode,
      maxBytes,
    });
    // A write would only advance the base version, and so hide that the base's lines are missing.
    if (overrides.unmerged) return { key, ...overrides, change: null };
    // Comparing the texts is not enough, because a merge may only reorder fields.
    const lostValues = isOlder ? (await runMerge({ ancestor: content, current: current.content })).keptOverrides : [];
    const report = { key, ...overrides, isOlder: lostValues.length > 0 };
    const expectedVersion = current.version;
    if (content === null) return { ...report, change: { operation: 'delete', expectedVersion, ...itemFields } };
    // The config was deleted in the base project, but the environment keeps it because it has overrides.
    if (!source || sourceContent === null) return { ...report, change: null };
    // Follow the base project to a new schema, unless the environment has chosen a different one.
    const shouldSwitchSchema =
      ancestorContent !== null && current.schemaId === ancestor?.schemaId && current.schemaId !== source.schemaId;
    const schema = shouldSwitchSchema ? { schemaId: source.schemaId } : {};
    const update = { expectedVersion, content: new JsonText(content), ...schema, ...itemFields };
    return { ...report, change: { operation: 'update', ...update } };
  }
}
