import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { namedPage } from '../../common/http/pagination/named-page';
import type { Page } from '../../common/http/pagination/page';
import { withEtagInRejection } from '../../common/http/etag-in-rejection';
import { ifMatchOf } from '../../common/http/precondition';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { toDeletionView } from '../../storage/consensus/deletions/deletion.rules';
import { actorName } from '../roles/actor-name.rules';
import { highestRole } from '../roles/role.rules';
import { requireMember, roleOf, visibleProjectIds } from '../roles/roles.permissions';
import { nameTeams } from '../roles/team.rules';
import { generateApiKey } from './api-key';
import { defaultKeyName } from './api-key-grant';
import { createApiKey } from './commands/create-api-key.command';
import { createProject } from './commands/create-project.command';
import { deleteProject } from './commands/delete-project.command';
import { restoreProject } from './commands/restore-project.command';
import { regenerateApiKey } from './commands/regenerate-api-key.command';
import { revokeApiKey } from './commands/revoke-api-key.command';
import { updateProjectV2 } from './commands/update-project.command';
import { deletedProjects } from './deleted-project.rules';
import { mayCopyProject } from './delegation.rules';
import { abilitiesOf } from './project-abilities';
import { environmentOf, parseProjectName } from './environment.rules';
import type { ProjectEntity } from './project.entity';
import {
  namedApiKeysOf,
  parentNameOf,
  projectEtag,
  type ProjectView,
  requireProject,
  toListedProject,
  toProjectView,
} from './project.rules';
import {
  type ApiKeyDto,
  type CreateApiKeyDto,
  type CreatedApiKeyDto,
  type CreatedProjectDto,
  type CreateProjectDto,
  keyNamePattern,
  type ListProjectsQuery,
  type ProjectPermissionsDto,
  type RegenerateApiKeyDto,
  type RegeneratedApiKeyDto,
  type UpdateProjectDto,
} from './projects.dto';
import { mayRestore } from './projects.permissions';
import { projects } from './projects.table';
import { visibleProjects } from './visible-projects.rules';

