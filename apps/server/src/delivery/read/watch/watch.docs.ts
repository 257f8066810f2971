import { applyDecorators } from '@nestjs/common';
import { ApiExtraModels, ApiHeader, ApiOperation, ApiResponse, getSchemaPath } from '@nestjs/swagger';
import { ageHeader } from '../../../common/http/api-docs';
import { Problems } from '../../../common/http/problem-docs';
import type { ProblemCode } from '../../../common/problems/problems';
import { ReadSnapshotDto } from '../read.dto';
import { CandidatesEventDto, ChangeEventDto, HealthEventDto } from './watch-events.dto';

/** The URL in documented commands. The /docs page replaces it with the URL at which the reader reaches the node. */
export const exampleNodeUrl = 'http://127.0.0.1:8080';

const curlHint = (pathAndOptions: string): string =>
  `Swagger UI cannot show a stream. Try it in a terminal:\n\n    curl -N ${exampleNodeUrl}${pathAndOptions}`;

const description = [
  "Streams changes as server-sent events. Each event's `id` is its log index. A heartbeat with a comment and the " +
    'current `id` is sent at least every 15 seconds.',
  'A `change` event contains `{key, version, content}`, or `{key, version, deleted: true}` for a deletion. A ' +
    '`changes` event contains an array of these, if one log entry changed several configs.',
  'A `resync` event is sent first if the changes after Last-Event-ID are no longer available. Its data, `{index, ' +
    'items: [{key, version, content}]}`, replaces everything that the client has.',
  'The stream ends if the API key is revoked, the node stops, or the client stops reading. Reconnect to any node ' +
    'with Last-Event-ID.',
].join('\n\n');

const candidatesDescription =
  'A `candidates` event has no `id`, and lists the values that rollouts are trying. Only instances that take part, ' +
  'with `X-Config-Rollouts: 1`, receive it. With `X-Config-Health: 1`, they also receive `health` events, which ask ' +
  'for counts after a published change. An instance that restarts in turns sends `X-Config-Turns: 1`, and one whose ' +
  'fallback file has a problem sends its code in `X-Config-Fallback`.';

/** The schema of each event's data. OpenAPI 3.0 has no keyword for this, so it is published as `x-events`. */
const memberEvents = {
  change: { $ref: getSchemaPath(ChangeEventDto) },
  changes: { type: 'array', items: { $ref: getSchemaPath(ChangeEventDto) } },
  resync: { $ref: getSchemaPath(ReadSnapshotDto) },
};
const serviceEvents = {
  ...memberEvents,
  candidates: { $ref: getSchemaPath(CandidatesEventDto) },
  health: { $ref: getSchemaPath(HealthEventDto) },
};

const example = ['id: 42', 'event: change', 'data: {"key":"app.settings","version":3,"content":{"port":8080}}', '', ''];

/** Documents one watch route. */
export function WatchRoute(options: {
  readonly operationId: string;
  readonly summary: string;
  readonly inPath: boolean;
}) {
  const { operationId, summary, inPath } = options;
  const hint = curlHint(inPath ? '/v1/watch/API_KEY' : "/v1/watch -H 'X-API-Key: API_KEY'");
  return applyDecorators(
    ApiOperation({
      operationId,
      summary,
      description: [hint, description, candidatesDescription].join('\n\n'),
      security: inPath ? [] : [{ apiKey: [] }],
    }),
    EventStreamResponse(serviceEvents, 'invalid-api-key', 'config-not-permitted'),
  );
}

/** Documents the watch route for project members. */
export const MemberWatchRoute = () =>
  applyDecorators(
    ApiOperation({
      operationId: 'watchProject',
      summary: 'Watch the configs of a project',
      description: [
        'For users and their tools. Services should watch with an API key instead. Available to all project members.',
        curlHint("/v1/projects/PROJECT_ID/watch -H 'Authorization: Bearer ACCESS_TOKEN'"),
        description,
        'The stream also ends when the access token expires or its session ends. Reconnect with a new one.',
      ].join('\n\n'),
    }),
    EventStreamResponse(memberEvents, 'unauthenticated', 'token-expired', 'forbidden', 'project-not-found'),
  );

function EventStreamResponse(events: object, ...codes: readonly ProblemCode[]) {
  const stream = { schema: { type: 'string' }, example: example.join('\n'), 'x-events': events };
  return applyDecorators(
    ApiExtraModels(ChangeEventDto, CandidatesEventDto, HealthEventDto),
    ApiHeader({
      name: 'Last-Event-ID',
      required: false,
      description:
        'Start after this log index: the `id` of the last event, or the X-Config-Index of a read. 0 starts with ' +
        'a resync. Defaults to the current index. Append the X-Config-Scope of the previous stream (`41-SCOPE`) ' +
        'to get a resync if the project or the keys differ.',
      schema: { type: 'string', example: '41' },
    }),
    ApiResponse({
      status: 200,
      description: 'An open-ended stream of events.',
      headers: {
        'X-Config-Index': {
          description: 'The log index that the node had applied when the stream started.',
          schema: { type: 'integer' as const },
        },
        'X-Config-Scope': {
          description:
            'Identifies the project and keys that the stream watches. Store it with the `id` of the last event, ' +
            'and send both in Last-Event-ID.',
          schema: { type: 'string' as const },
        },
        ...ageHeader,
      },
      content: { 'text/event-stream': stream },
    }),
    Problems(
      'secrets-key-missing',
      'validation-failed',
      'rate-limited',
      'internal-error',
      'no-leader',
      'not-ready',
      'overloaded',
      'too-stale',
      'index-not-reached',
      'timeout',
      ...codes,
    ),
  );
}
