import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsBoolean, IsEmail, IsOptional, IsString, Length, MaxLength, ValidateIf } from 'class-validator';
import { RestorableDto, DeletedFlag } from '../../common/http/deleted-items';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import { SearchQuery } from '../../common/http/pagination/page';
import { IsStringUpTo } from '../../common/http/validation/bounds';

const password = { minLength: 8, maxLength: 128, format: 'password', example: 'correct horse battery staple' };

export class CreateUserDto {
  @ApiProperty({ format: 'email', maxLength: 254, example: 'ada@example.com', description: 'Stored in lowercase.' })
  @IsString()
  @IsEmail({}, { message: 'email must be a valid email address' })
  @MaxLength(254)
  readonly email: string;

  @ApiProperty({ ...password, description: 'Must not be a common password, or consist mostly of names.' })
  @IsString()
  @Length(8, 128, { message: 'password must have 8 to 128 characters' })
  readonly password: string;

  @ApiPropertyOptional({ type: String, nullable: true, ...nameSchema, example: 'Ada Lovelace' })
  @IsOptional()
  @IsName()
  readonly name?: string | null;

  @ApiPropertyOptional({ default: false, description: 'Whether the user is a system administrator, with full access.' })
  @IsOptional()
  @IsBoolean()
  readonly isAdmin?: boolean;
}

export class UpdateUserDto {
  @ApiPropertyOptional({ format: 'email', maxLength: 254, example: 'ada@example.com' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @IsEmail({}, { message: 'email must be a valid email address' })
  @MaxLength(254)
  readonly email?: string;

  @ApiPropertyOptional({ type: String, nullable: true, ...nameSchema, example: 'Ada King' })
  @IsOptional()
  @IsName()
  readonly name?: string | null;

  @ApiPropertyOptional({
    ...password,
    description: "A new password, which must not be common. Setting it ends all of the user's sessions.",
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @Length(8, 128, { message: 'password must have 8 to 128 characters' })
  readonly password?: string;

  @ApiPropertyOptional({
    ...password,
    description: 'Required to change your own password or email address.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(128)
  readonly currentPassword?: string;

  @ApiPropertyOptional({
    description:
      "With `password`: also revokes all of the user's API tokens, which a new password otherwise leaves valid. Set it " +
      'if someone else may have used the account.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly revokeTokens?: boolean;

  @ApiPropertyOptional({ description: 'Only system administrators can change this field.' })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly isAdmin?: boolean;
}

export class ListUsersQuery extends SearchQuery {
  @DeletedFlag('If true, lists only deleted users that can still be restored.')
  readonly deleted?: boolean;
}

export class RestoreUserDto {
  @ApiPropertyOptional({
    format: 'email',
    maxLength: 254,
    example: 'ada@example.com',
    description: 'A new email address, in case another user has taken the previous one.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @IsEmail({}, { message: 'email must be a valid email address' })
  @MaxLength(254)
  readonly email?: string;
}

export class UserDto extends RestorableDto {
  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly id: string;

  @ApiProperty({ format: 'email', example: 'ada@example.com' })
  readonly email: string;

  @ApiProperty({ type: String, nullable: true, example: 'Ada Lovelace' })
  readonly name: string | null;

  @ApiProperty({ example: false })
  readonly isAdmin: boolean;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T12:00:00.000Z',
    description:
      'When the user was suspended. Present only while the identity provider does not confirm the account. A ' +
      'suspended user has no access.',
  })
  readonly suspendedAt?: string;
}
