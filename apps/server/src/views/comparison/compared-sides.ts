import { Injectable } from '@nestjs/common';
import { runMerge } from '../../changes/environments/merge/merge-reply';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { findCopy, isCopy, sourceFieldOf } from '../../content/configs/copies/copy.rules';
import { type ConfigVersion, ConfigVersions } from '../../content/configs/history/config-versions';
import type { HistoricalConfig } from '../../content/configs/point-in-time/historical-configs';
import type { ProjectAtTime } from '../../content/configs/point-in-time/historical-keys';
import { PointInTimeResolver } from '../../content/configs/point-in-time/point-in-time';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { sourceVersionOf } from '../../changes/environments/promotion-plan';
import { environmentOf } from '../../access/projects/environment.rules';
import { actorName } from '../../access/roles/actor-name.rules';
import { canView } from '../../access/roles/can-view';
import { namedSchema } from '../../content/schemas/named-schema';
import type { ResponseBudget } from '../../common/http/pagination/response-budget';
import { configs as configTable } from '../../content/configs/tables/configs.table';
import { temporaryChanges } from '../../content/pending-changes/change-request.table';
import { inversesOf } from '../../content/write-gate/temporary-values.rules';
import type { ComparedSideDto } from './comparison.dto';
import type { FieldSide } from './differing-fields';

/** One side of a comparison. */
export interface ComparedSide extends ProjectAtTime {
  /** The base project, if this side is an environment and the caller has a role in its base project. */
  readonly parentId: string | null;
}

/** Looks up config versions. Returns null for a missing config. */
export interface SideContents {
  readonly versionOf: (config: HistoricalConfig | undefined) => ConfigVersion | null;
  /** Returns the base project's version that the config is based on. */
  readonly baseOf: (config: HistoricalConfig) => ConfigVersion | null;
}

/** Loads one side of a comparison: a project or environment, now or at a point in time. */
@Injectable()
export class ComparedSides {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly pointsInTime: PointInTimeResolver,
    private readonly versions: ConfigVersions,
  ) {}

  /** Parses `ID` or `ID@TIME`. Only keys greater than `after` are compared. */
  async find(
    text: string,
    parameter: 'left' | 'right',
    after: string | undefined,
    context: RequestContext,
  ): Promise<ComparedSide> {
    const [projectId = '', ...rest] = text.split('@');
    if (!canView(this.consensus, projectId, context)) {
      const message = 'must begin with the id of a project or environment in which you have a role';
      reject('project-not-found', { errors: [{ parameter, message }] });
    }
    const pointInTime =
      rest.length === 0
        ? undefined
        : await this.pointsInTime.find({ projectId, after }, rest.join('@'), { parameter }, context);
    const { parentId = null } = environmentOf(this.consensus.state, projectId) ?? {};
    return {
      projectId,
      pointInTime,
      parentId: parentId !== null && canView(this.consensus, parentId, context) ? parentId : null,
    };
  }

  /** Without `markRemoved`, `versionOf` rejects a version that was pruned or erased. */
  async contentsOf(
    { projectId, parentId }: ComparedSide,
    candidates: readonly (HistoricalConfig | undefined)[],
    markRemoved: boolean,
  ): Promise<SideContents> {
    const configs = candidates.filter((config) => config !== undefined);
    const toBase = ({ key, baseVersion }: HistoricalConfig) => ({
      projectId: parentId ?? projectId,
      key,
      version: parentId === null ? null : baseVersion,
    });
    const versions = await (markRemoved ? this.versions.readIncludingRemoved(configs) : this.versions.readAll(configs));
    const bases = await this.versions.readIncludingRemoved(configs.map(toBase));
    return { versionOf: (config) => (config ? versions(config) : null), baseOf: (config) => bases(toBase(config)) };
  }

  /** Pass `contents` to include the list of overrides. */
  async toDto(
    { projectId, parentId, pointInTime }: ComparedSide,
    config: HistoricalConfig,
    contents: SideContents | undefined,
    budget: ResponseBudget,
    context: RequestContext,
  ): Promise<ComparedSideDto> {
    const { state } = this.consensus;
    const { key, version, updatedAt, updatedBy, baseVersion } = config;
    const updatedByName = actorName(state, context, updatedBy, [projectId]);
    const summary = { version, schema: namedSchema(state, config), updatedAt, updatedBy, updatedByName };
    if (baseVersion === null) return { ...summary, ...sourceFieldOf(state, config) };
    if (parentId === null) return { ...summary, baseVersion };
    const promotion = { environmentId: projectId, parentId, fromId: parentId, keys: null };
    // `isOlder` is the API's name for "behind base". If the base project's config is a copy of a shared config, it is never
    // promoted, so no environment is behind it.
    const isOlder =
      !findCopy(state, { projectId: parentId, key }) && (sourceVersionOf(state, promotion, key) ?? 0) > baseVersion;
    return {
      ...summary,
      baseVersion,
      ...(!pointInTime && { isOlder }),
      ...(contents && (await this.#listOverrides(config, contents, budget))),
    };
  }

  /** Builds one side's input for the comparison by field. */
  toFieldSide({ projectId, parentId }: ComparedSide, config: HistoricalConfig, contents: SideContents): FieldSide {
    const { state } = this.consensus;
    const { content = null, hasTemplates } = contents.versionOf(config) ?? {};
    // An inverse describes how a temporary change will be undone when it expires. Inverses apply to the current content,
    // which may be newer than the compared one.
    const current = state.of(configTable).get(projectId, config.key);
    const isAllTemporary = !current || state.of(temporaryChanges).get(projectId, config.key) !== undefined;
    return {
      content,
      base: parentId === null || isCopy(config) ? content : (contents.baseOf(config)?.content ?? null),
      isBaseHidden: parentId === null && environmentOf(state, projectId) !== undefined,
      baseVersion: config.baseVersion,
      hasTemplates: hasTemplates === true,
      temporary: isAllTemporary ? null : { content: current.content, inverses: inversesOf(state, current) },
    };
  }

  async #listOverrides(
    config: HistoricalConfig,
    contents: SideContents,
    budget: ResponseBudget,
  ): Promise<Pick<ComparedSideDto, 'ownValues' | 'ownValuesCombined'>> {
    const base = contents.baseOf(config);
    if (base?.contentRemoved) return {};
    const mergeInput = { ancestor: base?.content ?? null, current: contents.versionOf(config)?.content ?? null };
    const { keptOverrides } = await runMerge({ ...mergeInput, maxBytes: budget.remaining });
    // `ownValues` is the API's name for overrides.
    const ownValues = keptOverrides.map(({ pointer }) => pointer);
    budget.spend(ownValues);
    const ownValuesCombined = keptOverrides[0]?.combines;
    return { ownValues, ...(ownValuesCombined !== undefined && { ownValuesCombined }) };
  }
}
