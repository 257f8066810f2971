import { ApiExtraModels, ApiProperty, ApiPropertyOptional, getSchemaPath, IntersectionType } from '@nestjs/swagger';
import { IsIn, IsOptional } from 'class-validator';
import type { Warning } from '@config-guardian/values';
import { ChangeIntentQuery } from '../../content/write-gate/change-intent.dto';
import { ChangesetDryRunDto, ChangesetDto } from '../changesets/changesets.dto';
import { type LinkedConfigDto, LinkedConfigsProperty } from '../changesets/linked-configs.dto';
import { IsFlag } from '../../common/http/validation/is-flag';
import { ReadQuery } from '../../common/http/read-query';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { type ConflictRule, conflictRules } from './import-plan';
import { type FileFormat, fileFormats } from './project-file';
import { WarningsProperty, WarningsQuery } from '../../common/http/warnings.dto';

export class ExportQuery extends ReadQuery {
  @ApiPropertyOptional({
    maxLength: 255,
    example: 'database.',
    description: 'Only export keys that start with this prefix.',
  })
  @IsOptional()
  @IsStringUpTo(255)
  readonly prefix?: string;

  @ApiPropertyOptional({ enum: fileFormats, default: 'json', description: 'The file format.' })
  @IsOptional()
  @IsIn(fileFormats)
  readonly format?: FileFormat;
}

export class ImportQuery extends IntersectionType(ChangeIntentQuery, WarningsQuery) {
  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'If true, returns the diff and any errors without applying the changes.',
  })
  @IsFlag()
  readonly dryRun?: boolean;

  @ApiPropertyOptional({
    enum: conflictRules,
    default: 'fail',
    description:
      'How to handle a config that already exists with different content or a different schema. `fail` imports ' +
      'nothing and lists the conflicts. `skip` keeps the existing config. `replace` overwrites it.',
  })
  @IsOptional()
  @IsIn(conflictRules)
  readonly onConflict?: ConflictRule;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      'If true, opens change requests instead of applying the changes. All schemas must already exist, because a ' +
      'change request cannot create them.',
  })
  @IsFlag()
  readonly request?: boolean;
}

@ApiExtraModels(ChangesetDto, ChangesetDryRunDto)
export class ImportDto {
  @ApiPropertyOptional({
    example: true,
    description: 'Present with `dryRun`. Whether the import would currently succeed.',
  })
  readonly valid?: boolean;

  @ApiProperty({
    type: [String],
    example: ['web service'],
    description: 'The names of the schemas that the import created.',
  })
  readonly schemas: readonly string[];

  @ApiProperty({
    type: 'array',
    items: { anyOf: [{ $ref: getSchemaPath(ChangesetDto) }, { $ref: getSchemaPath(ChangesetDryRunDto) }] },
    description:
      'The changesets that were applied, in order, or with `dryRun` would be applied. Each one is atomic. Empty ' +
      'if nothing differs.',
  })
  readonly changesets: readonly (ChangesetDto | ChangesetDryRunDto)[];

  @ApiPropertyOptional({
    type: [String],
    description:
      'Present with `request`. The IDs of the change requests that were opened. Each one is published atomically.',
  })
  readonly requests?: readonly string[];

  @LinkedConfigsProperty()
  readonly linkedConfigs?: readonly LinkedConfigDto[];

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}
