import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  IsArray,
  isEmail,
  IsIn,
  IsOptional,
  IsString,
  Length,
  Matches,
  MaxLength,
  ValidateBy,
} from 'class-validator';
import { ChangesetItemRequestDto } from '../changesets/changesets.dto';
import { IsName, nameSchema } from '../common/http/is-name';
import { TakesNote } from '../common/http/note';
import { PageQuery } from '../common/http/page';
import type { ShownState } from './request.dto';
import { hash, moment, requestStates } from './request.dto';

const projectId = { example: '5a1e0a52-54b5-4f43-9d0b-1c8e8b1f7a90' };

export class RequestedPromotionDto {
  @ApiProperty({ ...projectId, description: 'The environment that gets the configs.' })
  readonly projectId: string;

  @ApiPropertyOptional({ example: 'staging', description: 'As in a promotion.' })
  readonly from?: string;

  @ApiPropertyOptional({ type: [String], description: 'As in a promotion.' })
  readonly keys?: readonly string[];
}

export class RequestTimesDto {
  @ApiPropertyOptional({ ...moment, nullable: true, description: 'When it is published, once it is approved.' })
  @IsOptional()
  @IsString()
  @MaxLength(64)
  readonly publishAt?: string | null;

  @ApiPropertyOptional({ ...moment, nullable: true, description: 'When what it changed is taken back.' })
  @IsOptional()
  @IsString()
  @MaxLength(64)
  readonly until?: string | null;

  @ApiPropertyOptional({
    type: String,
    nullable: true,
    example: 'Europe/Berlin',
    description: 'In which people meant the times. Shown beside them.',
  })
  @IsOptional()
  @IsString()
  @MaxLength(64)
  readonly timeZone?: string | null;
}

const maxAuthors = 100;

/** Skips a list that is too long, which `ArrayMaxSize` rejects: checking 100,000 addresses would block for seconds. */
const AreEmails = () =>
  ValidateBy(
    {
      name: 'isEmail',
      validator: {
        validate: (list: unknown) =>
          !Array.isArray(list) || list.length > maxAuthors || list.every((one) => isEmail(one)),
      },
    },
    { message: 'must be e-mail addresses' },
  );

export class CreateRequestDto extends RequestTimesDto {
  @ApiProperty({ ...nameSchema, example: 'Raise the limit' })
  @IsName()
  readonly title: string;

  @TakesNote()
  readonly note?: string | null;

  @ApiPropertyOptional({
    type: [ChangesetItemRequestDto],
    minItems: 1,
    maxItems: 200,
    description: 'What it changes, as in a changeset. Either this or `promotion`.',
  })
  @IsOptional()
  @IsArray()
  readonly items?: readonly unknown[];

  @ApiPropertyOptional({ type: RequestedPromotionDto, description: 'What a promotion would change now.' })
  @IsOptional()
  readonly promotion?: object;

  @ApiPropertyOptional({
    type: [String],
    example: ['ada@example.com'],
    description:
      'E-mail addresses of people whose work this brings, such as the authors of commits. Like you, they cannot approve it.',
  })
  @IsOptional()
  @IsArray()
  @ArrayMaxSize(maxAuthors)
  @AreEmails()
  readonly authors?: readonly string[];

  @ApiPropertyOptional({
    maxLength: 200,
    example: 'git main',
    description:
      'What it comes from. Your open request from the same source is withdrawn, because this one replaces it.',
  })
  @IsOptional()
  @IsString()
  @Length(1, 200)
  readonly source?: string;
}

export class EditRequestDto extends CreateRequestDto {}

const IsHash = () =>
  applyDecorators(
    IsString(),
    Matches(/^[0-9a-f]{64}$/, { message: 'must be the "hash" of the request that you have read' }),
  );

export class DecideRequestDto {
  @ApiProperty({ ...hash, example: 'e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855' })
  @IsHash()
  readonly hash: string;

  @TakesNote()
  readonly note?: string | null;
}

export class ConfirmRequestDto {
  @TakesNote()
  readonly note?: string | null;
}

export class WithdrawRequestDto extends ConfirmRequestDto {
  @ApiPropertyOptional({ ...hash, description: 'Refused if the request was edited since you have read this.' })
  @IsOptional()
  @IsHash()
  readonly hash?: string;
}

export class ListRequestsQuery extends PageQuery {
  @ApiPropertyOptional({ description: 'Only those that change a config of this project.' })
  @IsOptional()
  @IsString()
  @MaxLength(200)
  readonly projectId?: string;

  @ApiPropertyOptional({ enum: requestStates, description: 'Only those in this state.' })
  @IsOptional()
  @IsIn(requestStates)
  readonly state?: ShownState;

  @ApiPropertyOptional({
    enum: ['me'],
    description:
      'Only those that you can approve or confirm, and your own that were rejected, could not be published, or can be.',
  })
  @IsOptional()
  @IsIn(['me'])
  readonly waitingFor?: 'me';
}
