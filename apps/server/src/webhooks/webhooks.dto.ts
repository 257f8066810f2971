import { applyDecorators } from '@nestjs/common';
import { ApiProperty, ApiPropertyOptional, OmitType } from '@nestjs/swagger';
import {
  ArrayMaxSize,
  ArrayNotEmpty,
  ArrayUnique,
  IsArray,
  IsBoolean,
  IsIn,
  IsOptional,
  ValidateIf,
} from 'class-validator';
import { chatEventTypes } from '@config-guardian/values';
import { RestorableDto, DeletedFlag } from '../common/http/deleted-items';
import { PageQuery } from '../common/http/pagination/page';
import { IsStringUpTo } from '../common/http/validation/bounds';
import { type WebhookFormat, webhookFormats } from './webhook.entity';
import { defaultEventTypes, type EventType, eventTypes } from './webhook.rules';

const exampleWebhookId = 'b7f6c1de-3c0b-4f0a-9f57-2f2d6f1c9e10';
const maxUrlLength = 2000;
const urlProperty = {
  format: 'uri',
  maxLength: maxUrlLength,
  example: 'https://hooks.example.com/config',
  description: 'An https URL with a public host, or a URL whose host is in WEBHOOK_ALLOWED_HOSTS.',
};
const descriptionProperty = { type: String, nullable: true, maxLength: 2000, example: 'Restarts the checkout service' };
const eventsProperty = {
  enum: eventTypes,
  enumName: 'WebhookEventType',
  isArray: true,
  example: ['config.changed'],
};
const formatProperty = {
  enum: webhookFormats,
  enumName: 'WebhookFormat',
  example: 'standard' as const,
  description:
    'The payload format. `slack` sends a human-readable `text` that Slack, Mattermost and Rocket.Chat accept. ' +
    '`teams` sends it as an Adaptive Card, for a workflow of Microsoft Teams.',
};
const includeEnvironmentsProperty = {
  example: false,
  description:
    "Whether to include events from the project's environments. If true, each change has its own `projectId`.",
};
const secretProperty = {
  pattern: '^whsec_[A-Za-z0-9+/=]+$',
  example: 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSwMfKQ9r8GKYo=',
  description:
    'The signing secret. It is returned only once, and is omitted if the request is retried with the same Idempotency-Key.',
};

const IsFormat = () => IsIn(webhookFormats, { message: `format must be one of ${webhookFormats.join(', ')}` });
const IsEventList = () =>
  applyDecorators(
    IsArray(),
    ArrayNotEmpty(),
    // Limit the size first, because `ArrayUnique` takes quadratic time.
    ArrayMaxSize(100),
    ArrayUnique(),
    IsIn(eventTypes, { each: true, message: `events must contain only ${eventTypes.join(', ')}` }),
  );

export class ListWebhooksQuery extends PageQuery {
  @DeletedFlag('If true, lists only deleted webhooks that can still be restored.')
  readonly deleted?: boolean;
}

export class CreateWebhookDto {
  @ApiProperty(urlProperty)
  @IsStringUpTo(maxUrlLength)
  readonly url: string;

