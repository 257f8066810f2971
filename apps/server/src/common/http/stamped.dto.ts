import { ApiProperty } from '@nestjs/swagger';

/** Documents the display name that accompanies a user ID. */
export const nameProperty = {
  type: String,
  nullable: true,
  example: 'ada@example.com',
  description:
    "The user's current email address if you are allowed to see it, otherwise the part before the @. Null for " +
    'the system and for deleted users.',
};

/** The fields that record when and by whom a resource was created and last updated. */
export abstract class StampedDto {
  @ApiProperty({
    type: 'integer',
    example: 42,
    description: 'The log index of the last change. The ETag is derived from it.',
  })
  readonly modIndex: number;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({
    type: String,
    nullable: true,
    description: 'A user ID, or null for the system.',
    example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11',
  })
  readonly createdBy: string | null;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly updatedAt: string;

  @ApiProperty({ type: String, nullable: true, example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly updatedBy: string | null;
}
