import { Controller, Get, Query } from '@nestjs/common';
import { ApiBearerAuth, ApiOperation, ApiTags } from '@nestjs/swagger';
import { Reads } from '../../common/http/api-docs';
import { Ctx } from '../../common/http/decorators';
import type { RequestContext } from '../../common/http/request-context';
import { Requires } from '../../storage/consensus/access.decorators';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { anyUser } from '../users/users.permissions';
import { PeopleDto, PeopleQuery } from './people.dto';
import { findDisplayNames } from './people.rules';

@ApiTags('Users')
@ApiBearerAuth()
@Controller('v1/people')
export class PeopleController {
  constructor(private readonly consensus: ConsensusService) {}

  @Get()
  @Requires(anyUser)
  @ApiOperation({
    operationId: 'getPeople',
    summary: 'Get the display names of SSO users',
    description:
      'Returns the names that the identity provider reports, for display instead of email addresses. Unlike a ' +
      "user's `name`, they cannot be edited in Config Guardian.",
  })
  @Reads(PeopleDto, { list: true, problems: ['forbidden'] })
  get(@Query() { ids }: PeopleQuery, @Ctx() context: RequestContext): PeopleDto {
    return { items: findDisplayNames(this.consensus.state, context, [...new Set(ids.split(','))]) };
  }
}
