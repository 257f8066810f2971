import { IntersectionType } from '@nestjs/swagger';
import type { IntentInput } from '../change-requests/core/change-intent';
import { ChangeIntentDto, ChangeIntentQuery } from '../change-requests/core/change-intent.dto';
import type { DeletionOptions } from '../schemas/expected-version';
import { DeletionBody, DeletionQuery } from '../schemas/expected-version';

export type ConfigDeletionOptions = DeletionOptions & IntentInput;

export class ConfigDeletionQuery extends IntersectionType(DeletionQuery, ChangeIntentQuery) {}

export class ConfigDeletionBody extends IntersectionType(DeletionBody, ChangeIntentDto) {}
