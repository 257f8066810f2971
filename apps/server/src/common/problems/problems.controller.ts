import { Controller, Get, Param, Req, Res } from '@nestjs/common';
import { ApiExtraModels, ApiOperation, ApiProperty, ApiResponse, ApiTags, getSchemaPath } from '@nestjs/swagger';
import type { Request, Response } from 'express';
import { Problems } from '../http/problem-docs';
import { Public } from '../http/decorators';
import { problemCodes } from './problems';
import { cataloguePage, isProblemCode, problemPage, problemType } from './problems.view';
import { reject } from './rejected';

export class ProblemTypeDto {
  @ApiProperty({ format: 'uri-reference', example: '/problems/config-not-found' })
  readonly type: string;

  @ApiProperty({ example: 'config-not-found' })
  readonly code: string;

  @ApiProperty({ type: 'integer', example: 404 })
  readonly status: number;

  @ApiProperty({ example: 'Config not found' })
  readonly title: string;

  @ApiProperty({ description: 'When the problem occurs and what to do about it.' })
  readonly explanation: string;
}

export class ProblemCatalogueDto {
  @ApiProperty({ type: [ProblemTypeDto] })
  readonly items: ProblemTypeDto[];
}

const ApiJsonOrHtml = (type: typeof ProblemTypeDto | typeof ProblemCatalogueDto) =>
  ApiResponse({
    status: 200,
    description: 'OK',
    content: {
      'application/json': { schema: { $ref: getSchemaPath(type) } },
      'text/html': { schema: { type: 'string' } },
    },
  });

/** Serves the URLs in the `type` field of problem documents, as HTML or JSON. */
@ApiTags('Operations')
@ApiExtraModels(ProblemTypeDto, ProblemCatalogueDto)
@Public()
@Controller('problems')
export class ProblemsController {
  @Get()
  @ApiOperation({
    operationId: 'listProblems',
    summary: 'List problem types',
    description: 'Returns JSON, or HTML if the Accept header prefers it.',
  })
  @ApiJsonOrHtml(ProblemCatalogueDto)
  @Problems('internal-error', 'rate-limited')
  list(@Req() request: Request, @Res() response: Response) {
    respond(
      response,
      request.accepts(['json', 'html']) === 'html',
      () => cataloguePage(request.path),
      () => ({ items: problemCodes.map(problemType) }),
    );
  }

  @Get(':code')
  @ApiOperation({
    operationId: 'getProblem',
    summary: 'Get a problem type',
    description: 'Returns HTML, or JSON if the Accept header prefers it.',
  })
  @ApiJsonOrHtml(ProblemTypeDto)
  @Problems('problem-not-found', 'internal-error', 'rate-limited')
  get(@Param('code') code: string, @Req() request: Request, @Res() response: Response) {
    if (!isProblemCode(code)) reject('problem-not-found');
    respond(
      response,
      request.accepts(['html', 'json']) !== 'json',
      () => problemPage(code, request.path),
      () => problemType(code),
    );
  }
}

function respond(response: Response, asHtml: boolean, page: () => string, document: () => object): void {
  response.vary('Accept').setHeader('Cache-Control', 'public, max-age=3600');
  if (asHtml) response.type('html').send(page());
  else response.json(document());
}
