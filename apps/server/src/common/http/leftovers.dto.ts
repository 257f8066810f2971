import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';

export class LeftoverLocationDto {
  @ApiProperty({ example: '5d0c7a52-1f7e-4b43-8f0e-9d6f1c2b3a41' })
  readonly projectId: string;

  @ApiProperty({ example: 'checkout/production', description: '`PROJECT` or `PROJECT/ENVIRONMENT`.' })
  readonly project: string;

  @ApiPropertyOptional({
    description: 'True if the project is deleted. Its API keys and webhooks work again if it is restored.',
  })
  readonly isProjectDeleted?: boolean;
}

export class LeftoverApiKeyDto extends LeftoverLocationDto {
  @ApiProperty({ example: 'default' })
  readonly name: string;

  @ApiProperty({ example: 'Xk3f', description: 'The last characters of the key.' })
  readonly hint: string;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: null,
    description: 'The end of the grace period, if the key has been replaced.',
  })
  readonly expiresAt: string | null;
}

export class LeftoverWebhookDto extends LeftoverLocationDto {
  @ApiProperty({ example: '9b1f6c1e-3c55-4a0b-8d0e-2f4a7c9d1e33' })
  readonly id: string;

  @ApiProperty({ example: 'hooks.example.com', description: 'The host that receives the events.' })
  readonly host: string;
}

export class ShortApproverListDto extends LeftoverLocationDto {
  @ApiProperty({ type: 'integer', example: 1, description: 'The number of approvals that a change requires.' })
  readonly approvals: number;

  @ApiProperty({ type: 'integer', example: 0, description: 'The number of other users who can approve.' })
  readonly remaining: number;
}

/** Nothing here is revoked or changed automatically, because services may depend on it. */
export class LeftoversDto {
  @ApiProperty({ type: [LeftoverApiKeyDto], description: 'The valid API keys that the user created, and may know.' })
  readonly apiKeys: readonly LeftoverApiKeyDto[];

  @ApiProperty({ type: [LeftoverWebhookDto], description: 'The webhooks that the user created.' })
  readonly webhooks: readonly LeftoverWebhookDto[];

  @ApiProperty({
    type: [ShortApproverListDto],
    description: 'The protected projects whose list of approvers is too short without the user.',
  })
  readonly approverLists: readonly ShortApproverListDto[];
}
