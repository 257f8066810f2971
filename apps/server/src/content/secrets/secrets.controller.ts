import { Body, Controller, Delete, Get, HttpCode, Param, Post, Put, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { PageOf, Reads, Writes } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { PageQuery } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { CheckedAgainOnApply, Executes, AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { projectRole } from '../../access/roles/roles.permissions';
import { ExpectedVersionQuery } from '../schemas/expected-version';
import { deleteSecret } from './commands/delete-secret.command';
import { putSecret } from './commands/put-secret.command';
import { undoSecret } from './commands/undo-secret.command';
import { PutSecretDto, SecretDto, UndoSecretDto } from './secrets.dto';
import { SecretsService } from './secrets.service';
import { WriteWarnings } from '../write-gate/write-warnings';
import { WarningsQuery } from '../../common/http/warnings.dto';

const rotationProblems = [
  'secrets-key-missing',
  'project-not-found',
  'version-conflict',
  'content-invalid',
  'validation-cut-off',
  'too-many-secrets',
  'approval-required',
  'too-many-emergencies',
] as const;

/** Secrets are write-only here: no route in this controller returns a value. */
@ApiTags('Secrets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/projects/:projectId/secrets')
export class SecretsController {
  constructor(
    private readonly secrets: SecretsService,
    private readonly warnings: WriteWarnings,
  ) {}

  @Get()
  @Requires(projectRole('viewer'))
  @ApiOperation({
    operationId: 'listSecrets',
    summary: 'List the secrets of a project',
    description:
      'Returns the name and version of each secret, and the configs that reference it. Values are never returned. ' +
      'Requires the `viewer` role.',
  })
  @Reads(PageOf(SecretDto), { list: true, problems: ['project-not-found'] })
  list(@Param('projectId') projectId: string, @Query() query: PageQuery, @Ctx() context: RequestContext) {
    return this.secrets.list(projectId, query, context);
  }

  @Put(':name')
  @Executes(putSecret)
  @CheckedAgainOnApply()
  @ApiOperation({
    operationId: 'putSecret',
    summary: 'Set or rotate a secret',
    description:
      'Creates the secret or replaces its value. Configs that reference it get a new version immediately. ' +
      'Repeating the current value changes nothing, and is recorded in the audit log. ' +
      'If the protection has `secrets`, a name that ever had a value needs `emergency` or a change request. ' +
      'Requires the `editor` role.',
  })
  @Writes(SecretDto, {
    problems: [...rotationProblems, 'risky-change', 'state-too-large', 'cluster-upgrading'],
    takesIfMatch: false,
  })
  put(
    @Param('projectId') projectId: string,
    @Param('name') name: string,
    @Body() dto: PutSecretDto,
    @Query() query: WarningsQuery,
    @Ctx() context: RequestContext,
  ): Promise<SecretDto> {
    return this.warnings.respond(query, context, () => this.secrets.put({ projectId, name }, dto, context));
  }

  @Post(':name/undo')
  @HttpCode(200)
  @Executes(undoSecret)
  @ApiOperation({
    operationId: 'undoSecret',
    summary: 'Undo the last rotation of a secret',
    description:
      'Rotates to the value that the last rotation kept, and keeps nothing. If the protection has `secrets`, ' +
      'this needs `emergency` after the undo window. It also does while a newer, halted rotation is open. ' +
      'Requires the `editor` role.',
  })
  @Writes(SecretDto, {
    problems: [...rotationProblems, 'secret-not-found', 'secret-not-kept', 'rollout-running', 'rollout-not-ready'],
    takesIfMatch: false,
  })
  undo(
    @Param('projectId') projectId: string,
    @Param('name') name: string,
    @Body() dto: UndoSecretDto,
    @Ctx() context: RequestContext,
  ): Promise<SecretDto> {
    return this.secrets.undo({ projectId, name }, dto, context);
  }

  @Delete(':name')
  @HttpCode(204)
  @Executes(deleteSecret)
  @ApiOperation({
    operationId: 'deleteSecret',
    summary: 'Delete a secret',
    description:
      'Fails while any config references the secret. The value cannot be restored. Requires the `editor` role.',
  })
  @Writes(null, {
    status: 204,
    problems: ['project-not-found', 'secret-not-found', 'secret-in-use', 'version-conflict'],
    takesIfMatch: false,
  })
  delete(
    @Param('projectId') projectId: string,
    @Param('name') name: string,
    @Query() { expectedVersion }: ExpectedVersionQuery,
    @Ctx() context: RequestContext,
  ): Promise<void> {
    return this.secrets.delete({ projectId, name }, expectedVersion, context);
  }
}
