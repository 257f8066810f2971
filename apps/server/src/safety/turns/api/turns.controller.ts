import { Body, Controller, HttpCode, Post, Req } from '@nestjs/common';
import { ApiOperation, ApiResponse, ApiTags } from '@nestjs/swagger';
import { Problems } from '../../../common/http/problem-docs';
import type { ContextRequest } from '../../../common/http/request-context';
import { LongRunning } from '../../../common/http/response.interceptor';
import { reject } from '../../../common/problems/rejected';
import { Public } from '../../../storage/consensus/access.decorators';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import { ApiKeys } from '../../../access/projects/api-keys';
import { ReadAdmission } from '../../../delivery/read/read-admission';
import { TurnAskDto, TurnDto, TurnResultDto } from './turns.dto';
import { maxWaitMs, TurnsService } from './turns.service';

const problems = [
  'validation-failed',
  'malformed-json',
  'invalid-api-key',
  'payload-too-large',
  'unsupported-media-type',
  'value-not-representable',
  'request-timeout',
  'rate-limited',
  'internal-error',
  'no-leader',
  'not-ready',
  'overloaded',
  'timeout',
] as const;

const commonDescription =
  'The body can have 32 KiB. It does not count against the rate limit. Send the API key in the X-API-Key header.';

@ApiTags('Read')
@Public()
@Controller('v1/watch/turns')
export class TurnsController {
  constructor(
    private readonly admission: ReadAdmission,
    private readonly apiKeys: ApiKeys,
    private readonly turns: TurnsService,
  ) {}

  @Post()
  @HttpCode(200)
  @LongRunning()
  @ApiOperation({
    operationId: 'askForTurn',
    summary: 'Ask for a turn to restart',
    description:
      `Waits until the instance may restart its service, for at most ${maxWaitMs / 1_000} seconds. The instances of ` +
      `one app share their turns, and asking again is harmless. ${commonDescription}`,
    security: [{ apiKey: [] }],
  })
  @ApiResponse({ status: 200, type: TurnDto, description: 'Whether the instance has a turn' })
  @Problems(...problems)
  async ask(@Body() dto: TurnAskDto, @Req() request: ContextRequest): Promise<TurnDto> {
    const disconnect = new AbortController();
    request.res?.once('close', () => disconnect.abort());
    return this.turns.ask(dto, await this.#admit(dto, request), disconnect.signal);
  }

  @Post('results')
  @HttpCode(204)
  @ApiOperation({
    operationId: 'reportRestart',
    summary: 'Report the result of a restart',
    description:
      'Ends a turn, or stops the restarts of the app. An instance that takes turns reports every start, with the ' +
      `values that its service started with. ${commonDescription}`,
    security: [{ apiKey: [] }],
  })
  @ApiResponse({ status: 204, description: 'Recorded' })
  @Problems(...problems, 'outcome-unknown')
  async report(@Body() dto: TurnResultDto, @Req() request: ContextRequest): Promise<void> {
    await this.turns.report(dto, await this.#admit(dto, request));
  }

  /** Every instance of an app sends these after a change, and they must not use up the limit for its reads. */
  async #admit({ app }: Pick<TurnAskDto, 'app'>, request: ContextRequest): Promise<ApiKeyGrant> {
    const apiKey = String(request.headers['x-api-key'] ?? '');
    await this.admission.admit(request, apiKey, { isRateLimited: false });
    if (app.includes('\0')) reject('value-not-representable', { detail: 'app must not contain a NUL character.' });
    return this.apiKeys.grantOf(apiKey) ?? reject('invalid-api-key');
  }
}
