import { Controller, HttpCode, Param, Post, type PipeTransform } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { ProposedChanges } from './proposed-changes';
import { UndoPlans } from './undo-plans';
import { Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import { ApiOptionalBody, OptionalBody } from '../../common/http/validation/optional-body';
import { indexPattern } from '../../common/http/read-query';
import type { RequestContext } from '../../common/http/request-context';
import { reject } from '../../common/problems/rejected';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { ProposedUndoDto, ProposeUndoDto } from './undo.dto';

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
  constructor(
    private readonly plans: UndoPlans,
    private readonly proposals: ProposedChanges,
  ) {}

  @Post(':index/undo')
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOptionalBody(ProposeUndoDto)
  @ApiOperation({
    operationId: 'proposeUndo',
    summary: 'Preview the undo of a change',
    description:
      'Returns the changes that would undo this one, without applying them. Submit them, with `reverts`, as a ' +
      'changeset or a change request. Values that were modified later stay as they are, and are listed in ' +
      '`leftAlone`. Returns 409 if the config that `after` names is no longer part of the undo: start again at the ' +
      'first page. Requires a role in an affected project.',
  })
  @Reads(ProposedUndoDto, {
    problems: ['changeset-not-found', 'version-gone', 'version-conflict', 'config-linked'],
  })
  async proposeUndo(
    @Param('index', LogIndexPipe) index: number,
    @OptionalBody(ProposeUndoDto) dto: object,
    @Ctx() context: RequestContext,
  ) {
    const { after }: ProposeUndoDto = dto;
    const change = await this.plans.load(index, context);
    const { items, leftAlone, newOverrides } = await this.plans.plan(change, context);
    const previousPageEnd = items.findIndex(({ projectId, key }) => `${projectId}/${key}` === after);
    if (after !== undefined && previousPageEnd === -1)
      reject('version-conflict', 'The config named by `after` is not part of the undo now. Preview the undo again.');
    return {
      ...(await this.proposals.propose(items.slice(previousPageEnd + 1), context)),
      reverts: index,
      leftAlone,
      ...(newOverrides.length > 0 && { newOverrides }),
      ...(change.hasDeletedProject && { hasDeletedProject: true }),
    };
  }
}
