import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { ValidateIf } from 'class-validator';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { ProposedChangesDto } from './proposed-changes.dto';

export class UndoDto {
  @ApiProperty({
    example: true,
    description:
      'True if none of the configs was modified later, so the undo restores them exactly. Otherwise, values that ' +
      'were modified later are left unchanged.',
  })
  readonly isExact: boolean;

  @ApiProperty({ example: false, description: 'Whether the undo needs approval. If so, open a change request.' })
  readonly needsApproval: boolean;
}

export class ProposeUndoDto {
  @ApiPropertyOptional({
    maxLength: 500,
    example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90/menu',
    description: 'Continues a result with `hasMore` without applying it first: send `PROJECT_ID/KEY` of its last item.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(500)
  readonly after?: string;
}

export class LeftAloneDto {
  @ApiProperty({ example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' })
  readonly projectId: string;

  @ApiProperty({ example: 'menu' })
  readonly key: string;

  @ApiProperty({ example: '/discount', description: 'A JSON Pointer. Empty for the whole config, and for its schema.' })
  readonly pointer: string;

  @ApiProperty({
    enum: ['changed', 'deleted', 'schema-changed'],
    example: 'changed',
    description: 'Whether a later write changed the value, deleted the config, or switched it to another schema.',
  })
  readonly reason: 'changed' | 'deleted' | 'schema-changed';

  @ApiPropertyOptional({
    type: 'integer',
    isArray: true,
    example: [12],
    description:
      'For a text config: the one-based numbers, in its current text, of up to 20 lines that are left alone. Its ' +
      'other lines are undone.',
  })
  readonly lines?: readonly number[];
}

export class NewOverrideDto extends PickType(LeftAloneDto, ['projectId', 'key']) {}

export class ProposedUndoDto extends ProposedChangesDto {
  @ApiProperty({
    type: 'integer',
    example: 42,
    description: 'Send this as `reverts` with the items.',
  })
  readonly reverts: number;

  @ApiProperty({ type: [LeftAloneDto], description: 'The parts of the change that stay. At most 20 per config.' })
  readonly leftAlone: readonly LeftAloneDto[];

  @ApiPropertyOptional({
    type: [NewOverrideDto],
    description:
      'Present if the change is a promotion, and these configs have been promoted again since. The values that the ' +
      'undo restores in them become overrides, which later promotions keep.',
  })
  readonly newOverrides?: readonly NewOverrideDto[];

  @ApiPropertyOptional({
    example: true,
    description:
      'Present if the change also affects a deleted project. It is still in effect there if the project is restored.',
  })
  readonly hasDeletedProject?: boolean;
}
