import { durationPattern } from '@config-guardian/values';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsOptional, Matches } from 'class-validator';
import { indexPattern, ReadQuery } from '../../common/http/read-query';
import { keyPattern } from '../../content/configs/config.rules';
import { type BooleanString, BooleanStringProperty } from '../../common/http/validation/boolean-string';
import { AnyJson } from '../../content/schemas/any-json';

const keySource = keyPattern.source.slice(1, -1);
/** Matches a comma-separated list of config keys. */
export const keyListPattern = new RegExp(`^${keySource}(,${keySource}){0,199}$`);

export class ReadProjectQuery extends ReadQuery {
  @ApiPropertyOptional({
    type: String,
    description:
      'A comma-separated list of up to 200 config keys, such as `app.settings,database`. Configs that do not ' +
      'exist are omitted. Defaults to all configs.',
  })
  @IsOptional()
  @Matches(keyListPattern, { message: 'keys must be a comma-separated list of at most 200 config keys' })
  readonly keys?: string;
}

export class ReadConfigQuery extends ReadProjectQuery {
  @BooleanStringProperty(
    'false',
    'If true, returns only the content of a single config, without its key and version. Generated clients cannot parse that response.',
  )
  readonly raw?: BooleanString;

  @ApiPropertyOptional({
    enum: ['text'],
    description:
      'With `text`, returns the exact bytes of a config whose content is a string, as `text/plain` in UTF-8. Any ' +
      'other content is rejected with `config-not-text`. Takes precedence over `raw`.',
  })
  @IsOptional()
  @IsIn(['text'], { message: 'format must be text' })
  readonly format?: 'text';

  @ApiPropertyOptional({
    type: 'integer',
    minimum: 0,
    description:
      'Long polling: wait until the config changes after this log index (the X-Config-Index of an earlier ' +
      'response). If `wait` elapses first, returns 304, or 404 if the config does not exist.',
  })
  @IsOptional()
  @Matches(indexPattern, { message: 'waitIndex must be an integer' })
  readonly waitIndex?: string;

  @ApiPropertyOptional({
    type: String,
    // No example or default, because the /docs page would send them even without waitIndex.
    description:
      'How long to wait for a change, such as `10s`. Requires `waitIndex`. Defaults to 30s, with a maximum of 5m.',
  })
  @IsOptional()
  @Matches(durationPattern, { message: 'wait must be a duration such as 30s' })
  readonly wait?: string;
}

export class ReadConfigDto {
  @ApiProperty({ example: 'app.settings' })
  readonly key: string;

  @ApiProperty({ type: 'integer', example: 3 })
  readonly version: number;

  @ApiPropertyOptional({
    type: Boolean,
    description: 'True if the content includes secrets. Returned only in `items` and in the events of a watch.',
  })
  readonly hasSecrets?: boolean;

  @AnyJson({ description: 'Any JSON value, exactly as it was accepted.', example: { port: 8080 } })
  readonly content: unknown;
}

export class ReadSnapshotDto {
  @ApiProperty({
    type: 'integer',
    example: 42,
    description: 'The log index of the latest change in the project. The items reflect all changes up to this index.',
  })
  readonly index: number;

  @ApiPropertyOptional({
    type: [String],
    description:
      'The keys of configs that exist but are missing from `items`, because the node cannot decrypt their ' +
      'secrets. Returned only with `X-Config-Partial: true`.',
  })
  readonly unavailable?: readonly string[];

  @ApiProperty({ type: [ReadConfigDto], description: 'The configs of the project, sorted by key.' })
  readonly items: ReadConfigDto[];
}
