import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import { IsOptional, IsString, Matches, ValidateBy } from 'class-validator';
import { isAddress } from '../../common/settings/cluster-settings';
import { keyStates, type KeyStatus } from '../../storage/encryption/key-comparison';

/** Validates `host:port`. An IPv6 address must be in brackets. */
export const IsAddress = () =>
  ValidateBy({
    name: 'isAddress',
    validator: {
      validate: (value: unknown) => typeof value === 'string' && isAddress(value),
      defaultMessage: () => 'must be host:port',
    },
  });

const nodeIdSchema = { minLength: 1, maxLength: 63, pattern: '^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$', example: 'node-4' };
const IsNodeId = () =>
  Matches(/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/, {
    message: 'must be 1 to 63 letters, digits, dots, dashes and underscores',
  });

export class AddMemberDto {
  @ApiProperty({ ...nodeIdSchema, description: 'The NODE_ID of the node that is waiting to join.' })
  @IsString()
  @IsNodeId()
  readonly id: string;

  @ApiProperty({ example: '10.0.0.4:7400', maxLength: 300, description: "The node's Raft address, as `host:port`." })
  @IsString()
  @IsAddress()
  readonly raftAddress: string;

  @ApiProperty({
    example: 'http://10.0.0.4:8080',
    format: 'uri',
    maxLength: 500,
    description: "The URL of the node's HTTP API.",
  })
  @IsString()
  @Matches(/^https?:\/\/[^\s?#]{1,490}$/, { message: 'must be a URL such as http://10.0.0.4:8080' })
  readonly apiAddress: string;
}

export class TransferLeadershipDto {
  @ApiPropertyOptional({
    type: String,
    nullable: true,
    ...nodeIdSchema,
    description: 'The node ID of the new leader. Defaults to the most up-to-date voter.',
  })
  @IsOptional()
  @IsString()
  @IsNodeId()
  readonly to?: string | null;
}

export class MemberEncryptionDto {
  @ApiProperty({
    enum: keyStates,
    description:
      "`mismatch`: the node's `SECRETS_KEYS` differ from those of other nodes. `cannot-decrypt`: it lacks the " +
      'key for stored values. `unknown`: it is unreachable.',
  })
  readonly status: KeyStatus['status'];

  @ApiProperty({ example: 'Keys in use: "2026".' })
  readonly detail: string;

  @ApiProperty({
    type: [String],
    example: ['2026'],
    description: "The names of the node's encryption keys, with the preferred key first.",
  })
  readonly keys: readonly string[];
}

export class MemberDto {
  @ApiProperty({ example: 'node-1' })
  readonly id: string;

  @ApiProperty({
    example: '10.0.0.1:7400',
    description: "The node's Raft address, as `host:port`. Empty for replicas that share a database.",
  })
  readonly raftAddress: string;

  @ApiProperty({ example: 'http://10.0.0.1:8080', description: "The URL of the node's HTTP API." })
  readonly apiAddress: string;

  @ApiProperty({ enum: ['voter', 'learner'], description: 'A learner replicates the log but does not vote.' })
  readonly role: 'voter' | 'learner';

  @ApiProperty()
  readonly isLeader: boolean;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    description: 'The highest log index that the node has stored durably. Null if the leader was not reached.',
  })
  readonly matchIndex: number | null;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    description:
      'Milliseconds since the leader last heard from the node. Null if it never has, or if the leader was not reached.',
  })
  readonly lastContactMs: number | null;

  @ApiProperty({ example: '0.4.0', description: 'The release that the node runs.' })
  readonly version: string;

  @ApiProperty({
    type: MemberEncryptionDto,
    description: "The status of the node's encryption keys, checked every 2 s.",
  })
  readonly encryption: MemberEncryptionDto;
}

export class ClusterDto {
  @ApiProperty({ example: '1b4e28ba-2fa1-4d3b-a3f5-ef19b5a7633b' })
  readonly clusterId: string;

  @ApiPropertyOptional({
    type: [String],
    description: 'The clusters that this one replaced by a recovery or a restore, if any, most recent first.',
  })
  readonly replacedClusterIds?: readonly string[];

  @ApiProperty({ example: 'node-1', description: 'The ID of the responding node.' })
  readonly nodeId: string;

  @ApiProperty({
    enum: ['leader', 'follower', 'candidate', 'learner'],
    description: 'The role of the responding node.',
  })
  readonly role: 'leader' | 'follower' | 'candidate' | 'learner';

  @ApiProperty({ type: 'integer' })
  readonly term: number;

  @ApiProperty({ type: String, nullable: true, example: 'node-1' })
  readonly leaderId: string | null;

  @ApiProperty({ type: 'integer', description: 'The highest log index that this node knows to be committed.' })
  readonly commitIndex: number;

  @ApiProperty({ type: 'integer', description: 'The highest log index that this node has applied.' })
  readonly appliedIndex: number;

  @ApiProperty({ type: 'integer', description: 'The highest log index that this node has written to PostgreSQL.' })
  readonly flushedIndex: number;

  @ApiProperty({ description: 'Equal on all nodes that have applied the same index.' })
  readonly stateHash: string;

  @ApiProperty({
    type: 'integer',
    example: 1,
    description: 'The feature level that all members support. It is raised after an upgrade.',
  })
  readonly clusterVersion: number;

  @ApiPropertyOptional({ description: "Present if log time is more than a minute ahead of this node's clock." })
  readonly clockWarning?: string;

  @ApiPropertyOptional({ description: 'Present if an unreachable voter keeps a learner from becoming a voter.' })
  readonly promotionWarning?: string;

  @ApiProperty({ type: [MemberDto], description: 'The members of the current Raft configuration.' })
  readonly members: MemberDto[];
}
