import { Controller, Get, Param, Query, Req, Res } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import type { Response } from 'express';
import type { ContextRequest } from '../../common/http/request-context';
import { Public } from '../../storage/consensus/access.decorators';
import { ReadEndpoint } from './read-endpoint';
import { ReadRoute } from './read.docs';
import { ReadConfigQuery, ReadProjectQuery } from './read.dto';

const duplicateKeyNote = 'Requests that also send the X-API-Key header are rejected.';

/** The public read API. Authenticates with an API key in the path or in a header. */
@ApiTags('Read')
@Public()
@Controller('v1/read')
export class ReadController {
  constructor(private readonly endpoint: ReadEndpoint) {}

  @Get()
  @ReadRoute({
    operationId: 'readSnapshot',
    summary: 'Read all configs of a project',
    description:
      'Returns a consistent snapshot of all configs, as of a single log index. Send the API key in the X-API-Key header.',
    returns: 'project',
    credential: 'header',
  })
  project(@Query() query: ReadProjectQuery, @Req() request: ContextRequest, @Res() response: Response) {
    return this.endpoint.handle(request, response, query, []);
  }

  @Get(':apiKeyOrKey')
  @ReadRoute({
    operationId: 'readConfigOrSnapshot',
    summary: 'Read one config or all configs',
    description:
      'With the X-API-Key header, the path segment is a config key and the response is that config. Without the ' +
      'header, the segment is the API key and the response is a snapshot of all configs. If the header is set ' +
      'and the segment also looks like an API key, the request is rejected. To read a config whose key looks ' +
      'like an API key, use `/v1/read/{apiKey}/{key}`.',
    returns: 'either',
    credential: 'either',
  })
  configOrProject(
    @Param('apiKeyOrKey') apiKeyOrKey: string,
    @Query() query: ReadConfigQuery,
    @Req() request: ContextRequest,
    @Res() response: Response,
  ) {
    return this.endpoint.handle(request, response, query, [apiKeyOrKey]);
  }

  @Get(':apiKey/:key')
  @ReadRoute({
    operationId: 'readConfig',
    summary: 'Read one config',
    description: `Takes the API key in the path. Prefer the X-API-Key header, because proxies may log the path. ${duplicateKeyNote}`,
    returns: 'config',
    credential: 'path',
  })
  config(
    @Param('apiKey') apiKey: string,
    @Param('key') key: string,
    @Query() query: ReadConfigQuery,
    @Req() request: ContextRequest,
    @Res() response: Response,
  ) {
    return this.endpoint.handle(request, response, query, [apiKey, key]);
  }
}
