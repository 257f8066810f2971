import { ApiProperty } from '@nestjs/swagger';

export class LiveDto {
  @ApiProperty({ enum: ['ok'] })
  readonly status: 'ok';
}

export class CheckDto {
  @ApiProperty({ enum: ['ok', 'unavailable'] })
  readonly status: 'ok' | 'unavailable';

  @ApiProperty({ example: 'PostgreSQL answers.' })
  readonly detail: string;
}

export class ChecksDto {
  @ApiProperty({
    type: CheckDto,
    description:
      "This node's PostgreSQL answers. With `CONSENSUS=database`: the one that all replicas share has confirmed the state within the last 10 s.",
  })
  readonly database: CheckDto;

  @ApiProperty({
    type: CheckDto,
    description:
      'The node is in touch with its cluster. With `CONSENSUS=raft`: a leader is known. With `CONSENSUS=database` the replicas agree by their shared PostgreSQL, so this fails together with `database`; the leader, who only does common chores, may be away.',
  })
  readonly raft: CheckDto;

  @ApiProperty({
    type: CheckDto,
    description: 'Applied what was committed before the start, and since then no more than 10 s behind the leader.',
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
    description: 'With REDIS_URL: Redis answers. The node is ready without it.',
  })
  readonly redis?: CheckDto;
}

export class ReadinessDto {
  @ApiProperty({ enum: ['ok', 'unavailable'] })
  readonly status: 'ok' | 'unavailable';

  @ApiProperty({ type: ChecksDto })
  readonly checks: ChecksDto;
}
