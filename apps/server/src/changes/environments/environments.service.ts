import { Inject, Injectable } from '@nestjs/common';
import { randomUUID } from 'node:crypto';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { generateApiKey } from '../../access/projects/api-key';
import { type ProjectView, requireProject, toListedProject, toProjectView } from '../../access/projects/project.rules';
import type { CreatedProjectDto } from '../../access/projects/projects.dto';
import { environments } from '../../access/projects/projects.table';
import { createEnvironment, createEnvironmentV2 } from './commands/create-environment.command';
import type { CreateEnvironmentDto } from './environments.dto';
import { findInheritance, inheritsAny } from './inherited-settings';

@Injectable()
export class EnvironmentsService {
  constructor(
    private readonly consensus: ConsensusService,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  list(projectId: string, { limit, cursor }: PageQuery, context: RequestContext): Page<ProjectView> {
    const { state } = this.consensus;
    const after = cursor === undefined ? undefined : encodeKey(decodeCursor(cursor, 1));
    return toPage(
      state.of(environments).list('byParent', [projectId], { after }),
      { limit, maxBytes: this.settings.maxResponseBytes },
      (row) => toListedProject(state, context, requireProject(state, row.projectId)),
      ({ projectId: id }) => [id],
    );
  }

  async create(projectId: string, dto: CreateEnvironmentDto, context: RequestContext): Promise<CreatedProjectDto> {
    const environmentId = randomUUID();
    const { apiKey, hash: apiKeyHash, hint: apiKeyHint } = generateApiKey(environmentId);
    const payload = {
      projectId,
      environmentId,
      name: dto.name.trim(),
      description: dto.description ?? null,
      apiKeyHash,
      apiKeyHint,
    };
    const inheritance = findInheritance(this.consensus.state, payload);
    const command = inheritsAny(inheritance) ? createEnvironmentV2 : createEnvironment;
    const { result, repeated } = await this.consensus.execute(command, { ...payload, ...inheritance }, context);
    // A retry returns no API key, because the stored hash belongs to the key of the first attempt.
    return { ...toProjectView(this.consensus.state, context, result), ...(!repeated && { apiKey }) };
  }
}
