import { applyDecorators } from '@nestjs/common';
import { ApiPropertyOptional, OmitType } from '@nestjs/swagger';
import { IsBoolean, IsOptional, IsString, Matches, MaxLength } from 'class-validator';
import { IsFlag } from '../../common/http/validation/is-flag';
import { NoteProperty } from '../../common/http/note';

const confirmProperty = {
  type: Boolean,
  description: 'If true, confirms a change that the size guard would otherwise reject as suspicious.',
};

export const ConfirmProperty = () => applyDecorators(ApiPropertyOptional(confirmProperty), IsOptional(), IsBoolean());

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

  @ConfirmProperty()
  readonly confirm?: boolean;
}

/** The same fields as query parameters. */
export class ChangeIntentQuery extends OmitType(ChangeIntentDto, ['confirm']) {
  @ApiPropertyOptional(confirmProperty)
  @IsFlag()
  readonly confirm?: boolean;
}
