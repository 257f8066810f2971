// The counters in the reports of instances: their API schema, their validation, and their conversion for the rules.
import { ApiProperty, ApiPropertyOptional, getSchemaPath } from '@nestjs/swagger';
import {
  builtInSignals,
  type Count,
  type Counters,
  maxOutcomes,
  outcomePrefix,
  type ReportedCounters,
} from './counters.rules';

export const maxOutcomeNameLength = 64;

export const CountProperty = (example: number, description: string): PropertyDecorator =>
  ApiProperty({ type: 'integer', minimum: 0, example, description });

export class CountDto {
  @CountProperty(200, 'All events.')
  readonly all: number;

  @CountProperty(1, 'The bad events among them.')
  readonly bad: number;
}

export class LatencyCountDto {
  @CountProperty(190, 'The finished responses that neither failed nor were refused.')
  readonly all: number;

  @CountProperty(3_800, 'Their total time, with each capped at 10 seconds.')
  readonly totalMs: number;
}

const Signal = (description: string): PropertyDecorator => ApiPropertyOptional({ type: CountDto, description });

export class CountersDto {
  @CountProperty(60, 'The length of the period.')
  readonly seconds: number;

  @Signal(
    'Requests, except probes. Bad: 5xx, a gRPC server error, or no response headers before the connection closed or within 30 seconds.',
  )
  readonly responses?: CountDto;

  @Signal('Seconds. Bad: the process was blocked.')
  readonly stalls?: CountDto;

  @Signal('Outgoing requests. Bad: an error, 5xx, 401 or 403.')
  readonly calls?: CountDto;

  @Signal('Seconds. Bad: a health probe failed in the last 10 seconds.')
  readonly probes?: CountDto;

  @Signal('Responses that did not fail. Bad: 4xx, and 3xx other than 304.')
  readonly refusals?: CountDto;

  @ApiPropertyOptional({ type: LatencyCountDto, description: 'The time taken by good responses.' })
  readonly latency?: LatencyCountDto;

  @ApiPropertyOptional({
    type: 'object',
    additionalProperties: { $ref: getSchemaPath(CountDto) },
    maxProperties: maxOutcomes,
    example: { invoices: { all: 40, bad: 0 } },
    description: `Results that the program records itself, by names of up to ${maxOutcomeNameLength} characters.`,
  })
  readonly outcomes?: Readonly<Record<string, CountDto>>;
}

export class ReportedCountersDto {
  @ApiProperty({
    type: CountersDto,
    description:
      'The counts from before the instance received this attempt. The `candidates` event gives the period in `beforeMs`.',
  })
  readonly before: CountersDto;

  @ApiProperty({ type: CountersDto, description: 'All the time since then. These counts never decrease.' })
  readonly since: CountersDto;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Describes the first invalid field. Unknown signals are accepted, because a newer client may send them. */
export function findCountersProblem(
  value: unknown,
  periods: readonly string[] = ['before', 'since'],
): string | undefined {
  if (!isObject(value)) return `must have ${periods.join(' and ')}`;
  return periods.map((period) => findPeriodProblem(period, value[period])).find((problem) => problem !== undefined);
}

export function findPeriodProblem(path: string, period: unknown): string | undefined {
  if (!isObject(period)) return `must have an object at ${path}`;
  const { outcomes = {} } = period;
  if (!isObject(outcomes) || Object.keys(outcomes).length > maxOutcomes)
    return `must have an object with at most ${maxOutcomes} names at ${path}.outcomes`;
  if (Object.keys(outcomes).some((name) => name === '' || name.length > maxOutcomeNameLength))
    return `must have names of 1 to ${maxOutcomeNameLength} characters in ${path}.outcomes`;
  const sent = builtInSignals.filter((signal) => period[signal] !== undefined);
  return [
    findCountProblem(path, period, ['seconds']),
    ...sent.map((signal) =>
      findCountProblem(`${path}.${signal}`, period[signal], ['all', signal === 'latency' ? 'totalMs' : 'bad']),
    ),
    ...Object.entries(outcomes).map(([name, count]) =>
      findCountProblem(`${path}.outcomes.${name}`, count, ['all', 'bad']),
    ),
  ].find((problem) => problem !== undefined);
}

function findCountProblem(path: string, value: unknown, fields: readonly string[]): string | undefined {
  const invalid = fields.find(
    (field) => !isObject(value) || !Number.isSafeInteger(value[field]) || Number(value[field]) < 0,
  );
  return invalid && `must have a non-negative integer at ${path}.${invalid}`;
}

type MaskSecrets = (outcomeName: string) => string;

export const toReportedCounters = ({ before, since }: ReportedCountersDto, mask: MaskSecrets): ReportedCounters => ({
  before: toCounters(before, mask),
  since: toCounters(since, mask),
});

export function toCounters(dto: CountersDto, mask: MaskSecrets): Counters {
  const counts: Record<string, Count> = {};
  for (const signal of builtInSignals) {
    const count = signal === 'latency' ? toLatencyCount(dto.latency) : dto[signal];
    if (count) counts[signal] = { all: count.all, bad: count.bad };
  }
  for (const [name, { all, bad }] of Object.entries(dto.outcomes ?? {})) {
    // Masking can give several outcomes the same name.
    const signal = outcomePrefix + mask(name);
    const sum = counts[signal] ?? { all: 0, bad: 0 };
    counts[signal] = { all: sum.all + all, bad: sum.bad + bad };
  }
  return { seconds: dto.seconds, counts };
}

/** The rules use one type for all signals, so the total time goes into `bad`, and `bad / all` is the mean latency. */
function toLatencyCount(latency: LatencyCountDto | undefined): Count | undefined {
  return latency && { all: latency.all, bad: latency.totalMs };
}
