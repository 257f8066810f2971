import type { JsonValue } from '../json/json-value';
import type { MaybeJson } from '../merge/merge-documents';

/** A config's content before and after a write. */
export interface ContentWrite {
  readonly projectId: string;
  readonly key: string;
  /** Undefined for a new config. */
  readonly before: MaybeJson;
  readonly after: JsonValue;
}
