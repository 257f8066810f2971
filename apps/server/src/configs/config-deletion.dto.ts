import { EmergencyProperty } from '../change-requests/core/emergency.dto';
import type { DeletionOptions } from '../schemas/expected-version';
import { DeletionBody, DeletionQuery } from '../schemas/expected-version';

export type ConfigDeletionOptions = DeletionOptions & { readonly emergency?: string };

export class ConfigDeletionQuery extends DeletionQuery {
  @EmergencyProperty()
  readonly emergency?: string;
}

export class ConfigDeletionBody extends DeletionBody {
  @EmergencyProperty()
  readonly emergency?: string;
}
