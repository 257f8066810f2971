import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsOptional,
  IsString,
  MaxLength,
  ValidateIf,
} from 'class-validator';
import { RestorableDto, TakesDeleted } from '../common/http/deleted-items';
import { PageQuery } from '../common/http/page';
import type { WebhookFormat } from './webhook.entity';
import { webhookFormats } from './webhook.entity';
import type { EventType } from './webhook.rules';
import { eventTypes, usualEventTypes } from './webhook.rules';

const webhookId = 'b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10';
const longestUrl = 2000;
const url = {
  format: 'uri',
  maxLength: longestUrl,
  example: 'https://hooks.example.com/config',
  description: 'An https address with a public host, or one of WEBHOOK_ALLOWED_HOSTS.',
};
const description = { type: String, nullable: true, maxLength: 2000, example: 'Restarts the checkout service' };
const events = {
  enum: eventTypes,
  enumName: 'WebhookEventType',
  isArray: true,
  example: ['config.changed'],
};
const format = {
  enum: webhookFormats,
  enumName: 'WebhookFormat',
  example: 'standard' as const,
  description: '`slack`: a `text` for people instead, as Slack, Mattermost and Rocket.Chat take it.',
};
const includeEnvironments = {
  example: false,
  description: 'Whether it is told of the environments of the project too. Each change then has its `projectId`.',
};
const secret = {
  pattern: '^whsec_[A-Za-z0-9+/=]+$',
  example: 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSwMfKQ9r8GKYo=',
  description: 'Shown this once; a repeated request with the same Idempotency-Key does not show it again.',
};

const IsFormat = () => IsIn(webhookFormats, { message: `format must be one of ${webhookFormats.join(', ')}` });
const AreEvents = () =>
  applyDecorators(
    IsArray(),
    ArrayNotEmpty(),
    // `ArrayUnique` takes quadratic time.
    ArrayMaxSize(100),
    ArrayUnique(),
    IsIn(eventTypes, { each: true, message: `events must be some of ${eventTypes.join(', ')}` }),
  );

export class ListWebhooksQuery extends PageQuery {
  @TakesDeleted('List the deleted webhooks that you can bring back, and no others.')
  readonly deleted?: boolean;
}

export class CreateWebhookDto {
  @ApiProperty(url)
  @IsString()
  @MaxLength(longestUrl)
  readonly url: string;

  @ApiPropertyOptional({
    ...events,
    description: `What it is told of. When left out: ${usualEventTypes.join(', ')}.`,
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @AreEvents()
  readonly events?: readonly EventType[];

  @ApiPropertyOptional(description)
  @IsOptional()
  @IsString()
  @MaxLength(2000)
  readonly description?: string | null;

  @ApiPropertyOptional(format)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsFormat()
  readonly format?: WebhookFormat;

  @ApiPropertyOptional(includeEnvironments)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly includeEnvironments?: boolean;
}

export class UpdateWebhookDto {
  @ApiPropertyOptional(url)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsString()
  @MaxLength(longestUrl)
  readonly url?: string;

  @ApiPropertyOptional(events)
  @ValidateIf((_dto, value) => value !== undefined)
  @AreEvents()
  readonly events?: readonly EventType[];

  @ApiPropertyOptional(description)
  @IsOptional()
  @IsString()
  @MaxLength(2000)
  readonly description?: string | null;

  @ApiPropertyOptional({
    example: true,
    description: 'A disabled webhook goes on where it stopped when it is enabled again.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly enabled?: boolean;

  @ApiPropertyOptional(format)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsFormat()
  readonly format?: WebhookFormat;

  @ApiPropertyOptional(includeEnvironments)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly includeEnvironments?: boolean;
}

export class WebhookDto extends RestorableDto {
  @ApiProperty({ example: webhookId })
  readonly id: string;

  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' })
  readonly projectId: string;

  @ApiProperty(url)
  readonly url: string;

  @ApiProperty(description)
  readonly description: string | null;

  @ApiProperty(events)
  readonly events: readonly string[];

  @ApiProperty(format)
  readonly format: WebhookFormat;

  @ApiProperty(includeEnvironments)
  readonly includeEnvironments: boolean;

  @ApiProperty({ example: true })
  readonly enabled: boolean;

  @ApiProperty({
    type: String,
    enum: ['paused', 'gone', 'failing', 'restored', null],
    nullable: true,
    example: null,
    description:
      '`paused` by somebody; `gone`: the receiver answered 410; `failing`: nothing got through for five days; `restored` from a backup: rotate its secret.',
  })
  readonly disabledReason: string | null;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: null,
    description: 'The first failure since something got through.',
  })
  readonly failingSince: string | null;
}

export class CreatedWebhookDto extends WebhookDto {
  @ApiPropertyOptional(secret)
  readonly secret?: string;
}

export class RotatedWebhookSecretDto extends CreatedWebhookDto {
  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-02-01T12:00:00.000Z',
    description: 'Until then messages are signed with the replaced secret too; null when there was none.',
  })
  readonly previousSecretUntil: string | null;
}

export class WebhookDeliveryDto {
  @ApiProperty({
    example: `0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-${webhookId}`,
    description: 'The header `webhook-id`, the same at each attempt.',
  })
  readonly id: string;

  @ApiProperty({ type: 'integer', example: 3416801935882, description: 'Log index of the event.' })
  readonly index: number;

  @ApiProperty({ example: 'config.changed' })
  readonly type: string;

  @ApiProperty({ enum: ['waiting', 'delivered'], example: 'delivered' })
  readonly status: 'waiting' | 'delivered';

  @ApiProperty({ type: 'integer', example: 1, description: 'Made since it was asked for.' })
  readonly attempts: number;

  @ApiProperty({ type: String, format: 'date-time', nullable: true, example: '2026-01-31T12:00:00.000Z' })
  readonly lastAttemptAt: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: '204',
    description: 'Status of the last answer, or a code that says why there was none, such as `timeout`.',
  })
  readonly lastResult: string | null;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: null,
    description: 'Null when it was delivered, and while the webhook is disabled.',
  })
  readonly nextAttemptAt: string | null;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    example: 120,
    description:
      'Milliseconds until the last answer, or until the attempt was given up. Null before the first attempt.',
  })
  readonly lastDurationMs: number | null;
}

export class WebhookMessageDto extends WebhookDeliveryDto {
  @ApiProperty({ description: 'Where it is sent.', example: 'https://hooks.example.com/config' })
  readonly url: string;

  @ApiProperty({
    description: 'The body of the request, the same at each attempt. Texts for people have the names of now.',
    example: '{"type":"config.changed","timestamp":"2026-01-31T12:00:00.000Z","data":{}}',
  })
  readonly body: string;
}
