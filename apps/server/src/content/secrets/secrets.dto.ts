import { ApiProperty, ApiPropertyOptional, PickType } from '@nestjs/swagger';
import { IsBoolean, IsInt, IsOptional, IsString, Max, Min } from 'class-validator';
import type { Warning } from '@config-guardian/values';
import { nameProperty, StampedDto } from '../../common/http/stamped.dto';
import { maxVersion } from '../schemas/expected-version';
import { secretNamePattern } from '../secret-values/secret.rules';
import { ChangeIntentDto } from '../write-gate/change-intent.dto';
import { WarningsProperty } from '../../common/http/warnings.dto';
import { pendingRotationStates, type PendingRotationSummary } from './pending-rotations.rules';

export const secretNameProperty = { pattern: secretNamePattern.source, maxLength: 255, example: 'db-password' };

const expectedVersionProperty = {
  type: 'integer',
  minimum: 0,
  maximum: maxVersion,
  example: 3,
  description: 'Only write the secret if this is its current version. Use 0 to require that it does not exist.',
} as const;
const versionMessage = { message: 'must be a non-negative integer' };

export class PutSecretDto extends PickType(ChangeIntentDto, ['emergency']) {
  @ApiProperty({
    example: 's3cret',
    description:
      'The secret value, 1 to 65,536 bytes of UTF-8. It is only ever delivered to services, in configs that reference it.',
  })
  @IsString({ message: 'must be a string' })
  readonly value: string;

  @ApiPropertyOptional(expectedVersionProperty)
  @IsOptional()
  @IsInt(versionMessage)
  @Min(0, versionMessage)
  @Max(maxVersion, versionMessage)
  readonly expectedVersion?: number;

  @ApiPropertyOptional({
    example: true,
    description:
      'Whether to keep the replaced value for seven days, to allow an undo. If omitted, it is kept unless it cannot ' +
      'be decrypted. Pass false if it has leaked.',
  })
  @IsOptional()
  @IsBoolean({ message: 'must be true or false' })
  readonly keepPrevious?: boolean;
}

export class UndoSecretDto extends PickType(PutSecretDto, ['expectedVersion', 'emergency']) {}

export class PendingRotationDto {
  @ApiProperty({ example: '3f0b3c0e-2a35-4c5e-8b3c-64f6f1a5d0d2' })
  readonly requestId: string;

  @ApiProperty({
    enum: pendingRotationStates,
    example: 'running',
    description: '`waiting` until it is published or its rollout starts. A paused rollout counts as `running`.',
  })
  readonly state: PendingRotationSummary['state'];
}

/** A secret's metadata, without its value. */
export class SecretDto extends StampedDto {
  @ApiProperty({ example: '9b1d3c52-6a0f-4d0e-8a55-1f6f4f1f0a11' })
  readonly projectId: string;

  @ApiProperty(secretNameProperty)
  readonly name: string;

  @ApiProperty({ type: 'integer', minimum: 1, example: 3, description: 'Incremented each time the value is set.' })
  readonly version: number;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-02-07T12:00:00.000Z',
    description: 'When the kept previous value expires. Absent if the last rotation cannot be undone.',
  })
  readonly undoableUntil?: string;

  @ApiPropertyOptional({
    type: [PendingRotationDto],
    description: 'The change requests that can still rotate this secret. Absent if there are none.',
  })
  readonly pendingRotations?: readonly PendingRotationDto[];

  @ApiProperty({
    type: [String],
    example: ['checkout'],
    description: 'The keys of the configs that reference this secret.',
  })
  readonly usedBy: readonly string[];

  @ApiProperty({
    type: [String],
    example: [],
    description:
      'The keys of configs that contain a reference to this secret but were written before the project had any ' +
      'secrets. The reference is treated as plain content until the config is published again.',
  })
  readonly namedBy: readonly string[];

  @ApiProperty(nameProperty)
  readonly createdByName: string | null;

  @ApiProperty(nameProperty)
  readonly updatedByName: string | null;

  @ApiPropertyOptional({ example: true, description: 'Present in the response to a write of the current value.' })
  readonly isUnchanged?: boolean;

  @WarningsProperty()
  readonly warnings?: readonly Warning[];
}
