import { Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { generateApiKey } from '../../access/projects/api-key';
import { environmentsOf } from '../../access/projects/environment.rules';
import { toProjectView } from '../../access/projects/project.rules';
import type { CreatedProjectDto, CreateProjectDto } from '../../access/projects/projects.dto';
import { isProjectAdmin } from '../../access/roles/roles.permissions';
import {
  createEnvironmentLike,
  createEnvironmentLikeV2,
} from '../../changes/environments/commands/create-environment-like.command';
import { createProjectLike, type NewIdentity } from '../../changes/environments/commands/create-project-like.command';
import { findInheritance, inheritsAny } from '../../changes/environments/inherited-settings';
import type { ProjectCopy } from '../../changes/environments/project-copy.rules';
import type { RequestContext } from '../../common/http/request-context';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { findLeftOut } from './left-out.rules';
import { precheckPermission } from './precheck-permission';

/** API keys by project ID. They never enter the log. */
type ApiKeys = Map<string, string>;

/** Generates an ID and an API key, and adds the key to `apiKeys`. */
function generateIdentity(apiKeys: ApiKeys): NewIdentity {
  const id = randomUUID();
  const { apiKey, hash: apiKeyHash, hint: apiKeyHint } = generateApiKey(id);
  apiKeys.set(id, apiKey);
  return { id, apiKeyHash, apiKeyHint };
}

@Injectable()
export class ProjectCopiesService {
  constructor(private readonly consensus: ConsensusService) {}

  async copyProject(sourceId: string, dto: CreateProjectDto, context: RequestContext): Promise<CreatedProjectDto> {
    const { state } = this.consensus;
    precheckPermission(this.consensus, createProjectLike, { projectId: sourceId }, context);
    const environmentIds = Array.from(environmentsOf(state, sourceId), ({ projectId }) => projectId);
    const apiKeys: ApiKeys = new Map();
    const payload = {
      projectId: sourceId,
      name: dto.name.trim(),
      description: dto.description ?? null,
      copy: generateIdentity(apiKeys),
      environments: environmentIds.map((id) => ({ sourceId: id, ...generateIdentity(apiKeys) })),
    };
    const leftOut = findLeftOut(state, [sourceId, ...environmentIds]);
    const { result } = await this.consensus.execute(createProjectLike, payload, context);
    return { ...this.#toDto(result, apiKeys, context), leftOut };
  }

  async copyEnvironment(
    projectId: string,
    sourceId: string,
    dto: CreateProjectDto,
    context: RequestContext,
  ): Promise<CreatedProjectDto> {
    const apiKeys: ApiKeys = new Map();
    const { id: environmentId, ...key } = generateIdentity(apiKeys);
    const name = dto.name.trim();
    const payload = { projectId, sourceId, environmentId, name, description: dto.description ?? null, ...key };
    const leftOut = findLeftOut(this.consensus.state, [sourceId]);
    const inheritance = findInheritance(this.consensus.state, payload);
    const command = inheritsAny(inheritance) ? createEnvironmentLikeV2 : createEnvironmentLike;
    const { result } = await this.consensus.execute(command, { ...payload, ...inheritance }, context);
    return { ...this.#toDto(result, apiKeys, context), leftOut };
  }

  /**
   * A key reads every future secret, so the caller gets only those that they could rotate anyway. A retry gets none,
   * because its result has the IDs of the first attempt.
   */
  #toDto({ project, environments }: ProjectCopy, apiKeys: ApiKeys, context: RequestContext): CreatedProjectDto {
    const { state } = this.consensus;
    const keyOf = (id: string): { readonly apiKey?: string } =>
      apiKeys.has(id) && isProjectAdmin(state, context, id) ? { apiKey: apiKeys.get(id) } : {};
    return {
      ...toProjectView(state, context, project),
      ...keyOf(project.id),
      environments: environments.map((environment) => ({ ...environment, ...keyOf(environment.id) })),
    };
  }
}
