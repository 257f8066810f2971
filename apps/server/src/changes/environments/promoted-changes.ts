import { Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import type { ChangeInput } from '../changesets/change-input';
import { JsonText } from '@config-guardian/values';
import { inBatches } from '../../common/batches';
import {
  type ConfigVersion,
  ConfigVersions,
  type ProjectVersionLookup,
} from '../../content/configs/history/config-versions';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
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

/** One config's promotion, with its two versions from the base project. */
interface LoadedConfig {
  /** The fields that every change to the environment's config has. */
  readonly itemFields: { readonly projectId: string; readonly key: string; readonly baseVersion: number };
  readonly source: ConfigVersion | null;
  readonly ancestor: ConfigVersion | null;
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

  /** Computes the change for one config. */
  async promote(
    planned: PlannedConfig,
    { environmentId: projectId, textMode = 'whole' }: Pick<PromotionInput, 'environmentId' | 'textMode'>,
    versions: ProjectVersionLookup,
    maxBytes: number | undefined,
  ): Promise<PromotedConfig> {
    const { key, current, inverses } = planned;
    const loaded: LoadedConfig = {
      itemFields: { projectId, key, baseVersion: planned.sourceVersion },
      source: versions(key, planned.sourceVersion),
      ancestor: versions(key, planned.baseVersion),
    };
    if (!current) return promoteMissingConfig(planned, loaded);
    if (isUnchangedInBase(loaded)) return noChange(key);

    const { content, ...overrides } = await runMerge({
      ancestor: contentOf(loaded.ancestor),
      incoming: contentOf(loaded.source),
      current: current.content,
      // Inverses are the edits that will restore the original values when temporary changes expire.
      ...(inverses.length > 0 && { temporary: { content: current.content, inverses } }),
      textMode,
      maxBytes,
    });
    // A write would only advance the base version, and so hide that the base's lines are missing.
    if (overrides.unmerged) return { key, ...overrides, change: null };
    const isOlder = movesToOlderBase(planned) && (await losesValues(current.content, content));
    return { key, ...overrides, isOlder, change: changeToMerged(current, content, loaded) };
  }
}

/** Returns null if the config is deleted in that version, or never existed. */
const contentOf = (version: ConfigVersion | null): string | null => version?.content ?? null;

const noChange = (key: string): PromotedConfig => ({ key, change: null, keptOverrides: [], removedOverrides: [] });

/** This happens if production is based on version 5, and is promoted from staging, which is still based on version 3. */
const movesToOlderBase = ({ sourceVersion, baseVersion }: PlannedConfig): boolean =>
  baseVersion !== null && sourceVersion < baseVersion;

/** Comparing the texts is not enough, because a merge may only reorder fields. */
async function losesValues(current: string, merged: string | null): Promise<boolean> {
  const { keptOverrides: lostValues } = await runMerge({ ancestor: merged, current });
  return lostValues.length > 0;
}

function isUnchangedInBase({ source, ancestor }: LoadedConfig): boolean {
  const hasSameSchema = contentOf(source) === null || source?.schemaId === ancestor?.schemaId;
  const hasSameFlag = Boolean(source?.hasTemplates) === Boolean(ancestor?.hasTemplates);
  return contentOf(source) === contentOf(ancestor) && hasSameSchema && hasSameFlag;
}

/** Creates a config that the environment lacks. One that was deleted there stays deleted, unless its key is requested. */
function promoteMissingConfig(planned: PlannedConfig, { source, ancestor, itemFields }: LoadedConfig): PromotedConfig {
  const { key, isExplicitlyRequested } = planned;
  const sourceContent = contentOf(source);
  if (!source || sourceContent === null) return noChange(key);
  const wasDeletedInEnvironment = contentOf(ancestor) !== null;
  if (wasDeletedInEnvironment && !isExplicitlyRequested) return noChange(key);
  const { schemaId, hasTemplates = false } = source;
  return {
    ...noChange(key),
    isOlder: movesToOlderBase(planned),
    change: { operation: 'create', schemaId, content: new JsonText(sourceContent), hasTemplates, ...itemFields },
  };
}

/** Returns the change that gives the environment's config the merged content, which is null for a deletion. */
function changeToMerged(
  current: ConfigEntity,
  merged: string | null,
  { source, ancestor, itemFields }: LoadedConfig,
): ChangeInput | null {
  const expectedVersion = current.version;
  if (merged === null) return { operation: 'delete', expectedVersion, ...itemFields };
  // The config was deleted in the base project, but the environment keeps it because it has overrides.
  if (!source || contentOf(source) === null) return null;
  // Follow the base project to a new schema, unless the environment has chosen a different one.
  const usesBaseSchema = contentOf(ancestor) !== null && current.schemaId === ancestor?.schemaId;
  const schema = usesBaseSchema && current.schemaId !== source.schemaId ? { schemaId: source.schemaId } : {};
  return { operation: 'update', expectedVersion, content: new JsonText(merged), ...schema, ...itemFields };
}
