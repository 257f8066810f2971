import { ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsString, Matches, MaxLength } from 'class-validator';
import { NoteProperty } from '../../common/http/note';

/** The fields that every request body accepts if it writes configs. */
export class ChangeIntentDto {
  @NoteProperty()
  readonly note?: string | null;

  @ApiPropertyOptional({
    maxLength: 500,
    example: 'Checkout is down.',
    description:
      'The reason for bypassing approval in a protected project. The change stays flagged for all project ' +
      'members until another user acknowledges it.',
  })
  @IsOptional()
  @IsString()
  @Matches(/\S/, { message: 'must not be blank' })
  @MaxLength(500)
  readonly emergency?: string;
}

/** The same fields as query parameters. */
export class ChangeIntentQuery extends ChangeIntentDto {}
