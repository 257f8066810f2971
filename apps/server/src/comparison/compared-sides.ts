import { Injectable } from '@nestjs/common';
import type { RequestContext } from '../common/http/request-context';
import { reject, Rejected } from '../common/problems/rejected';
import { ConfigVersions } from '../configs/config-versions';
import type { ConfigThen } from '../configs/past/configs-then';
import type { ProjectThen } from '../configs/past/keys-then';
import { PastMoments } from '../configs/past/past-moments';
import { ConsensusService } from '../consensus/consensus.service';
import { TextMerge } from '../environments/merge/text-merge';
import { sourceVersionOf } from '../environments/promotion-plan';
import { environmentOf } from '../projects/environment.rules';
import { actorName } from '../roles/actor-name.rules';
import { projectRole } from '../roles/roles.permissions';
import { namedSchema } from '../schemas/named-schema';
import type { ResponseBudget } from '../common/http/response-budget';
import type { ComparedSideDto } from './comparison.dto';

/** One side of a comparison. */
export interface ComparedSide extends ProjectThen {
  /** The base project, if this side is an environment and the caller has a role in its base project. */
  readonly parentId: string | null;
}

/** Looks up config contents as canonical JSON. Returns null for a missing config. */
export interface SideContents {
  readonly of: (config: ConfigThen | undefined) => string | null;
  /** Returns the base project's content at the config's base version. */
  readonly baseOf: (config: ConfigThen) => string | null;
}

@Injectable()
export class ComparedSides {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly moments: PastMoments,
    private readonly versions: ConfigVersions,
    private readonly texts: TextMerge,
  ) {}

  /** Parses `ID` or `ID@TIME`. Only keys greater than `after` are compared. */
  async find(
    text: string,
    parameter: 'left' | 'right',
    after: string | undefined,
    context: RequestContext,
  ): Promise<ComparedSide> {
    const [projectId = '', ...rest] = text.split('@');
    if (!this.#isSeen(projectId, context)) {
      const message = 'must start with the ID of a project or environment where you have a role';
      reject('project-not-found', { errors: [{ parameter, message }] });
    }
    const moment =
      rest.length === 0
        ? undefined
        : await this.moments.find({ projectId, after }, rest.join('@'), { parameter }, context);
    const { parentId = null } = environmentOf(this.consensus.state, projectId) ?? {};
    return { projectId, moment, parentId: parentId !== null && this.#isSeen(parentId, context) ? parentId : null };
  }

  #isSeen(projectId: string, context: RequestContext): boolean {
    try {
      this.consensus.checkPermission(projectRole('viewer'), context, { projectId });
      return true;
    } catch (error) {
      if (error instanceof Rejected) return false;
      throw error;
    }
  }

  async contentsOf(
    { projectId, parentId }: ComparedSide,
    found: readonly (ConfigThen | undefined)[],
  ): Promise<SideContents> {
    const configs = found.filter((config) => config !== undefined);
    const own = await this.versions.read(
      projectId,
      configs.map(({ key, version }) => [key, version]),
    );
    const based = parentId === null ? [] : configs.filter(({ baseVersion }) => baseVersion !== null);
    const bases = await this.versions.read(
      parentId ?? projectId,
      based.map(({ key, baseVersion }) => [key, baseVersion ?? 0]),
    );
    return {
      of: (config) => (config ? (own(config.key, config.version)?.content ?? null) : null),
      baseOf: ({ key, baseVersion }) => bases(key, baseVersion)?.content ?? null,
    };
  }

  /** Pass `contents` to include the list of overrides. */
  async present(
    { projectId, parentId, moment }: ComparedSide,
    config: ConfigThen,
    contents: SideContents | undefined,
    budget: ResponseBudget,
    context: RequestContext,
  ): Promise<ComparedSideDto> {
    const { state } = this.consensus;
    const { key, version, updatedAt, updatedBy, baseVersion } = config;
    const updatedByName = actorName(state, context, updatedBy, [projectId]);
    const about = { version, schema: namedSchema(state, config), updatedAt, updatedBy, updatedByName };
    if (baseVersion === null) return about;
    if (parentId === null) return { ...about, baseVersion };
    const promoted = { environmentId: projectId, parentId, fromId: parentId, keys: null };
    const isOlder = (sourceVersionOf(state, promoted, key) ?? 0) > baseVersion;
    return {
      ...{ ...about, baseVersion },
      ...(!moment && { isOlder }),
      ...(contents && (await this.#ownValues(config, contents, budget))),
    };
  }

  async #ownValues(
    config: ConfigThen,
    contents: SideContents,
    budget: ResponseBudget,
  ): Promise<Pick<ComparedSideDto, 'ownValues' | 'ownValuesCombined'>> {
    const texts = { base: contents.baseOf(config), own: contents.of(config) };
    const { kept } = await this.texts.merge({ ...texts, maxBytes: budget.remaining });
    const ownValues = kept.map(({ pointer }) => pointer);
    budget.spend(ownValues);
    const ownValuesCombined = kept[0]?.combines;
    return { ownValues, ...(ownValuesCombined !== undefined && { ownValuesCombined }) };
  }
}
