import { ApiExtraModels, ApiProperty, ApiPropertyOptional, getSchemaPath } from '@nestjs/swagger';
import {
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
import { TakesEmergency } from '../approvals/emergency.dto';
import { ChangesetDryRunDto, ChangesetDto } from '../changesets/changesets.dto';
import { TakesNote } from '../common/http/note';
import type { JsonValue } from '@config-guardian/values';
import { keyPattern } from '../configs/config.rules';
import { key, version } from '../configs/configs.dto';
import { AnyJson } from '../schemas/any-json';
import { largestVersion } from '../schemas/expected-version';

const isWhole = { message: 'must be a whole number from 1' };

/** Members that an item of a dry run has under the same names. */
export class ExpectedConfigDto {
  @ApiProperty(key)
  @IsString()
  @Matches(keyPattern, { message: 'must be the key of a config' })
  readonly key: string;

  @ApiProperty({ ...version, description: "The version of the project's config that arrives." })
  @IsInt(isWhole)
  @Min(1, isWhole)
  @Max(largestVersion)
  readonly baseVersion: number;

  @ApiProperty({
    ...version,
    nullable: true,
    example: 2,
    description: 'The version that the environment has before; null when it has none.',
  })
  @ValidateIf((_dto, value) => value !== null)
  @IsInt({ message: 'must be a whole number from 1, or null' })
  @Min(1, isWhole)
  @Max(largestVersion)
  readonly previousVersion: number | null;
}

export class PromoteDto {
  @ApiPropertyOptional({
    example: 'staging',
    description:
      'Id or name of another environment of the same project: what that one came from is brought, without its overrides. Left out: what the parent has now.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @Length(1, 200)
  readonly from?: string;

  @ApiPropertyOptional({
    type: [String],
    minItems: 1,
    example: ['database.primary'],
    description: 'Only these configs. One that the environment has deleted comes back.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty: leave it out to promote all' })
  @IsString({ each: true })
  @Matches(keyPattern, { each: true, message: 'must be keys of configs' })
  readonly keys?: readonly string[];

  @ApiPropertyOptional({
    type: [ExpectedConfigDto],
    minItems: 1,
    description:
      'Items of a dry run, as it showed them: these are promoted and no others. Refused with `version-conflict` when one of them would be another by now; one that has arrived since is left as it is.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty: leave it out to promote all' })
  readonly expected?: readonly unknown[];

  @TakesNote()
  readonly note?: string | null;

  @TakesEmergency()
  readonly emergency?: string;

  @ApiPropertyOptional({ description: 'Write nothing: say what would change, and what is wrong.', default: false })
  @IsOptional()
  @IsBoolean()
  readonly dryRun?: boolean;
}

export class OverrideDto {
  @ApiProperty({ description: 'JSON pointer into the content; empty for all of it.', example: '/pool' })
  readonly pointer: string;

  @AnyJson({ required: false, description: 'Of the environment; left out when only the parent has it.', example: 20 })
  readonly value?: JsonValue;

  @AnyJson({ required: false, description: 'Of the parent; left out when only the environment has it.', example: 5 })
  readonly parentValue?: JsonValue;

  @ApiPropertyOptional({
    type: 'integer',
    example: 12_000,
    description:
      'Set if the config has too many overrides to list (more than fit into MAX_RESPONSE_BYTES). This entry then covers the whole content, and the field counts the overrides in it.',
  })
  readonly combines?: number;
}

export class OverrideOfConfigDto extends OverrideDto {
  @ApiProperty(key)
  readonly key: string;

  @ApiPropertyOptional({
    example: false,
    description: 'The values are left out, because the response would exceed MAX_RESPONSE_BYTES.',
  })
  readonly isCut?: boolean;
}

@ApiExtraModels(ChangesetDto, ChangesetDryRunDto)
export class PromotionDto {
  @ApiProperty({
    type: 'array',
    items: { oneOf: [{ $ref: getSchemaPath(ChangesetDto) }, { $ref: getSchemaPath(ChangesetDryRunDto) }] },
    description:
      'What was written, or with `dryRun` would be: nothing when there is nothing new, several when it is more than one takes.',
  })
  readonly changesets: readonly (ChangesetDto | ChangesetDryRunDto)[];

  @ApiProperty({
    type: [OverrideOfConfigDto],
    description: 'What the parent changed too: the environment keeps its own.',
  })
  readonly kept: readonly OverrideOfConfigDto[];

  @ApiProperty({
    type: [OverrideOfConfigDto],
    description: 'Overrides that are none any more, because the parent now has the same.',
  })
  readonly ended: readonly OverrideOfConfigDto[];
}
