import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsFlag } from './validation/is-flag';
import { nameProperty, StampedDto } from './stamped.dto';

/** A list query flag that selects deleted items instead of live ones. */
export const DeletedFlag = (description: string) =>
  applyDecorators(ApiPropertyOptional({ type: Boolean, default: false, description }), IsFlag());

/** A resource that can be restored after deletion. */
export abstract class RestorableDto extends StampedDto {
  @ApiPropertyOptional({ format: 'date-time', description: 'When it was deleted. Only with `deleted=true`.' })
  readonly deletedAt?: string;

  @ApiPropertyOptional({
    type: String,
    nullable: true,
    description: 'The ID of the user who deleted it. Only with `deleted=true`.',
  })
  readonly deletedBy?: string | null;

  @ApiPropertyOptional({
    ...nameProperty,
    description: 'The name of the user who deleted it. Only with `deleted=true`.',
  })
  readonly deletedByName?: string | null;

  @ApiPropertyOptional({ format: 'date-time', description: 'The deadline for restoring it. Only with `deleted=true`.' })
  readonly restorableUntil?: string;
}
