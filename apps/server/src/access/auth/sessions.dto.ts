import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsString, Matches, ValidateIf } from 'class-validator';
import { IsStringUpTo } from '../../common/http/validation/bounds';
import { type SessionKind, sessionKinds } from '../users/refresh-family.entity';

const sessionId = {
  pattern: '^[0-9a-f]{64}$',
  example: '3b1c8d1e0c0d5f8e2a7b6c5d4e3f2a1b0c9d8e7f6a5b4c3d2e1f0a9b8c7d6e5f',
};

export class SessionDto {
  @ApiProperty({ ...sessionId, description: 'The session ID. It cannot be used to authenticate.' })
  readonly id: string;

  @ApiProperty({ description: 'Whether this request was made with an access token of this session.' })
  readonly isCurrent: boolean;

  @ApiProperty({ format: 'date-time', description: 'When the user logged in.' })
  readonly createdAt: string;

  @ApiProperty({ format: 'date-time', description: 'When the session expires unless it is renewed.' })
  readonly expiresAt: string;

  @ApiProperty({
    type: String,
    enum: sessionKinds,
    nullable: true,
    description:
      'The console with a password (`browser`) or with SSO (`sso`), `cg` (`cli`), or another program (`api`). Null ' +
      'for a session that started before 0.10.0.',
  })
  readonly kind: SessionKind | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: 'Firefox on Linux',
    description: 'The host name or the browser, as reported by the client. It is not verified.',
  })
  readonly machine: string | null;

  @ApiProperty({
    format: 'date-time',
    description:
      'When the session started or was last renewed. `cg` and the console renew a session that is in use once per ' +
      'ACCESS_TOKEN_TTL. Requests in between, and those of an idle browser tab, do not count.',
  })
  readonly lastUsedAt: string;
}

export class EndSessionsDto {
  @ApiPropertyOptional({
    maxLength: 128,
    format: 'password',
    example: 'correct horse battery staple',
    description: 'Your password. Required unless you sign in with SSO.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(128)
  readonly currentPassword?: string;

  @ApiPropertyOptional({
    ...sessionId,
    description: 'The session to end. If omitted, all your sessions end, including the current one.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @Matches(/^[0-9a-f]{64}$/, { message: 'sessionId must be a session ID' })
  readonly sessionId?: string;
}
