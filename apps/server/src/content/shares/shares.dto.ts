import { ApiProperty, ApiPropertyOptional, IntersectionType, PickType } from '@nestjs/swagger';
import { IsOptional } from 'class-validator';
import { DryRunQuery } from '../../common/http/deletion-preview';
import { PageQuery } from '../../common/http/pagination/page';
import { nameProperty } from '../../common/http/stamped.dto';
import { IsNonEmptyStringUpTo } from '../../common/http/validation/bounds';
import { IsFlag } from '../../common/http/validation/is-flag';
import { WarningsQuery } from '../../common/http/warnings.dto';
import { keyProperty } from '../configs/configs.dto';
import { ConfigSourceDto, ProjectLabelDto } from '../configs/copies/config-source.dto';
import { ChangeIntentDto } from '../write-gate/change-intent.dto';

export class SharesQuery extends PageQuery {
  @ApiPropertyOptional({ ...keyProperty, description: 'Only return the shares of the config with this key.' })
  @IsOptional()
  @IsNonEmptyStringUpTo(255)
  readonly key?: string;
}

export class LinkConfigDto {
  @ApiProperty({
    example: '9b2f6c1d-3e4a-4b7c-8d5e-2f1a0c9e7b64',
    description: 'The ID of the project or environment that has shared the config.',
  })
  @IsNonEmptyStringUpTo(200)
  readonly sourceProjectId: string;
}

export class UnshareQuery extends IntersectionType(DryRunQuery, PickType(WarningsQuery, ['accept'])) {
  @ApiPropertyOptional({ type: Boolean, description: 'If true, accepts the risk `deletes-followed-config`.' })
  @IsFlag()
  readonly confirm?: boolean;
}

export class UnlinkQuery extends IntersectionType(UnshareQuery, PickType(ChangeIntentDto, ['emergency'])) {
  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: "If true, the copy becomes the project's own config, with its secrets. Services get the same bytes.",
  })
  @IsFlag()
  readonly keep?: boolean;
}

export class ShareMetadataDto {
  @ApiProperty(keyProperty)
  readonly key: string;

  @ApiProperty({ example: true, description: 'Whether the consumer has linked the config, and so holds a copy.' })
  readonly isLinked: boolean;

  @ApiPropertyOptional({
    description:
      "True if the consumer can link the config only after it is shared again, because the owner's protection has changed.",
  })
  readonly needsRenewal?: boolean;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z', description: 'When it was last shared.' })
  readonly createdAt: string;

  @ApiProperty({
    type: String,
    nullable: true,
    example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11',
    description: 'The ID of the user who shared it.',
  })
  readonly createdBy: string | null;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;
}

/** A share as its owner sees it. */
export class ShareDto extends ShareMetadataDto {
  @ApiProperty({ type: ProjectLabelDto, description: 'The project or environment that may link the config.' })
  readonly consumer: ProjectLabelDto;

  @ApiProperty({
    example: false,
    description: 'Whether the consumer is deleted. Its copy stays current for as long as it can be restored.',
  })
  readonly isConsumerDeleted: boolean;

  @ApiPropertyOptional({ type: ProjectLabelDto, description: 'A deleted consumer, with the names that it had.' })
  readonly deletedConsumer?: ProjectLabelDto;
}

/** A share as its consumer sees it. */
export class LinkDto extends ShareMetadataDto {
  @ApiProperty({ type: ConfigSourceDto, description: 'The project or environment that owns the config.' })
  readonly source: ConfigSourceDto;

  @ApiPropertyOptional({
    type: [String],
    example: ['platform'],
    description: 'The names of the teams that can change the config in its own project. Absent if there are none.',
  })
  readonly ownerTeams?: readonly string[];

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T14:00:00.000Z',
    description: 'When the next temporary value of a linked config expires. Unlinking with `keep` makes it permanent.',
  })
  readonly until?: string;
}
