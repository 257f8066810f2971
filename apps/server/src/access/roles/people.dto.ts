import { ApiProperty } from '@nestjs/swagger';
import { Matches } from 'class-validator';
import { ReadQuery } from '../../common/http/read-query';

const example = '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11';

export class PeopleQuery extends ReadQuery {
  @ApiProperty({ example, description: 'A comma-separated list of up to 100 user IDs.' })
  @Matches(/^[^,]{1,200}(,[^,]{1,200}){0,99}$/, { message: 'must be a comma-separated list of 1 to 100 IDs' })
  readonly ids: string;
}

export class PersonNameDto {
  @ApiProperty({ example })
  readonly id: string;

  @ApiProperty({ example: 'Ada Lovelace' })
  readonly name: string;
}

export class PeopleDto {
  @ApiProperty({
    type: [PersonNameDto],
    description:
      'The requested users who sign in with SSO and have a role in one of your projects, in no particular order.',
  })
  readonly items: readonly PersonNameDto[];
}
