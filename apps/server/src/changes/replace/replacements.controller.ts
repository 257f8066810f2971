import { Body, Controller, HttpCode, Post } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads, bodyProblems } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { AllowApiTokens, Requires } from '../../storage/consensus/access.decorators';
import { anyUser } from '../../access/users/users.permissions';
import { ProposedReplacementDto, ReplaceDto } from './replacements.dto';
import { ReplacementsService } from './replacements.service';

@ApiTags('Changesets')
@ApiBearerAuth()
@AllowApiTokens()
@Controller('v1/replacements')
export class ReplacementsController {
  constructor(private readonly replacements: ReplacementsService) {}

  @Post()
  @HttpCode(200)
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'proposeReplacement',
    summary: 'Preview a find-and-replace across configs',
    description:
      'Searches the projects where you have a role and returns the resulting changes without applying them. ' +
      'Submit them as a changeset or a change request. Substrings are replaced in string values. A number is ' +
      'replaced only if it matches exactly and the replacement is also a number. Keys, field names, secret ' +
      'references and the placeholders of templates are not changed, and neither is a match inside text that already ' +
      'equals the replacement.',
  })
  @Reads(ProposedReplacementDto, { problems: [...bodyProblems, 'project-not-found'] })
  propose(@Body() dto: ReplaceDto, @Ctx() context: RequestContext) {
    return this.replacements.propose(dto, context);
  }
}
