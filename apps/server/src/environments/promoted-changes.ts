import { Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import type { WantedChange } from '../changesets/wanted-change';
import { JsonText } from '@config-guardian/values';
import { inGroups } from '../common/groups';
import type { VersionsOfProject } from '../configs/config-versions';
import { ConfigVersions } from '../configs/config-versions';
import type { OverrideText } from './merge/merge-texts';
import { TextMerge } from './merge/text-merge';
import type { PlannedConfig } from './promotion-plan';

/** The effect of a promotion on one config: at most one change, and the overrides that are kept or no longer differ. */
export interface PromotedConfig {
  readonly key: string;
  readonly change: WantedChange | null;
  readonly kept: readonly OverrideText[];
  readonly ended: readonly OverrideText[];
}

/** Limits per history query, in configs and in characters of the environment's contents. */
const most = { items: 100, size: 4 * 1024 ** 2 } as const;

/** Computes the changes of a promotion, one config at a time. */
@Injectable()
export class PromotedChanges {
  constructor(
    private readonly versions: ConfigVersions,
    private readonly texts: TextMerge,
  ) {}

  /** Yields the same changes on every call, because the plan refers to immutable versions. */
  async *of(
    plan: readonly PlannedConfig[],
    { environmentId, parentId }: { readonly environmentId: string; readonly parentId: string },
    maxOverrideBytes?: number,
  ): AsyncGenerator<PromotedConfig, void> {
    for (const group of inGroups(plan, most, ({ own }) => own?.content.length ?? 0)) {
      const wanted = group.flatMap(({ key, sourceVersion, baseVersion }) => [
        [key, sourceVersion] as const,
        ...(baseVersion === null ? [] : [[key, baseVersion] as const]),
      ]);
      const versions = await this.versions.read(parentId, wanted);
      for (const planned of group) yield await this.#promote(planned, environmentId, versions, maxOverrideBytes);
      await setImmediate();
    }
  }

  async #promote(
    planned: PlannedConfig,
    projectId: string,
    versions: VersionsOfProject,
    maxBytes: number | undefined,
  ): Promise<PromotedConfig> {
    const { key, sourceVersion, own, isNamed } = planned;
    const source = versions(key, sourceVersion);
    const base = versions(key, planned.baseVersion);
    const [now, before] = [source?.content ?? null, base?.content ?? null];
    const untouched = { key, change: null, kept: [], ended: [] };
    const place = { projectId, key, baseVersion: sourceVersion };
    if (!own) {
      const wasDeletedHere = before !== null && !isNamed;
      if (!source || now === null || wasDeletedHere) return untouched;
      const { schemaId } = source;
      return { ...untouched, change: { operation: 'create', schemaId, content: new JsonText(now), ...place } };
    }
    if (now === before && (now === null || source?.schemaId === base?.schemaId)) return untouched;
    const { content, kept, ended } = await this.texts.merge({ base: before, parent: now, own: own.content, maxBytes });
    const told = { key, kept, ended };
    const expectedVersion = own.version;
    if (content === null) return { ...told, change: { operation: 'delete', expectedVersion, ...place } };
    // The config was deleted in the base project, but the environment keeps it because it has overrides.
    if (!source || now === null) return { ...told, change: null };
    const followsSchema = before !== null && own.schemaId === base?.schemaId && own.schemaId !== source.schemaId;
    const schema = followsSchema ? { schemaId: source.schemaId } : {};
    return {
      ...told,
      change: { operation: 'update', expectedVersion, content: new JsonText(content), ...schema, ...place },
    };
  }
}
