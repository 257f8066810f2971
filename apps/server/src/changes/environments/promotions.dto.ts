import { ApiExtraModels, ApiProperty, ApiPropertyOptional, getSchemaPath } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  IsArray,
  IsBoolean,
  IsInt,
  IsOptional,
  IsString,
  Length,
  Matches,
  Max,
  Min,
  ValidateIf,
} from 'class-validator';
import type { JsonValue, Warning } from '@config-guardian/values';
import { ChangeIntentDto } from '../../content/write-gate/change-intent.dto';
import { ChangesetDryRunDto, ChangesetDto } from '../changesets/changesets.dto';
import { type LinkedConfigDto, LinkedConfigsProperty } from '../changesets/linked-configs.dto';
import { keyPattern } from '../../content/configs/config.rules';
import { keyProperty, versionProperty } from '../../content/configs/configs.dto';
import { AnyJson } from '../../content/schemas/any-json';
import { maxVersion } from '../../content/schemas/expected-version';
import { unmergedReasons } from './merge/merge-texts';
import { WarningsProperty } from '../../common/http/warnings.dto';
import { AsRequestProperty } from '../changesets/previewed-request.dto';

const positiveIntegerError = { message: 'must be a positive integer' };

/** A subset of the fields of a dry run item. */
export class ExpectedConfigDto {
  @ApiProperty(keyProperty)
  @IsString()
  @Matches(keyPattern, { message: 'must be a valid config key' })
  readonly key: string;

  @ApiProperty({ ...versionProperty, description: "The version of the base project's config to promote." })
  @IsInt(positiveIntegerError)
  @Min(1, positiveIntegerError)
  @Max(maxVersion)
  readonly baseVersion: number;

  @ApiProperty({
    ...versionProperty,
    nullable: true,
    example: 2,
    description: "The environment's current version of the config, or null if it has none.",
  })
  @ValidateIf((_dto, value) => value !== null)
  @IsInt({ message: 'must be a positive integer or null' })
  @Min(1, positiveIntegerError)
  @Max(maxVersion)
  readonly previousVersion: number | null;
}

export class IncludedOverrideDto {
  @ApiProperty(keyProperty)
  @IsString()
  @Matches(keyPattern, { message: 'must be a valid config key' })
  readonly key: string;

  @ApiProperty({ example: '/newCheckout', description: 'Includes the overrides at or below this JSON Pointer.' })
  @IsString()
  @Matches(/^(?:\/|$)/, { message: 'must be a JSON Pointer such as /limits/max' })
  readonly pointer: string;

