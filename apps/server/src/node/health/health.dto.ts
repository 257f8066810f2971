import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';

export class LiveDto {
  @ApiProperty({ enum: ['ok'] })
  readonly status: 'ok';
}

export class CheckDto {
  @ApiProperty({ enum: ['ok', 'unavailable'] })
  readonly status: 'ok' | 'unavailable';

  @ApiProperty({ example: 'PostgreSQL is reachable.' })
  readonly detail: string;
}

export class ChecksDto {
  @ApiProperty({
    type: CheckDto,
    description:
      "This node's PostgreSQL is reachable. With `CONSENSUS=database`: the shared database has confirmed the " +
      'state within the last 10 s.',
  })
  readonly database: CheckDto;

  @ApiProperty({
    type: CheckDto,
    description:
      'The node is in contact with its cluster. With `CONSENSUS=raft`: a leader is known. With ' +
      '`CONSENSUS=database`, replicas coordinate through PostgreSQL, so this check fails together with ' +
      '`database`; it does not require a leader, which only runs background tasks.',
  })
  readonly raft: CheckDto;

  @ApiProperty({
    type: CheckDto,
    description: 'The node has applied everything committed before it started, and is at most 10 s behind the leader.',
  })
  readonly applied: CheckDto;

  @ApiProperty({
    type: CheckDto,
    description:
      'The node can decrypt every stored value, and its `SECRETS_KEYS` agree with the other nodes. A failure makes it unready only if other nodes have the right keys.',
  })
  readonly encryption: CheckDto;

  @ApiProperty({
    type: CheckDto,
    required: false,
    description: 'Redis is reachable. Present only with REDIS_URL, and does not affect readiness.',
  })
  readonly redis?: CheckDto;
}

export class ReadinessDto {
  @ApiProperty({ enum: ['ok', 'unavailable'] })
  readonly status: 'ok' | 'unavailable';

  @ApiPropertyOptional({
    example: '1b4e28ba-2fa1-4d3b-a3f5-ef19b5a7633b',
    description: 'Equal on all nodes of a cluster. Absent until the node has opened its log.',
  })
  readonly clusterId?: string;

  @ApiPropertyOptional({
    type: 'integer',
    example: 10,
    description: 'The feature level that all members support. Absent until the node has loaded its state.',
  })
  readonly clusterVersion?: number;

  @ApiProperty({ type: ChecksDto })
  readonly checks: ChecksDto;
}
