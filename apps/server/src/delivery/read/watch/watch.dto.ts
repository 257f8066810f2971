import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, Matches } from 'class-validator';
import { ReadQuery } from '../../../common/http/read-query';
import { keyListPattern } from '../read.dto';

export class WatchQuery extends ReadQuery {
  @ApiPropertyOptional({
    type: String,
    description:
      'A comma-separated list of up to 200 config keys, such as `app.settings,database`. A key can be watched ' +
      'before its config exists. Defaults to all configs.',
  })
  @IsOptional()
  @Matches(keyListPattern, { message: 'keys must be a comma-separated list of at most 200 config keys' })
  readonly keys?: string;
}
