import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, Matches } from 'class-validator';
import { indexPattern, ReadQuery } from '../common/http/read-query';
import { keyPattern } from '../configs/config.rules';
import type { TrueOrFalse } from '../common/http/true-or-false';
import { TakesTrueOrFalse } from '../common/http/true-or-false';
import { AnyJson } from '../schemas/any-json';

const key = keyPattern.source.slice(1, -1);
/** Config keys, separated by commas. */
export const keyList = new RegExp(`^${key}(,${key}){0,199}$`);

export class ReadProjectQuery extends ReadQuery {
  @ApiPropertyOptional({
    type: String,
    description:
      'Only these configs, such as app.settings,database, at most 200 keys. Those that do not exist are left out. By default: all.',
  })
  @IsOptional()
  @Matches(keyList, { message: 'keys must be config keys, separated by commas, at most 200' })
  readonly keys?: string;
}

export class ReadConfigQuery extends ReadProjectQuery {
  @TakesTrueOrFalse('false', 'true: the bare content of one config, without the members around it.')
  readonly raw?: TrueOrFalse;

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    description:
      'Wait until the config changes after this log index (X-Config-Index of an earlier answer). When `wait` is over: 304, or 404 for a config that is not there.',
  })
  @IsOptional()
  @Matches(indexPattern, { message: 'waitIndex must be a whole number' })
  readonly waitIndex?: string;

  @ApiPropertyOptional({
    type: String,
    // No example and no default: the page at /docs would send them even without waitIndex.
    description: 'With waitIndex: how long to wait, such as 10s; at most 5m, and 30s when it is not said.',
  })
  @IsOptional()
  @Matches(/^\d{1,12}(ms|s|m|h|d)$/, { message: 'wait must be a duration such as 30s' })
  readonly wait?: string;
}

export class ReadConfigDto {
  @ApiProperty({ example: 'app.settings' })
  readonly key: string;

  @ApiProperty({ type: 'integer', example: 3 })
  readonly version: number;

  @AnyJson({ description: 'Any JSON value, exactly as it was accepted.', example: { port: 8080 } })
  readonly content: unknown;
}

export class ReadSnapshotDto {
  @ApiProperty({
    type: 'integer',
    example: 42,
    description: 'Log index of the newest change in the project: the items are what the log made of it up to here.',
  })
  readonly index: number;

  @ApiPropertyOptional({
    type: [String],
    description:
      'Only with `X-Config-Partial: true`: the keys of configs that exist but are not in `items`, because the node cannot decrypt their secrets.',
  })
  readonly unavailable?: readonly string[];

  @ApiProperty({ type: [ReadConfigDto], description: 'Every config of the project, by key.' })
  readonly items: ReadConfigDto[];
}
