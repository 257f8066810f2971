import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsFlag } from '../../common/http/validation/is-flag';

export class RestoreQuery {
  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description: 'Restore even if this node lacks keys that the backup needs. Those secrets stay encrypted.',
  })
  @IsFlag()
  readonly withoutSecrets?: boolean;

  @ApiPropertyOptional({
    type: Boolean,
    default: false,
    description:
      "Nodes of the backup's cluster stop serving when they reach the new cluster. Omit it for a drill. Not " +
      'available with `CONSENSUS=database`.',
  })
  @IsFlag()
  readonly replacesCluster?: boolean;
}

export class RestoredDto {
  @ApiProperty({
    type: 'integer',
    example: 2843107235914,
    description:
      "The log index after the restore. It is far above the backup's index, so that indexes from the old cluster " +
      'cannot be mistaken for indexes from the new one.',
  })
  readonly index: number;

  @ApiProperty({
    example: '6a09e667f3bcc908b2fb1366ea957d3e3adec17512775099da2f590b0667322a',
    description: "The hash of the restored state. Equal to the backup's state hash.",
  })
  readonly stateHash: string;

  @ApiProperty({ example: '1f2cbb55-9b04-4b1b-a6a1-6e7b0b4d3c55', description: 'The ID of the new cluster.' })
  readonly clusterId: string;

  @ApiProperty({ type: 'integer', example: 128, description: 'The number of rows in the backup, including history.' })
  readonly rows: number;

  @ApiProperty({
    type: [String],
    example: [],
    description: 'Problems that need your attention, such as secrets that this node cannot decrypt.',
  })
  readonly warnings: readonly string[];
}
