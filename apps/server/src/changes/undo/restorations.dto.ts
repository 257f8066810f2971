import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { ArrayMaxSize, ArrayNotEmpty, IsArray, IsBoolean, IsString, Matches, ValidateIf } from 'class-validator';
import { IsTimestamp } from '../../storage/audit/is-timestamp';
import { ProposedChangesDto } from './proposed-changes.dto';
import { type LinkedConfigDto, LinkedConfigsProperty } from '../changesets/linked-configs.dto';
import { keyPattern } from '../../content/configs/config.rules';
import { IsIntBetween } from '../../common/http/validation/bounds';

const maxKeys = 1_000;

export class RestoreDto {
  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T12:00:00Z',
    description: 'The point in time to restore to. Required unless you send `index` or `lastGood`.',
  })
  @ValidateIf(({ index, lastGood }: RestoreDto) => index === undefined && !lastGood)
  @IsTimestamp()
  readonly at?: string;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 1,
    description:
      'Instead of `at`: the `index` of a change to this project, from `GET /v1/activity`. Restores the state just ' +
      'after that change, even if later changes have the same timestamp.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsIntBetween(1, Number.MAX_SAFE_INTEGER)
  readonly index?: number;

  @ApiPropertyOptional({
    description:
      'Instead of `at`: restores the last good values of the apps that are worse after a change. If you submit all ' +
      'items unchanged while the apps are worse, and the values were replaced within the undo window, they skip ' +
      'required stages. They also halt the rollouts of their configs. Implies `skipRemoved`.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly lastGood?: boolean;

  @ApiPropertyOptional({
    type: [String],
    minItems: 1,
    maxItems: maxKeys,
    example: ['database.primary'],
    description: 'The keys to restore. Defaults to all configs that have changed since.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsArray()
  @ArrayNotEmpty({ message: 'must not be empty; omit it to restore all configs' })
  @ArrayMaxSize(maxKeys)
  @IsString({ each: true })
  @Matches(keyPattern, { each: true, message: 'must contain only valid config keys' })
  readonly keys?: readonly string[];

  @ApiPropertyOptional({
    example: 'database.primary',
    description:
      'Continues a result with `hasMore` without applying it first: send the key of its last item. Ignored with `keys`.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @Matches(keyPattern, { message: 'must be a valid config key' })
  readonly after?: string;

  @ApiPropertyOptional({
    default: false,
    description:
      'Leaves out the configs whose version at that time was pruned or erased, and lists them in `skippedKeys`. By ' +
      'default, such a config fails the request with `version-gone`.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly skipRemoved?: boolean;
}

const lastGoodValues = ['previous', 'older', 'not-kept'] as const;

export class ChangedSecretDto {
  @ApiProperty({ example: 'database-password' })
  readonly name: string;

  @ApiProperty({
    enum: lastGoodValues,
    example: 'previous',
    description:
      'With `previous`, an undo of the latest rotation restores the last good value. With `older`, the secret has ' +
      'changed more than once, so an undo would restore a value that is not known to work.',
  })
  readonly lastGoodValue: (typeof lastGoodValues)[number];
}

export class RestorationDto extends ProposedChangesDto {
  @ApiProperty({ type: Boolean, description: 'Always true. Submit it with the items, so that no risk refuses them.' })
  readonly isRollback: true;

  @ApiPropertyOptional({
    type: [String],
    example: ['web'],
    description:
      'With `lastGood`: the worse apps whose last good values are known, including those of consumers (as ' +
      '`PROJECT:APP`) after a change of a shared config. Untrusted text.',
  })
  readonly worseApps?: readonly string[];

  @ApiPropertyOptional({
    type: [String],
    example: ['database-password'],
    description:
      'The secrets that the configs referenced then, and whose value has changed since. The items do not ' +
      'restore the values of secrets. Absent if there are none.',
  })
  readonly changedSecrets?: readonly string[];

  @ApiPropertyOptional({ type: [ChangedSecretDto], description: 'With `lastGood`: one for each of `changedSecrets`.' })
  readonly secretDetails?: readonly ChangedSecretDto[];

  @ApiPropertyOptional({
    type: [String],
    example: ['database.primary'],
    description:
      'With `skipRemoved`: the configs that cannot be restored, including those beyond the last item if `hasMore` is ' +
      'true. Absent if there are none.',
  })
  readonly skippedKeys?: readonly string[];

  @LinkedConfigsProperty()
  readonly linkedConfigs?: readonly LinkedConfigDto[];
}
