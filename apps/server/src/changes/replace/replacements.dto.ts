import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayNotEmpty, IsArray, IsBoolean, IsOptional, IsString, ValidateIf } from 'class-validator';
import type { Warning } from '@config-guardian/values';
import { ProposedChangesDto } from '../undo/proposed-changes.dto';
import { type LinkedConfigDto, LinkedConfigsProperty } from '../changesets/linked-configs.dto';
import { keyProperty } from '../../content/configs/configs.dto';
import { IsNonEmptyStringUpTo, IsStringUpTo } from '../../common/http/validation/bounds';
import { WarningsProperty } from '../../common/http/warnings.dto';

const maxTextLength = 1_000;
const maxProjects = 1_000;

export class ReplaceDto {
  @ApiProperty({
    example: 'old-host.example.com',
    description: 'The text to find. Matching is literal and case-sensitive.',
  })
  @IsNonEmptyStringUpTo(maxTextLength)
  readonly find: string;

  @ApiProperty({ example: 'new-host.example.com', description: 'The replacement text. May be empty.' })
  @IsStringUpTo(maxTextLength)
  readonly replace: string;

  @ApiPropertyOptional({
    type: [String],
    minItems: 1,
    maxItems: maxProjects,
    description: 'The IDs of the projects and environments to search. Defaults to all where you have a role.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to search all projects' })
  @ArrayMaxSize(maxProjects)
  @IsString({ each: true })
  readonly projectIds?: readonly string[];

  @ApiPropertyOptional({
    default: true,
    description: 'If false, also replaces matches inside a longer word or number.',
  })
  @IsOptional()
  @IsBoolean()
  readonly whole?: boolean;

  @ApiPropertyOptional({ description: 'The `nextCursor` of the previous response.' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsNonEmptyStringUpTo(1_000)
  readonly cursor?: string;
}

export class PartialMatchDto {
  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' })
  readonly projectId: string;

  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ example: '10.0.0.12', description: 'The first such match in the config, with the text around it.' })
  readonly excerpt: string;
}

export class ReturningMatchDto {
  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly projectId: string;

  @ApiProperty({ example: 'checkout' })
  readonly key: string;

  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' })
  readonly requestId: string;

  @ApiProperty({ example: 'Fail over the database' })
  readonly title: string;

  @ApiProperty({
    enum: ['expiry', 'request'],
    example: 'expiry',
    description: 'Whether the text returns when a temporary change expires, or when a change request is published.',
  })
  readonly kind: 'expiry' | 'request';

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-01-31T09:00:00.000Z',
    description: 'When it returns, or null if the change request is not scheduled.',
  })
  readonly at: string | null;
}

export class ProposedReplacementDto extends ProposedChangesDto {
  @ApiPropertyOptional({
    type: [ReturningMatchDto],
    maxItems: 100,
    description: 'The temporary changes and open change requests that will write the text again. First page only.',
  })
  readonly returningMatches?: readonly ReturningMatchDto[];

  @ApiProperty({
    type: [PartialMatchDto],
    description: 'With `whole: false`, the items that replace part of a longer word or number.',
  })
  readonly partialMatches: readonly PartialMatchDto[];

  @ApiPropertyOptional({
    type: [PartialMatchDto],
    description: 'Up to 100 configs in which a match was skipped, because it is inside a longer word or number.',
  })
  readonly skippedMatches?: readonly PartialMatchDto[];

  @ApiProperty({
    type: String,
    nullable: true,
    example: null,
    description: 'If `hasMore` is true, send this as `cursor` to get the next changes.',
  })
  readonly nextCursor: string | null;

  @LinkedConfigsProperty()
  readonly linkedConfigs?: readonly LinkedConfigDto[];

  @WarningsProperty('The `returningMatches` as warnings')
  readonly warnings?: readonly Warning[];
}