@Injectable()
export class ProjectsService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  /** With `sort=name`, `sortPrefixOf` returns a string that is compared before a project's name. */
  list(
    query: ListProjectsQuery,
    context: RequestContext,
    sortPrefixOf?: (projectId: string) => string,
  ): Page<ProjectView> {
    const ids = query.ids === undefined ? undefined : new Set(query.ids.split(','));
    if (query.deleted) return this.#listDeleted(query, ids, context);
    const { state } = this.consensus;
    const seesAllProjects = visibleProjectIds(state, context) === null;
    const includesEnvironmentsOfHiddenBases = query.include === 'environments-without-base';
    const isListed = (project: ProjectEntity): boolean => {
      if (ids?.has(project.id) === false) return false;
      const { parentId } = parseProjectName(project);
      if (query.copyable) return parentId === null && mayCopyProject(state, context, project.id);
      if (parentId === null || query.include === 'environments') return true;
      // The caller cannot reach such an environment through its base project, so it is listed as `PROJECT/ENVIRONMENT`.
      return includesEnvironmentsOfHiddenBases && !seesAllProjects && roleOf(state, context, parentId) === null;
    };
    const nameOf = (project: ProjectEntity): string => {
      const parentName = includesEnvironmentsOfHiddenBases ? parentNameOf(state, project) : null;
      const { name } = parseProjectName(project);
      return parentName === null ? name : `${parentName}/${name}`;
    };
    return namedPage(query, this.settings.maxResponseBytes, {
      *rowsAfter(after) {
        for (const project of visibleProjects(state, context, after)) if (isListed(project)) yield project;
      },
      nameOf: sortPrefixOf ? (project) => sortPrefixOf(project.id) + nameOf(project) : nameOf,
      searchableTexts: (project: ProjectEntity) => [nameOf(project), project.description],
      present: (project) => toListedProject(state, context, project),
    });
  }

  #listDeleted(
    query: ListProjectsQuery,
    ids: ReadonlySet<string> | undefined,
    context: RequestContext,
  ): Page<ProjectView> {
    const { state } = this.consensus;
    const restorableProjects = function* (after?: string) {
      for (const deleted of deletedProjects(state, after))
        if (ids?.has(deleted.project.id) !== false && mayRestore(state, context, deleted))
          yield { ...deleted, id: deleted.project.id };
    };
    return namedPage(query, this.settings.maxResponseBytes, {
      rowsAfter: restorableProjects,
      nameOf: ({ name }) => name,
      searchableTexts: ({ name, project }) => [name, project.description],
      present: ({ project, deletion }) => ({
        ...toProjectView(state, context, project),
        ...toDeletionView(state, deletion, actorName(state, context, deletion.deletedBy, [])),
      }),
    });
  }

  get(projectId: string, context: RequestContext): ProjectView {
    const { state } = this.consensus;
    return toProjectView(state, context, requireProject(state, projectId));
  }

  permissions(projectId: string, context: RequestContext): ProjectPermissionsDto {
    const { state } = this.consensus;
    const { actor, role } = requireMember(state, context, projectId);
    const source = context.token ? null : highestRole(state, projectId, actor.id);
    return {
      role,
      group: source?.group ?? null,
      ...(source?.teamId !== undefined && { team: nameTeams(state, [source.teamId])[0] }),
      isAdmin: actor.isAdmin,
      permissions: abilitiesOf(state, context, projectId),
      mayCopy: !environmentOf(state, projectId) && mayCopyProject(state, context, projectId),
    };
  }

  async create({ name, description }: CreateProjectDto, context: RequestContext): Promise<CreatedProjectDto> {
    const projectId = randomUUID();
    const { apiKey, hash: apiKeyHash, hint: apiKeyHint } = generateApiKey(projectId);
    const payload = {
      projectId,
      name: name.trim(),
      description: description ?? null,
      apiKeyHash,
      apiKeyHint,
    };
    const { result, repeated } = await this.consensus.execute(createProject, payload, context);
    return { ...toProjectView(this.consensus.state, context, result), ...(!repeated && { apiKey }) };
  }

  async update(projectId: string, dto: UpdateProjectDto, context: RequestContext): Promise<ProjectView> {
    const { name, description } = dto;
    const payload = {
      projectId,
      name: name?.trim(),
      description,
      ifMatch: ifMatchOf(context, this.#etag(projectId, context)),
    };
    const { result } = await this.#withEtagInRejection(
      projectId,
      context,
      this.consensus.execute(updateProjectV2, payload, context),
    );
    const { formerName: _formerName, ...project } = result;
    return toProjectView(this.consensus.state, context, project);
  }

  /**
   * Newer versions of `command` also update change requests, so a higher layer defines them. `checkRisks` rejects if the
   * deletion has a risk that the caller has not accepted.
   */
  async delete(
    projectId: string,
    context: RequestContext,
    include?: 'environments',
    command = deleteProject,
    checkRisks?: () => Promise<void>,
  ): Promise<void> {
    const payload = {
      projectId,
      ifMatch: ifMatchOf(context, this.#etag(projectId, context)),
      ...(include === undefined && { refusesEnvironments: true }),
    };
    // The command's own rejections take precedence, because accepting a risk would not overcome them.
    if (checkRisks && this.consensus.wouldApply(command, payload, context)) await checkRisks();
    await this.#withEtagInRejection(projectId, context, this.consensus.execute(command, payload, context));
  }

  async restore(
    projectId: string,
    name: string | undefined,
    context: RequestContext,
    command = restoreProject,
  ): Promise<ProjectView> {
    const payload = { projectId, ...(name !== undefined && { name: name.trim() }) };
    const { result } = await this.consensus.execute(command, payload, context);
    return toProjectView(this.consensus.state, context, result);
  }

  async regenerateApiKey(
    projectId: string,
    { gracePeriodSeconds = 0 }: RegenerateApiKeyDto,
    context: RequestContext,
  ): Promise<RegeneratedApiKeyDto> {
    const { apiKey, hash: apiKeyHash, hint: apiKeyHint } = generateApiKey(projectId);
    const ifMatch = ifMatchOf(context, this.#etag(projectId, context));
    const payload = { projectId, apiKeyHash, apiKeyHint, graceMs: gracePeriodSeconds * 1000, ifMatch };
    const write = this.consensus.execute(regenerateApiKey, payload, context);
    const { result, repeated } = await this.#withEtagInRejection(projectId, context, write);
    const remainingKeys = namedApiKeysOf(this.consensus.state, projectId).map(({ name }) => name);
    return { ...(!repeated && { apiKey }), ...result, ...(remainingKeys.length > 0 && { remainingKeys }) };
  }

  listApiKeys(projectId: string): readonly ApiKeyDto[] {
    const { state } = this.consensus;
    const defaultKey = { name: defaultKeyName, configs: null, hint: requireProject(state, projectId).apiKeyHint };
    const keys = [defaultKey, ...namedApiKeysOf(state, projectId)];
    return keys.map(({ name, configs, hint }) => ({ name, configs: configs?.split(',') ?? null, hint }));
  }

  async createApiKey(projectId: string, dto: CreateApiKeyDto, context: RequestContext): Promise<CreatedApiKeyDto> {
    // Keys with the same patterns get the same fingerprint, so clients keep their caches through a rotation.
    const patterns = dto.configs && [...new Set(dto.configs)].sort();
    const { apiKey, hash, hint } = generateApiKey(projectId, patterns);
    const key = { projectId, name: dto.name, configs: patterns ?? null };
    const { result, repeated } = await this.consensus.execute(createApiKey, { ...key, hash, hint }, context);
    return { ...key, ...result, ...(!repeated && { apiKey }) };
  }

  async revokeApiKey(projectId: string, name: string, context: RequestContext): Promise<void> {
    if (name === defaultKeyName)
      reject('validation-failed', 'The default API key cannot be revoked. Rotate it instead: cg project new-key');
    if (!keyNamePattern.test(name)) reject('api-key-not-found');
    await this.consensus.execute(revokeApiKey, { projectId, name }, context);
  }

  #withEtagInRejection<T>(projectId: string, context: RequestContext, write: Promise<T>): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(projectId, context), write);
  }

  #etag(projectId: string, context: RequestContext): string | undefined {
    const { state } = this.consensus;
    const project = state.of(projects).get(projectId);
    return project && projectEtag(toProjectView(state, context, project));
  }
}
