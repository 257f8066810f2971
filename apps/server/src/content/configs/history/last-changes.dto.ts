import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { Matches } from 'class-validator';
import { ReadQuery } from '../../../common/http/read-query';
import { type BooleanString, BooleanStringProperty } from '../../../common/http/validation/boolean-string';
import { RevisionDto } from './config-revisions.dto';

const exampleId = '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90';

export class LastChangesQuery extends ReadQuery {
  @ApiProperty({ example: exampleId, description: 'A comma-separated list of up to 200 project and environment IDs.' })
  @Matches(/^[^,]{1,200}(,[^,]{1,200}){0,199}$/, { message: 'must be a comma-separated list of 1 to 200 IDs' })
  readonly projectIds: string;

  @BooleanStringProperty('false', "If true, changes in a project's environments count as changes in that project.")
  readonly environments?: BooleanString;
}

export class LastChangeDto extends PickType(RevisionDto, [
  'projectId',
  'key',
  'version',
  'operation',
  'createdAt',
  'createdBy',
  'createdByName',
]) {
  @ApiPropertyOptional({
    type: String,
    example: 'production',
    description:
      'The environment where the change was made, if `environments` is true. `projectId` is then the ID of its base project.',
  })
  readonly environment?: string;
}

export class LastChangesDto {
  @ApiProperty({
    type: [LastChangeDto],
    description:
      'In no particular order. Omits projects that have never had a config, and those where you have no role.',
  })
  readonly items: readonly LastChangeDto[];
}
