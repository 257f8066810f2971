import { ApiProperty } from '@nestjs/swagger';

export class DeletedProjectDto {
  @ApiProperty({ example: 'a63db2fc-a0cd-45d7-83c0-4a13991cab88' })
  readonly id: string;

  @ApiProperty({
    example: 'remove deleted environment staging for good',
    description: 'The summary of the audit record of its removal, which is the only place that keeps its name.',
  })
  readonly summary: string;

  @ApiProperty({ type: String, nullable: true, example: 'shop', description: 'The base project of an environment.' })
  readonly parentName: string | null;

  @ApiProperty({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description: 'When it was removed permanently, usually a day after its deletion.',
  })
  readonly removedAt: string;
}

export class ProjectErasureDto {
  @ApiProperty({
    description: 'False if the history is too long for one request. Repeat the request until this is true.',
  })
  readonly isComplete: boolean;
}
