import type { RejectionDetail } from '../../../common/problems/rejected';
import type { Draft, SchemaBundle, SchemaSource, ValidationError, ValidationResult } from './validation.types';

/** Requests to a worker. JSON is sent as text, which is cheaper to copy and preserves a field named `__proto__`. */
export type ValidationRequest = InspectRequest | ValidateRequest | ValidateManyRequest;

export interface InspectRequest {
  readonly kind: 'inspect';
  readonly text: string;
  readonly sources: readonly SchemaSource[];
  /** See `InspectOptions`. */
  readonly isStored: boolean;
}

interface WithSchema {
  /** The cache key of the compiled schema, or null to skip caching. */
  readonly key: string | null;
  /** Omitted on the first attempt if there is a key, because the worker may have the schema cached. */
  readonly bundle: SchemaBundle | undefined;
  readonly maxErrors: number;
}

export interface ValidateRequest extends WithSchema {
  readonly kind: 'validate';
  readonly content: string;
}

export interface ValidateManyRequest extends WithSchema {
  readonly kind: 'validate-many';
  readonly contents: readonly string[];
  /** After this time, the worker returns the results that it has so far. */
  readonly budgetMs: number;
}

export type ValidationReply =
  | {
      readonly kind: 'inspected';
      readonly draft: Draft;
      readonly schemaUri: string | null;
      readonly references: readonly string[];
      readonly closure: readonly SchemaSource[];
      readonly warnings: readonly ValidationError[];
    }
  | { readonly kind: 'schemas-missing'; readonly uris: readonly string[]; readonly detail: RejectionDetail }
  /** The schema is invalid or cannot be compiled. */
  | { readonly kind: 'schema-refused'; readonly detail: RejectionDetail }
  | { readonly kind: 'bundle-needed' }
  /** A verdict is the result of validating one content. */
  | { readonly kind: 'verdict'; readonly verdict: ValidationResult }
  /** The results for the first contents of the batch, at least one. */
  | { readonly kind: 'verdicts'; readonly verdicts: readonly ValidationResult[] }
  /** The content is nested too deeply for the call stack with this schema. */
  | { readonly kind: 'stack-exhausted' };
