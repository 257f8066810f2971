import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';

export class ExpiryWarningDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2', description: 'The temporary change.' })
  readonly requestId: string;

  @ApiProperty({
    enum: ['takes-over', 'brings-back'],
    example: 'takes-over',
    description: 'Whether the item ends the expiry of a value, or brings back a value that was temporary.',
  })
  readonly kind: 'takes-over' | 'brings-back';

  @ApiProperty({
    example: 'This ends the expiry of menu#/discount: the temporary change 3f0b3c0e (Sale) will not restore it.',
    description: 'The warning to show.',
  })
  readonly message: string;

  @ApiPropertyOptional({
    example: '/limits/acme',
    description: 'The first value that loses its expiry although the item does not set it. Empty for lines of a text.',
  })
  readonly unsetPath?: string;

  @ApiPropertyOptional({
    type: 'integer',
    example: 42,
    description: 'The log index of the change whose undo brings the value back together with its expiry.',
  })
  readonly undoIndex?: number;
}
