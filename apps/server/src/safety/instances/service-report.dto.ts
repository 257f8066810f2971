import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, ValidateBy } from 'class-validator';
import type { HeldCandidate, ServiceReport } from './loads.rules';

export const maxCandidates = 200;
const maxAgeMs = 2 ** 40;

export class HeldCandidateDto implements HeldCandidate {
  @ApiProperty({ example: 'env' })
  readonly key: string;

  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2', description: 'The `id` of the rollout.' })
  readonly rollout: string;

  @ApiProperty({ type: 'integer', format: 'int64', example: 42 })
  readonly attempt: number;
}

const isCandidate = (value: Partial<HeldCandidate> | null): boolean =>
  typeof value?.key === 'string' && typeof value.rollout === 'string' && Number.isSafeInteger(value.attempt);

export const isCandidateList = (value: unknown): boolean =>
  Array.isArray(value) && value.length <= maxCandidates && value.every(isCandidate);

export const candidateListRule = `must have at most ${maxCandidates} items, each with a key, a rollout and an attempt`;

export class ServiceReportDto {
  @ApiProperty({
    type: 'integer',
    format: 'int64',
    minimum: 0,
    example: 42,
    description: 'The log index of the published values that the service runs, or 0 if they are unknown.',
  })
  readonly index: number;

  @ApiPropertyOptional({
    type: [HeldCandidateDto],
    maxItems: maxCandidates,
    description: 'The candidates that it runs.',
  })
  readonly candidates?: readonly HeldCandidateDto[];

  @ApiProperty({
    type: 'integer',
    minimum: 0,
    example: 8_000,
    description: 'The time since the service was last started or reloaded.',
  })
  readonly serviceUptimeMs: number;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    example: 8_200,
    description: 'The time since the client last ordered the service to end, or was itself told to stop.',
  })
  readonly stopAgeMs?: number;
}

const isIntUpTo = (value: unknown, max: number): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= max;

function findProblem(value: Partial<ServiceReportDto> | null): string | undefined {
  const { index, candidates = [], serviceUptimeMs, stopAgeMs = 0 } = value ?? {};
  if (!isIntUpTo(index, Number.MAX_SAFE_INTEGER)) return 'service.index must be a non-negative integer';
  if (!isIntUpTo(serviceUptimeMs, maxAgeMs)) return 'service.serviceUptimeMs must be a non-negative integer';
  if (!isIntUpTo(stopAgeMs, maxAgeMs)) return 'service.stopAgeMs must be a non-negative integer';
  return isCandidateList(candidates) ? undefined : `service.candidates ${candidateListRule}`;
}

export const ServiceProperty = (): PropertyDecorator =>
  applyDecorators(
    ApiPropertyOptional({
      type: ServiceReportDto,
      description: 'The service that the client starts, restarts or reloads, as `cg agent` does.',
    }),
    IsOptional(),
    ValidateBy(
      { name: 'isService', validator: { validate: (value: ServiceReportDto) => findProblem(value) === undefined } },
      { message: ({ value }) => findProblem(value as ServiceReportDto) ?? '' },
    ),
  );

/** Copies only the known fields, because nodes keep the result and send it to each other. */
export function toServiceReport(dto: ServiceReportDto | undefined): ServiceReport | undefined {
  if (!dto) return undefined;
  const { index, serviceUptimeMs, stopAgeMs } = dto;
  const candidates = (dto.candidates ?? []).map(({ key, rollout, attempt }) => ({ key, rollout, attempt }));
  return { index, candidates, serviceUptimeMs, stopAgeMs };
}