  @ApiPropertyOptional({
    ...versionProperty,
    description: "The source's version of the config. Fails with `version-conflict` if it has changed since.",
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsInt(positiveIntegerError)
  @Min(1, positiveIntegerError)
  @Max(maxVersion)
  readonly expectedVersion?: number;
}

/** Each included config takes three items, and all of them must fit in one changeset. */
const maxIncluded = 60;

export class PromoteDto extends ChangeIntentDto {
  @ApiPropertyOptional({
    example: 'staging',
    description:
      'The ID or name of a sibling environment. Promotes the base versions that this environment uses, without ' +
      'its overrides. Defaults to the current state of the base project.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @Length(1, 200)
  readonly from?: string;

  @ApiPropertyOptional({
    type: [String],
    minItems: 1,
    example: ['database.primary'],
    description: 'The keys to promote. A listed config that was deleted in the environment is recreated.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to promote all configs' })
  @IsString({ each: true })
  @Matches(keyPattern, { each: true, message: 'must contain only valid config keys' })
  readonly keys?: readonly string[];

  @ApiPropertyOptional({
    type: [ExpectedConfigDto],
    minItems: 1,
    description:
      'Items copied from a dry run. Only these configs are promoted. Fails with `version-conflict` if the source ' +
      'or target of any of them has changed since. Configs that are already promoted are skipped.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to promote all configs' })
  readonly expected?: readonly unknown[];

  @ApiPropertyOptional({
    type: [IncludedOverrideDto],
    minItems: 1,
    maxItems: maxIncluded,
    description:
      'Overrides of the `from` environment to take along. In one changeset, each moves into the base project, stops ' +
      'being an override, and is promoted. The source must be on the newest base version of the config. Requires the ' +
      'role and the approval of all three projects.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to include no overrides' })
  @ArrayMaxSize(maxIncluded)
  readonly include?: readonly unknown[];

  @ApiPropertyOptional({
    default: true,
    description: "Merges the base's changed lines into texts that the environment has edited.",
  })
  @IsOptional()
  @IsBoolean()
  readonly mergeText?: boolean;

  @ApiPropertyOptional({ description: "Like `mergeText`, but resolves conflicts by keeping the environment's lines." })
  @IsOptional()
  @IsBoolean()
  readonly keepConflicts?: boolean;

  @ApiPropertyOptional({
    description: 'If true, returns the diff and any errors without applying the changes.',
    default: false,
  })
  @IsOptional()
  @IsBoolean()
  readonly dryRun?: boolean;

  @AsRequestProperty()
  readonly asRequest?: object;
}

export class OverrideDto {
  @ApiProperty({ description: 'A JSON Pointer into the content. Empty for the whole content.', example: '/pool' })
  readonly pointer: string;

  @AnyJson({
    required: false,
    description: 'The value in the environment. Omitted if it exists only in the base project.',
    example: 20,
  })
  readonly value?: JsonValue;

  @AnyJson({
    required: false,
    description: 'The value in the base project. Omitted if it exists only in the environment.',
    example: 5,
  })
  readonly parentValue?: JsonValue;

  @ApiPropertyOptional({
    type: 'integer',
    example: 12_000,
    description:
      'The number of overrides, if the list would exceed MAX_RESPONSE_BYTES. In that case this single entry ' +
      'covers the whole content.',
  })
  readonly combines?: number;
}

export class OverrideOfConfigDto extends OverrideDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiPropertyOptional({
    example: false,
    description: 'True if the values were omitted because the response would exceed MAX_RESPONSE_BYTES.',
  })
  readonly isCut?: boolean;

  @ApiPropertyOptional({
    description: 'In `leftBehind`: present if you can read all environments, and all have this value.',
  })
  readonly isShared?: boolean;
}

export class UnmergedTextDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ type: String, enum: unmergedReasons, example: 'conflict' })
  readonly reason: (typeof unmergedReasons)[number];

  @ApiProperty({
    example: 'nginx.conf is not promoted and stays behind base.',
    description: 'The explanation to show.',
  })
  readonly message: string;
}

export const unmergedProperty = {
  type: [UnmergedTextDto] as [typeof UnmergedTextDto],
  description: 'Texts that both the base project and the environment changed, and that are not promoted.',
};

export class SkippedConfigDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description: 'When the next temporary value expires.',
  })
  readonly until: string;

  @ApiProperty({
    example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    description: 'The change request that wrote that value.',
  })
  readonly untilBy: string;
}

export const skippedProperty = {
  type: [SkippedConfigDto] as [typeof SkippedConfigDto],
  description: 'Configs that are not promoted, because they hold a temporary value in the source.',
};

@ApiExtraModels(ChangesetDto, ChangesetDryRunDto)
export class PromotionDto {
  @ApiProperty({
    type: 'array',
    items: { oneOf: [{ $ref: getSchemaPath(ChangesetDto) }, { $ref: getSchemaPath(ChangesetDryRunDto) }] },
    description:
      'The changesets that were applied or, with `dryRun`, would be applied. Empty if there is nothing to ' +
      'promote. A large promotion is split into several changesets.',
  })
  readonly changesets: readonly (ChangesetDto | ChangesetDryRunDto)[];

  @ApiProperty({
    type: [OverrideOfConfigDto],
    description: 'Overrides that the environment keeps even though the base project also changed these values.',
  })
  readonly kept: readonly OverrideOfConfigDto[];

  @ApiProperty({
    type: [OverrideOfConfigDto],
    description: 'Former overrides whose value now equals that of the base project.',
  })
  readonly ended: readonly OverrideOfConfigDto[];

  @ApiProperty(skippedProperty)
  readonly skipped: readonly SkippedConfigDto[];

  @ApiProperty(unmergedProperty)
  readonly unmerged: readonly UnmergedTextDto[];

  @ApiProperty({ type: [String], example: [], description: 'The keys whose values return to an older base version.' })
  readonly older: readonly string[];

  @ApiProperty({
    type: [OverrideOfConfigDto],
    description: 'Overrides of the `from` environment that are not promoted. Use `include` to take one along.',
  })
  readonly leftBehind: readonly OverrideOfConfigDto[];

  @ApiProperty({ example: false, description: 'True if the source has no configs from the base project.' })
  readonly isSourceEmpty: boolean;

  @LinkedConfigsProperty()
  readonly linkedConfigs?: readonly LinkedConfigDto[];

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}
