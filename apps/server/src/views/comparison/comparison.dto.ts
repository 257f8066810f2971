import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsOptional } from 'class-validator';
import { fieldObstacles, fieldRisks } from '@config-guardian/values';
import { IsFlag } from '../../common/http/validation/is-flag';
import { PageQuery } from '../../common/http/pagination/page';
import { nameProperty } from '../../common/http/stamped.dto';
import {
  ChangeDto,
  ContentRemovedProperty,
  PlainDataProperty,
} from '../../content/configs/history/config-revisions.dto';
import { baseVersionDescription, keyProperty, versionProperty } from '../../content/configs/configs.dto';
import { type ConfigSourceDto, SourceProperty } from '../../content/configs/copies/config-source.dto';
import type { RemovalReason } from '../../storage/database/columns';
import { NamedSchemaDto } from '../../content/schemas/named-schema';
import { IsNonEmptyStringUpTo } from '../../common/http/validation/bounds';

const exampleProjectId = '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90';
const sideFormat = 'a project or environment ID, optionally followed by `@` and a point in time (RFC 3339)';

export class CompareQuery extends PageQuery {
  @ApiProperty({
    example: `${exampleProjectId}@2026-01-31T12:00:00Z`,
    description: `The left side of the comparison: ${sideFormat}.`,
  })
  @IsNonEmptyStringUpTo(300)
  readonly left: string;

  @ApiProperty({ example: exampleProjectId, description: `The right side of the comparison: ${sideFormat}.` })
  @IsNonEmptyStringUpTo(300)
  readonly right: string;

  @ApiPropertyOptional({ type: Boolean, default: false, description: 'Only return configs that differ.' })
  @IsFlag()
  readonly differing?: boolean;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      'Returns a config whose version was pruned or erased with `contentRemoved`. By default, such a config fails ' +
      'the request with `version-gone`.',
  })
  @IsFlag()
  readonly markRemoved?: boolean;

  @ApiPropertyOptional({ example: 'flags', description: 'Only return the config with this key.' })
  @IsOptional()
  @IsNonEmptyStringUpTo(255)
  readonly key?: string;

  @ApiPropertyOptional({ type: Boolean, description: 'Returns `fields` instead of `changes`. Not for points in time.' })
  @IsFlag()
  readonly fields?: boolean;
}

export class ComparedFieldDto extends PickType(ChangeDto, ['pointer', 'kind', 'before', 'after']) {
  @ApiProperty({ example: false, description: 'The right side has a lower base version, and no override here.' })
  readonly isOlder: boolean;

  @ApiProperty({ example: false, description: 'Always false if you have no role in the base project.' })
  readonly isLeftOverride: boolean;

  @ApiProperty({ example: true, description: 'Always false if you have no role in the base project.' })
  readonly isRightOverride: boolean;

  @ApiPropertyOptional({ type: String, enum: Object.keys(fieldObstacles), description: 'Why it must not be copied.' })
  readonly obstacle?: keyof typeof fieldObstacles;

  @ApiPropertyOptional({
    type: String,
    enum: Object.keys(fieldRisks),
    description:
      'Why copying it to the left side is probably a mistake: it would stop following the base project, it would ' +
      'replace an overridden list or text, or you need a role in the base project to rule that out.',
  })
  readonly risk?: keyof typeof fieldRisks;
}

export class ComparedSideDto {
  @ApiProperty(versionProperty)
  readonly version: number;

  @ApiProperty({ type: NamedSchemaDto, description: 'The schema that the content was validated against.' })
  readonly schema: NamedSchemaDto;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly updatedAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly updatedBy: string | null;

  @ApiProperty(nameProperty)
  readonly updatedByName: string | null;

  @ApiPropertyOptional({ ...versionProperty, description: baseVersionDescription })
  readonly baseVersion?: number;

  @ApiPropertyOptional({
    type: Boolean,
    example: true,
    description:
      'Whether the config is behind base, meaning that the base project has a newer version. Present only for ' +
      'the current state of an environment, and only if you have a role in its base project.',
  })
  readonly isOlder?: boolean;

  @ApiPropertyOptional({
    type: [String],
    example: ['/database/host'],
    description:
      "JSON Pointers of the environment's overrides, which are not promoted. Present only when `changes` are " +
      'returned, you have a role in the base project, and the base version was not pruned or erased.',
  })
  readonly ownValues?: readonly string[];

  @ApiPropertyOptional({
    type: 'integer',
    example: 12_000,
    description:
      'The number of overrides, if the list would exceed MAX_RESPONSE_BYTES. In that case `ownValues` is `[""]`, ' +
      'the whole content.',
  })
  readonly ownValuesCombined?: number;

  @SourceProperty()
  readonly source?: ConfigSourceDto;
}

const sideProperty = { type: ComparedSideDto, nullable: true };

export class ComparedConfigDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({
    example: true,
    description: 'Whether the content, the schema or the value of a secret differs. Version numbers are not compared.',
  })
  readonly differs: boolean;

  @ContentRemovedProperty('`changes` is then empty, and `differs` is true unless both sides are the same version.')
  readonly contentRemoved?: RemovalReason;

  @ApiProperty({ ...sideProperty, description: 'Null if the config does not exist on this side.' })
  readonly left: ComparedSideDto | null;

  @ApiProperty({ ...sideProperty, description: 'Null if the config does not exist on this side.' })
  readonly right: ComparedSideDto | null;

  @ApiProperty({
    type: [ChangeDto],
    description:
      'The differences. `before` is the left value and `after` is the right value. A value that exists on only ' +
      'one side is reported as added or removed.',
  })
  readonly changes: readonly ChangeDto[];

  @ApiPropertyOptional({
    type: [ComparedFieldDto],
    description: 'With `fields`, if both sides exist: the values that a patch could copy from right to left.',
  })
  readonly fields?: readonly ComparedFieldDto[];

  @ApiPropertyOptional({ type: 'integer', description: 'The number of `fields` that exceed MAX_RESPONSE_BYTES.' })
  readonly omittedFields?: number;

  @PlainDataProperty()
  readonly isPlainData?: true;

  @ApiPropertyOptional({
    type: [String],
    example: ['database-password'],
    description:
      'If the sides are two points in time of one project: the secrets that both reference, and whose value ' +
      'changed in between. Absent if there are none.',
  })
  readonly changedSecrets?: readonly string[];
}
