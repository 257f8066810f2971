import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, IsArray, IsObject, IsOptional, IsString } from 'class-validator';
import type { Submission } from '../../content/write-gate/warning-source';
import { IsTimestamp } from '../../storage/audit/is-timestamp';
import { parseField, rejectField } from './body-fields';
import { parseRfc3339 } from '../../storage/audit/rfc3339';

const timestampProperty = { type: String, format: 'date-time', example: '2026-01-31T09:00:00Z' } as const;

/** The fields of a change request that decide which risks its items have. */
export class PreviewedRequestDto {
  @ApiPropertyOptional({ ...timestampProperty, description: 'When the change request would be published.' })
  @IsOptional()
  @IsTimestamp()
  readonly publishAt?: string;

  @ApiPropertyOptional({ ...timestampProperty, description: 'When the change would expire.' })
  @IsOptional()
  @IsTimestamp()
  readonly until?: string;

  @ApiPropertyOptional({
    type: [String],
    example: ['latency'],
    description: 'The signals that its rollout would ignore.',
  })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(20)
  @IsString({ each: true })
  readonly ignore?: readonly string[];
}

export const AsRequestProperty = () =>
  applyDecorators(
    ApiPropertyOptional({
      type: PreviewedRequestDto,
      description: 'With `dryRun`: return the `warnings` of a change request with these fields, not of a direct write.',
    }),
    IsOptional(),
    IsObject(),
  );

export interface PreviewFields {
  readonly dryRun?: boolean;
  readonly asRequest?: object | null;
}

/** Stored times are in UTC, and are compared as strings. */
function toUtc(text = ''): string | null {
  const timestamp = parseRfc3339(text);
  return timestamp ? new Date(timestamp.epochMs).toISOString() : null;
}

export function parsePreviewedRequest({ dryRun, asRequest }: PreviewFields): Submission['changeRequest'] {
  if (!asRequest) return undefined;
  if (!dryRun) rejectField('/asRequest', 'requires dryRun');
  const { publishAt, until, ignore } = parseField(asRequest, PreviewedRequestDto, '/asRequest');
  return { publishAt: toUtc(publishAt), until: toUtc(until), ignore: JSON.stringify(ignore ?? []) };
}
