import { ApiProperty } from '@nestjs/swagger';
import { Matches } from 'class-validator';
import { type BooleanString, BooleanStringProperty } from '../../../common/http/validation/boolean-string';
import { nameProperty } from '../../../common/http/stamped.dto';
import { IsStringUpTo } from '../../../common/http/validation/bounds';

const maxCommentLength = 2_000;
const example = 'Has the payment team agreed to this limit?';

export class AddCommentDto {
  @ApiProperty({ minLength: 1, maxLength: maxCommentLength, example, description: 'Plain text.' })
  @IsStringUpTo(maxCommentLength)
  @Matches(/\S/, { message: 'must not be blank' })
  readonly text: string;
}

export class DeleteCommentQuery {
  @BooleanStringProperty(
    'false',
    'If true, also purges the text from the Raft log, even if the comment is already deleted. Requires a system administrator.',
  )
  readonly erase?: BooleanString;
}

export class CommentDto {
  @ApiProperty({
    type: 'integer',
    example: 43,
    description: 'Its log index, which also orders it among the `events` of the change request.',
  })
  readonly id: number;

  @ApiProperty({ type: String, nullable: true, example, description: 'Null if the comment was deleted.' })
  readonly text: string | null;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;

  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly createdBy: string;

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty({ example: true, description: 'Whether you can delete it.' })
  readonly canDelete: boolean;
}
