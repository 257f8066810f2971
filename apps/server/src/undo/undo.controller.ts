import { Controller, HttpCode, Param, Post, type PipeTransform } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { ProposedChangesDto } from '../changesets/proposed-changes.dto';
import { Reads } from '../common/http/api-docs';
import { Ctx } from '../common/http/decorators';
import { indexPattern } from '../common/http/read-query';
import type { RequestContext } from '../common/http/request-context';
import { reject } from '../common/problems/rejected';
import { AllowApiTokens, Requires } from '../consensus/access.decorators';
import { anyUser } from '../users/users.permissions';
import { UndoService } from './undo.service';

/** Parses a log index from a path parameter. */
class LogIndexPipe implements PipeTransform<string, number> {
  transform(value: string): number {
    if (indexPattern.test(value) && Number.isSafeInteger(Number(value))) return Number(value);
    return reject('validation-failed', { errors: [{ parameter: 'index', message: 'must be an integer' }] });
  }
}

@ApiTags('Changesets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/activity')
export class UndoController {
  constructor(private readonly undos: UndoService) {}

  @Post(':index/undo')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'proposeUndo',
    summary: 'Preview the undo of a change',
    description:
      'Returns the changes that would undo this one, without applying them. Submit them as a changeset or a ' +
      'change request. Values that were modified later are left unchanged. Requires a role in an affected ' +
      'project.',
  })
  @Reads(ProposedChangesDto, { problems: ['changeset-not-found', 'cluster-upgrading'] })
  proposeUndo(@Param('index', LogIndexPipe) index: number, @Ctx() context: RequestContext) {
    return this.undos.propose(index, context);
  }
}
