import { ApiProperty } from '@nestjs/swagger';

export class RestoredDto {
  @ApiProperty({
    type: 'integer',
    example: 2843107235914,
    description:
      'Where the state stands now: far beyond the index of the backup, so that no index of another cluster is taken for one of this.',
  })
  readonly index: number;

  @ApiProperty({
    example: '6a09e667f3bcc908b2fb1366ea957d3e3adec17512775099da2f590b0667322a',
    description: 'Of the restored state; that of the backup.',
  })
  readonly stateHash: string;

  @ApiProperty({ example: '1f2cbb55-9b04-4b1b-a6a1-6e7b0b4d3c55', description: 'Of the new cluster.' })
  readonly clusterId: string;

  @ApiProperty({ type: 'integer', example: 128, description: 'Rows of the backup, history included.' })
  readonly rows: number;

  @ApiProperty({
    type: [String],
    example: [],
    description: 'Problems that need your attention, such as secrets that this node cannot decrypt.',
  })
  readonly warnings: readonly string[];
}
