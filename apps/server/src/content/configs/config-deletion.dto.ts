import { IntersectionType } from '@nestjs/swagger';
import { WarningsQuery } from '../../common/http/warnings.dto';
import type { IntentInput } from '../write-gate/change-intent';
import { ChangeIntentDto, ChangeIntentQuery } from '../write-gate/change-intent.dto';
import { DeletionBody, type DeletionOptions, DeletionQuery } from '../schemas/expected-version';

export type ConfigDeletionOptions = DeletionOptions & IntentInput;

export class ConfigDeletionQuery extends IntersectionType(DeletionQuery, ChangeIntentQuery, WarningsQuery) {}

export class ConfigDeletionBody extends IntersectionType(DeletionBody, ChangeIntentDto) {}
