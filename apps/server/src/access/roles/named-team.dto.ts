import { ApiProperty } from '@nestjs/swagger';

export const exampleTeamId = '3b9d6c1a-2e4f-4a7b-8c5d-6e1f0a9b7c33';

export class NamedTeamDto {
  @ApiProperty({ example: exampleTeamId })
  readonly id: string;

  @ApiProperty({ example: 'payments' })
  readonly name: string;
}
