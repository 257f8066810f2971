import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsIn, IsInt, Max, Min, ValidateIf } from 'class-validator';
import { type TokenScope, tokenScopes } from '../../common/caller';
import { IsName, nameSchema } from '../../common/http/validation/is-name';
import type { RoleName } from '../roles/role.entity';
import { roleNames } from '../roles/role.rules';
import { IsStringUpTo } from '../../common/http/validation/bounds';

export const defaultExpiryDays = 90;
const maxExpiryDays = 365;
const expiryDaysOptions = { message: `expiresInDays must be an integer from 1 to ${maxExpiryDays}` };

const projectId = { example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' };

export class CreateTokenDto {
  @ApiProperty({
    ...nameSchema,
    example: 'deploy from CI',
    description: 'Shown in the audit log. Must be unique among your unexpired tokens.',
  })
  @IsName()
  readonly name: string;

  @ApiPropertyOptional({ type: 'integer', minimum: 1, maximum: maxExpiryDays, default: defaultExpiryDays })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsInt(expiryDaysOptions)
  @Min(1, expiryDaysOptions)
  @Max(maxExpiryDays, expiryDaysOptions)
  readonly expiresInDays?: number;

  @ApiPropertyOptional({
    ...projectId,
    description: 'Restricts the token to this project and its environments. Defaults to all your projects.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(200)
  readonly projectId?: string;

  @ApiPropertyOptional({
    enum: roleNames,
    enumName: 'RoleName',
    example: 'editor',
    description: 'The highest role that the token can use, even where yours is higher. Defaults to your own roles.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsIn(roleNames, { message: `role must be one of ${roleNames.join(', ')}` })
  readonly role?: RoleName;

  @ApiPropertyOptional({
    enum: tokenScopes,
    description:
      'With `backup`, the token can take backups and nothing else. With `audit`, it can only read and verify the ' +
      'audit log and read the access review. Both require a system administrator, and cannot be ' +
      'combined with `projectId` or `role`. With `manage`, the token has the `admin` role, and can also manage ' +
      "roles, protections, safeguards, webhooks, API keys and delegation, read a project's audit log, and copy " +
      'projects. It never changes the roles, API keys or delegation of a protected project.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsIn(tokenScopes, { message: 'scope must be backup, manage or audit' })
  readonly scope?: TokenScope;
}

export class TokenDto {
  @ApiProperty({ example: 'b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10' })
  readonly id: string;

  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly userId: string;

  @ApiProperty({ example: 'deploy from CI' })
  readonly name: string;

  @ApiProperty({
    type: String,
    nullable: true,
    ...projectId,
    description: "The project that the token is restricted to. Null if it can access all of its owner's projects.",
  })
  readonly projectId: string | null;

  @ApiProperty({
    type: String,
    enum: [...roleNames, null],
    nullable: true,
    example: 'editor',
    description: "The highest role that the token can use. Null if it has its owner's roles.",
  })
  readonly role: string | null;

  @ApiProperty({
    type: String,
    enum: [...tokenScopes, null],
    nullable: true,
    example: null,
    description: 'The scope with which the token was created, or null.',
  })
  readonly scope: TokenScope | null;

  @ApiProperty({ format: 'date-time', example: '2026-05-01T12:00:00.000Z' })
  readonly expiresAt: string;

  @ApiProperty({
    type: String,
    format: 'date',
    nullable: true,
    example: '2026-01-31',
    description: 'The UTC date on which the token was last used. Null if it has never been used.',
  })
  readonly lastUsedOn: string | null;

  @ApiProperty({ format: 'date-time', example: '2026-01-31T12:00:00.000Z' })
  readonly createdAt: string;
}

export class CreatedTokenDto extends TokenDto {
  @ApiPropertyOptional({
    pattern: '^cgt_(backup_|audit_)?[A-Za-z0-9_-]{43}$',
    example: 'cgt_q1w2e3r4t5y6u7i8o9p0aQbWFueSByYW5kb20gY2hhc',
    description:
      'The token value. It is returned only once, and is omitted if the request is retried with the same Idempotency-Key.',
  })
  readonly token?: string;
}
