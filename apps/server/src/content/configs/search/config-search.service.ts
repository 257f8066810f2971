import { isProductionName } from '@config-guardian/values';
import { Inject, Injectable } from '@nestjs/common';
import { SETTINGS, type Settings } from '../../../common/settings/settings';
import type { Caller } from '../../../common/caller';
import { decodeCursor, type Page, toPage } from '../../../common/http/pagination/page';
import type { RequestContext } from '../../../common/http/request-context';
import { TimeSlicer } from '../../../common/time-slicer';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { parseProjectName } from '../../../access/projects/environment.rules';
import type { ProjectEntity } from '../../../access/projects/project.entity';
import { projects } from '../../../access/projects/projects.table';
import { visibleProjects } from '../../../access/projects/visible-projects.rules';
import { roleOf } from '../../../access/roles/roles.permissions';
import { requireActor } from '../../../access/users/users.permissions';
import type { ConfigEntity } from '../tables/config.entity';
import { configSummary } from '../config.rules';
import { ConfigSearch } from './config-search';
import { type ConfigView, toConfigView } from '../config-view';
import type { FindConfigsQuery } from '../configs.dto';
import { findMatchingValues, type FoundValues } from './search-excerpts';
import { WordMatcher } from './word-matcher';

export type FoundConfig = ConfigView & Partial<FoundValues>;

/** The subset of projects searched in one pass. A word search lists production environments first. */
type SearchPass = 'all' | 'production' | 'others';

/** Maximum number of content characters that are rescanned to build excerpts. */
const maxExcerptScanChars = 4 * 1024 ** 2;

const isProduction = (project: Pick<ProjectEntity, 'name'>): boolean =>
  isProductionName(parseProjectName(project).environment);

const belongsToPass = (pass: SearchPass, project: ProjectEntity): boolean =>
  pass === 'all' || isProduction(project) === (pass === 'production');

/** Searches the configs of all projects that the caller can see, one project at a time. */
@Injectable()
export class ConfigSearchService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
  ) {}

  async find(query: FindConfigsQuery, context: RequestContext): Promise<Page<FoundConfig>> {
    const { limit, cursor } = query;
    const wordMatcher = query.match === 'words' ? new WordMatcher(query.q, query.in) : undefined;
    const search = new ConfigSearch(() => this.consensus.state, query, limit, context.deadline, wordMatcher);
    const searchProject = (projectId: string, after?: string): Promise<void> => {
      wordMatcher?.setProjectNames(this.#namesOf(projectId, context));
      return search.scan({ projectId, prefix: '', after });
    };
    const cursorFields = cursor === undefined ? [] : decodeCursor(cursor, wordMatcher ? 3 : 2);
    const passes: readonly SearchPass[] = wordMatcher ? ['production', 'others'] : ['all'];
    let passIndex = cursorFields[2] === 'others' ? 1 : 0;
    let [projectId] = cursorFields;
    // The caller may have lost access to this project since the previous page.
    if (projectId !== undefined && this.#isVisible(context, projectId)) await searchProject(projectId, cursorFields[1]);
    while (!search.isFull) {
      const next = this.#projectAfter(projectId, passes[passIndex] ?? 'all', context);
      if (!next && ++passIndex === passes.length) break;
      projectId = next?.id;
      if (projectId !== undefined) await searchProject(projectId);
    }
    const matches = wordMatcher && (await this.#findMatchingValues(search.results, wordMatcher, context));
    return toPage(
      search.results,
      { limit, maxBytes: this.settings.maxResponseBytes },
      (config) => ({
        ...toConfigView(this.consensus.state, context, configSummary(config)),
        ...(matches && (matches.get(config) ?? { matches: [] })),
      }),
      ({ projectId: id, key }) => [id, key, ...(wordMatcher ? [this.#passOf(id)] : [])],
    );
  }

  #projectAfter(previousId: string | undefined, pass: SearchPass, caller: Caller): ProjectEntity | undefined {
    for (const project of visibleProjects(this.consensus.state, caller, previousId))
      if (belongsToPass(pass, project)) return project;
    return undefined;
  }

  #passOf(projectId: string): SearchPass {
    const project = this.consensus.state.of(projects).get(projectId);
    return project && isProduction(project) ? 'production' : 'others';
  }

  /** Returns the project's name and, for an environment, the name of its base project if the caller can see it. */
  #namesOf(projectId: string, caller: Caller): readonly string[] {
    const rows = this.consensus.state.of(projects);
    const project = rows.get(projectId);
    if (!project) return [];
    const { name, parentId } = parseProjectName(project);
    const parent = parentId !== null && this.#isVisible(caller, parentId) ? rows.get(parentId) : undefined;
    return parent ? [name, parent.name] : [name];
  }

  async #findMatchingValues(
    configs: readonly ConfigEntity[],
    wordMatcher: WordMatcher,
    context: RequestContext,
  ): Promise<ReadonlyMap<ConfigEntity, FoundValues>> {
    const values = new Map<ConfigEntity, FoundValues>();
    const slicer = new TimeSlicer();
    let remainingChars = maxExcerptScanChars;
    for (const config of configs) {
      const missingWords = wordMatcher.missingIn([config.key, ...this.#namesOf(config.projectId, context)]);
      if (missingWords.length > 0) remainingChars -= config.content.length;
      if (remainingChars < 0) break;
      values.set(config, await findMatchingValues(config.content, missingWords));
      await slicer.next();
    }
    return values;
  }

  #isVisible(caller: Caller, projectId: string): boolean {
    const { state } = this.consensus;
    return requireActor(state, caller).isAdmin || roleOf(state, caller, projectId) !== null;
  }
}
