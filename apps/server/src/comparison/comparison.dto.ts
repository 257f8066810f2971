import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsString, Length } from 'class-validator';
import { IsFlag } from '../common/http/is-flag';
import { PageQuery } from '../common/http/page';
import { nameProperty } from '../common/http/stamped.dto';
import { ChangeDto } from '../configs/config-revisions.dto';
import { baseVersion, key, version } from '../configs/configs.dto';
import { NamedSchemaDto } from '../schemas/named-schema';

const example = '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90';
const place = 'the id of a project or environment; with `@` and a time (RFC 3339) behind it, as it was then';

export class CompareQuery extends PageQuery {
  @ApiProperty({ example: `${example}@2026-01-31T12:00:00Z`, description: `What to compare: ${place}.` })
  @IsString()
  @Length(1, 300)
  readonly left: string;

  @ApiProperty({ example, description: `What to compare it with: ${place}.` })
  @IsString()
  @Length(1, 300)
  readonly right: string;

  @ApiPropertyOptional({ type: Boolean, default: false, description: 'Only configs that differ.' })
  @IsFlag()
  readonly differing?: boolean;
}

export class ComparedSideDto {
  @ApiProperty(version)
  readonly version: number;

  @ApiProperty({ type: NamedSchemaDto, description: 'What the content was checked against.' })
  readonly schema: NamedSchemaDto;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly updatedAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly updatedBy: string | null;

  @ApiProperty(nameProperty)
  readonly updatedByName: string | null;

  @ApiPropertyOptional({ ...version, description: baseVersion })
  readonly baseVersion?: number;

  @ApiPropertyOptional({
    type: Boolean,
    example: true,
    description:
      'Only in an environment of a project in which you have a role, and without a time: whether the project has a newer version than the one that this came from.',
  })
  readonly isOlder?: boolean;

  @ApiPropertyOptional({
    type: [String],
    example: ['/database/host'],
    description:
      'JSON pointers of the values that an environment has of its own, where `changes` are shown. A promotion from here leaves them here. Only if you have a role in its project.',
  })
  readonly ownValues?: readonly string[];

  @ApiPropertyOptional({
    type: 'integer',
    example: 12_000,
    description:
      'Set if there are too many overrides to list (more than fit into MAX_RESPONSE_BYTES): their number. `ownValues` is then `[""]`, the whole content.',
  })
  readonly ownValuesCombined?: number;
}

const side = { type: ComparedSideDto, nullable: true };

export class ComparedConfigDto {
  @ApiProperty(key)
  readonly key: string;

  @ApiProperty({ example: true, description: 'By the value, or by the schema. Versions may differ all the same.' })
  readonly differs: boolean;

  @ApiProperty({ ...side, description: 'Null where there is no such config.' })
  readonly left: ComparedSideDto | null;

  @ApiProperty({ ...side, description: 'Null where there is no such config.' })
  readonly right: ComparedSideDto | null;

  @ApiProperty({
    type: [ChangeDto],
    description:
      'The values side by side: `before` is on the left, `after` on the right. What is on one side alone is added or removed.',
  })
  readonly changes: readonly ChangeDto[];
}
