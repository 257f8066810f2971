import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { Transform } from 'class-transformer';
import { IsIn, IsOptional } from 'class-validator';
import { maxWarningsPerCode, type Warning, warningLevels } from '@config-guardian/values';
import { IsFlag } from './validation/is-flag';

const codes = Object.keys(warningLevels);

export class WarningDto implements Warning {
  /** This is not an enum, because a generated client would fail on a code of a later release. */
  @ApiProperty({
    example: 'secret-replaced',
    description: `One of ${codes.map((code) => `\`${code}\``).join(', ')}. Later releases may add codes.`,
  })
  readonly code: string;

  @ApiProperty({
    enum: ['risk', 'hint'],
    example: 'risk',
    description: 'A risk refuses a write unless the request accepts it. A hint never does.',
  })
  readonly level: 'risk' | 'hint';

  @ApiProperty({ example: '0c7e2f5e-5f0e-4f52-9b2e-3a4f1f1b7c11' })
  readonly projectId: string;

  @ApiPropertyOptional({ example: 'db', description: 'The config. Omitted for the rotation of a secret.' })
  readonly key?: string;

  @ApiPropertyOptional({ example: '/password', description: "A JSON Pointer into the config's content." })
  readonly pointer?: string;

  @ApiPropertyOptional({ example: 'db-password', description: 'The name of the secret in use that is affected.' })
  readonly secret?: string;

  @ApiPropertyOptional({
    example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2',
    description: 'The other change request that is involved, such as the halted one.',
  })
  readonly requestId?: string;

  @ApiProperty({ example: 'This change replaces the secret db-password in db#/password with plain text.' })
  readonly message: string;
}

export const WarningsProperty = (subject = 'Likely mistakes in a write'): PropertyDecorator =>
  ApiPropertyOptional({
    type: [WarningDto],
    description: `${subject}, with risks first and at most ${maxWarningsPerCode} of each code. Omitted if there are none.`,
  });

export class WarningsQuery {
  @ApiPropertyOptional({
    type: Boolean,
    description:
      'Also refuse a change that could not be checked (`not-checked`). A dry run is then refused as the write would be.',
  })
  @IsFlag()
  readonly strict?: boolean;

  @ApiPropertyOptional({
    type: String,
    description:
      'The comma-separated codes of the risks to accept, such as `config-emptied`. Any other risk returns 409 `risky-change`.',
  })
  @IsOptional()
  @Transform(({ value }: { value: string | string[] }) =>
    String(value)
      .split(/[\s,]+/)
      .filter(Boolean),
  )
  @IsIn(codes, {
    each: true,
    message: 'must be comma-separated warning codes, such as config-emptied. WarningDto in /docs lists them',
  })
  readonly accept?: readonly string[];
}