  @ApiPropertyOptional({
    ...eventsProperty,
    description:
      `The event types to subscribe to. Defaults to ${defaultEventTypes.join(', ')}. ` +
      `For \`slack\` and \`teams\`, it defaults to ${chatEventTypes.join(', ')}.`,
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsEventList()
  readonly events?: readonly EventType[];

  @ApiPropertyOptional(descriptionProperty)
  @IsOptional()
  @IsStringUpTo(2000)
  readonly description?: string | null;

  @ApiPropertyOptional(formatProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsFormat()
  readonly format?: WebhookFormat;

  @ApiPropertyOptional(includeEnvironmentsProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly includeEnvironments?: boolean;
}

export class UpdateWebhookDto {
  @ApiPropertyOptional(urlProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsStringUpTo(maxUrlLength)
  readonly url?: string;

  @ApiPropertyOptional(eventsProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsEventList()
  readonly events?: readonly EventType[];

  @ApiPropertyOptional(descriptionProperty)
  @IsOptional()
  @IsStringUpTo(2000)
  readonly description?: string | null;

  @ApiPropertyOptional({
    example: true,
    description: 'Whether the webhook is enabled. When re-enabled, it resumes where it stopped.',
  })
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly enabled?: boolean;

  @ApiPropertyOptional(formatProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsFormat()
  readonly format?: WebhookFormat;

  @ApiPropertyOptional(includeEnvironmentsProperty)
  @ValidateIf((_dto, value) => value !== undefined)
  @IsBoolean()
  readonly includeEnvironments?: boolean;
}

export class WebhookDto extends RestorableDto {
  @ApiProperty({ example: exampleWebhookId })
  readonly id: string;

  @ApiProperty({ example: '7f8a1f0e-8a52-4a6c-9d55-0d7c7c0f1a22' })
  readonly projectId: string;

  @ApiProperty(urlProperty)
  readonly url: string;

  @ApiProperty(descriptionProperty)
  readonly description: string | null;

  @ApiProperty(eventsProperty)
  readonly events: readonly string[];

  @ApiProperty(formatProperty)
  readonly format: WebhookFormat;

  @ApiProperty(includeEnvironmentsProperty)
  readonly includeEnvironments: boolean;

  @ApiProperty({ example: true })
  readonly enabled: boolean;

  @ApiProperty({
    type: String,
    enum: ['paused', 'gone', 'failing', 'restored', null],
    nullable: true,
    example: null,
    description:
      'Why the webhook is disabled. `paused`: a user disabled it. `gone`: the receiver returned 410. `failing`: ' +
      'no delivery succeeded for five days. `restored`: it came from a backup, and its secret must be rotated.',
  })
  readonly disabledReason: string | null;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: null,
    description: 'The time of the first failure since the last successful delivery.',
  })
  readonly failingSince: string | null;

  @ApiPropertyOptional({
    format: 'date-time',
    example: '2026-01-31T13:00:00.000Z',
    description:
      "Present while the receiver's `Retry-After` holds back all deliveries, including redeliveries and test " +
      'events. Any update of the webhook ends the hold.',
  })
  readonly retryAfter?: string;

  @ApiPropertyOptional({
    type: String,
    format: 'date-time',
    example: '2026-02-01T12:00:00.000Z',
    description: 'Present while messages are also signed with the secret that the last rotation replaced.',
  })
  readonly previousSecretUntil?: string | null;
}

export class CreatedWebhookDto extends WebhookDto {
  @ApiPropertyOptional(secretProperty)
  readonly secret?: string;
}

export class RotatedWebhookSecretDto extends OmitType(CreatedWebhookDto, ['previousSecretUntil']) {
  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: '2026-02-01T12:00:00.000Z',
    description: 'Messages are also signed with the previous secret until this time. Null if there was none.',
  })
  readonly previousSecretUntil: string | null;
}

export class WebhookDeliveryDto {
  @ApiProperty({
    example: `0d7c7c0f-1a22-4a6c-9d55-7f8a1f0e8a52-3416801935882-${exampleWebhookId}`,
    description: 'The value of the `webhook-id` header, which is the same for every attempt.',
  })
  readonly id: string;

  @ApiProperty({ type: 'integer', example: 3416801935882, description: 'Log index of the event.' })
  readonly index: number;

  @ApiProperty({ example: 'config.changed' })
  readonly type: string;

  @ApiProperty({ enum: ['waiting', 'delivered'], example: 'delivered' })
  readonly status: 'waiting' | 'delivered';

  @ApiProperty({
    type: 'integer',
    example: 1,
    description: 'The number of attempts since the event occurred or was last redelivered.',
  })
  readonly attempts: number;

  @ApiProperty({ type: String, format: 'date-time', nullable: true, example: '2026-01-31T12:00:00.000Z' })
  readonly lastAttemptAt: string | null;

  @ApiProperty({
    type: String,
    nullable: true,
    example: '204',
    description: 'The status code of the last response, or an error code such as `timeout` if there was none.',
  })
  readonly lastResult: string | null;

  @ApiProperty({
    type: String,
    format: 'date-time',
    nullable: true,
    example: null,
    description: 'When the next attempt is due. Null after a successful delivery, and while the webhook is disabled.',
  })
  readonly nextAttemptAt: string | null;

  @ApiProperty({
    type: 'integer',
    nullable: true,
    example: 120,
    description: 'The duration of the last attempt in milliseconds. Null before the first attempt.',
  })
  readonly lastDurationMs: number | null;
}

export class WebhookMessageDto extends WebhookDeliveryDto {
  @ApiProperty({ description: 'The URL that the request is sent to.', example: 'https://hooks.example.com/config' })
  readonly url: string;

  @ApiProperty({
    description:
      'The request body, which is the same for every attempt. Chat messages use the current user and project names.',
    example: '{"type":"config.changed","timestamp":"2026-01-31T12:00:00.000Z","data":{}}',
  })
  readonly body: string;
}
