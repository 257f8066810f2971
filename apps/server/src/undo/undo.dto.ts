import { ApiProperty } from '@nestjs/swagger';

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
