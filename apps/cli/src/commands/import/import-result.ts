import type { JsonValue } from '@config-guardian/values';
import type { EntryForms } from './entry-forms';

export interface ImportedConfig {
  /** A valid config key, unique even on a file system that ignores case. See `ConfigKeys`. */
  readonly key: string;
  readonly content: JsonValue;
  /** The format of the file. JSON is used instead if the format cannot hold the content exactly. */
  readonly format: 'json' | 'yaml' | 'text';
  /** The text to write if it reads as the content, because it has the author's comments. */
  readonly original?: string;
  /** The schema to propose. By default, it is inferred from the content. */
  readonly schema?: JsonValue;
  /** Where the content came from, such as a file or a key prefix. */
  readonly source: string;
}

/** An entry of the report. It names paths and never contains a value. */
export interface ImportNote {
  /** `skipped` is data that was not imported. Everything but a `decision` is also printed. */
  readonly kind: 'decision' | 'warning' | 'skipped';
  readonly subject: string;
  /** Full sentences. */
  readonly message: string;
}

/** The result of converting an input. The same input must give the same result. */
export interface ImportResult {
  readonly configs: readonly ImportedConfig[];
  /** Warnings about plain-text passwords are added for every importer, and so is the list of referenced secrets. */
  readonly notes: readonly ImportNote[];
  readonly entryForms?: EntryForms;
  /** Further files by name. They are written to `.import`, which `cg apply` does not search for configs. */
  readonly extraFiles?: Readonly<Record<string, string>>;
}
