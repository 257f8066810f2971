import { Inject, Injectable } from '@nestjs/common';
import { createHash } from 'node:crypto';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { canonicalText, type JsonValue } from '@config-guardian/values';
import { Rejected, reject } from '../../common/problems/rejected';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { maxErrors } from '../../common/problems/input-errors';
import { SchemaHolds } from './schema-holds';
import { bundleOf, candidatesOf, type SchemaCandidate, type SchemaCandidates, SchemaCatalogue } from './schema-bundle';
import type { SchemaEntity } from './schema.entity';
import { closureOf, requireFreeUri, requireUnreferenced, type SchemaVersionRef, versionOf } from './schema.rules';
import { metaSchemaText } from './validation/meta-schemas';
import { type InspectOptions, SchemaValidator } from './validation/schema-validator';
import type {
  SchemaInspection,
  SchemaSource,
  StoredSchemas,
  ValidationError,
  ValidationResult,
} from './validation/validation.types';

/** The result of inspecting a valid schema. */
export interface InspectedSchema {
  readonly draft: string;
  readonly schemaUri: string | null;
  /** The IDs of the stored schemas that it references directly, excluding itself. */
  readonly references: readonly string[];
  /** The versions of all schemas that it references, transitively. */
  readonly closure: readonly SchemaVersionRef[];
  /** The texts of the schemas in `closure`. */
  readonly sources: readonly SchemaSource[];
  /** Keywords that have no effect. Their pointers start with /content. */
  readonly warnings: readonly ValidationError[];
}

/** `$id`s are indexed in the database, which limits their length. */
const maxUriBytes = 1000;

/** Validates schemas and config contents against the current state before a command is proposed. */
@Injectable()
export class SchemaChecks {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: SchemaValidator,
    private readonly holds: SchemaHolds,
    @Inject(SETTINGS) private readonly settings: Settings,
  ) {}

  /** Returns the schema as canonical JSON. Rejects if it is too large. */
  schemaText(content: JsonValue): string {
    return this.#toCanonicalText(content, this.settings.maxSchemaBytes, 'MAX_SCHEMA_BYTES');
  }

  /** Returns the content as canonical JSON. Rejects if it is too large. */
  contentText(content: JsonValue): string {
    return this.#toCanonicalText(content, this.settings.maxContentBytes, 'MAX_CONTENT_BYTES');
  }

  /** Collects one error more than a response can show, so that `truncateResult` knows whether to set `hasMoreErrors`. */
  async validate(schemaId: string, content: JsonValue): Promise<ValidationResult> {
    this.contentText(content);
    const { valid, errors } = await this.validator.validate(
      bundleOf(this.consensus.state, schemaId),
      content,
      maxErrors + 1,
    );
    return { valid, errors: errors.map(withContentPointer) };
  }

  /**
   * Inspects a schema and rejects it if it cannot be stored. `replaced` is the stored schema that it replaces, whose
   * old version cannot be referenced. `candidates` are schemas that will be stored together with it.
   */
  async requireStorable(
    content: JsonValue,
    replaced: SchemaEntity | null,
    { candidates, ...callerOptions }: InspectOptions & { readonly candidates?: SchemaCandidates } = {},
  ): Promise<InspectedSchema> {
    const { state } = this.consensus;
    const options = { isStored: replaced?.content === canonicalText(content), ...callerOptions };
    let catalogue = new SchemaCatalogue(state, candidates);
    let inspection = await this.inspect(content, catalogue, options);
    const { schemaUri } = inspection;
    requireUsableUri(schemaUri);
    requireFreeUri(state, schemaUri, replaced?.id);
    const previousUri = replaced?.schemaUri ?? null;
    if (replaced && schemaUri !== previousUri) requireUnreferenced(state, replaced.id);
    if (replaced && previousUri !== null && inspection.closure.some(({ uri }) => uri === previousUri)) {
      if (schemaUri !== previousUri)
        rejectUri(`was changed, but the schema still references the old one, ${previousUri}`);
      // The schema references itself through other schemas, which must resolve to the new content.
      catalogue = new SchemaCatalogue(
        state,
        candidatesOf([candidateOf(replaced.id, previousUri, canonicalText(content))]),
      );
      inspection = await this.inspect(content, catalogue, options);
    }
    const references = catalogue.idsOf(inspection.references.filter((uri) => uri !== schemaUri));
    const closure = catalogue.versionsOf(inspection.closure);
    const warnings = inspection.warnings.map(withContentPointer);
    return { draft: inspection.draft, schemaUri, references, closure, sources: inspection.closure, warnings };
  }

  /** Returns the warnings of a stored schema, or none if one of its references has been deleted. */
  async warningsOf(content: JsonValue): Promise<readonly ValidationError[]> {
    try {
      const catalogue = new SchemaCatalogue(this.consensus.state);
      const { warnings } = await this.validator.inspect(content, catalogue, { isStored: true });
      return warnings.map(withContentPointer);
    } catch (error) {
      if (error instanceof Rejected && error.code === 'schema-invalid') return [];
      throw error;
    }
  }

  /**
   * Rejects invalid content, and otherwise returns the schema versions that validated it. Waits while an update of the
   * schema pauses config writes (see `SchemaHolds`), so use this only for content that is about to be proposed.
   */
  async requireValid(schemaId: string, content: JsonValue): Promise<readonly SchemaVersionRef[]> {
    await this.holds.waitForRelease(schemaId);
    const { state } = this.consensus;
    const closure = closureOf(state, schemaId).map(versionOf);
    const { valid, errors } = await this.validator.validate(bundleOf(state, schemaId), content);
    if (!valid) reject('content-invalid', { detail: describeCause(errors), errors: errors.map(withContentPointer) });
    await this.holds.waitForRelease(schemaId);
    return closure;
  }

  async inspect(content: JsonValue, catalogue: StoredSchemas, options: InspectOptions): Promise<SchemaInspection> {
    try {
      return await this.validator.inspect(content, catalogue, options);
    } catch (error) {
      if (!(error instanceof Rejected) || error.detail.errors === undefined) throw error;
      throw new Rejected(error.code, { ...error.detail, errors: error.detail.errors.map(withContentPointer) });
    }
  }

  #toCanonicalText(content: JsonValue, maxBytes: number, setting: string): string {
    return requireWithinSize(canonicalText(content), maxBytes, setting);
  }
}

/** Wraps a schema that is not stored yet, so that other schemas can reference it. */
export function candidateOf(schemaId: string, uri: string, text: string): SchemaCandidate {
  return { schemaId, key: `${schemaId}@${createHash('sha256').update(text).digest('base64url')}`, uri, text };
}

/** Prefixes a pointer with /content, because pointers in responses are relative to the request body or resource. */
export function withContentPointer<E extends { readonly pointer?: string }>(
  error: E,
): E & { readonly pointer: string } {
  return { ...error, pointer: `/content${error.pointer ?? ''}` };
}

/**
 * Describes the first error. If that is a type mismatch in an `anyOf` or `oneOf` branch, the user probably meant the
 * branch whose type matches, so this describes that branch's error instead.
 */
function describeCause(errors: readonly ValidationError[]): string | undefined {
  const [first] = errors;
  if (!first) return undefined;
  const isBranchMismatch =
    first.keyword === 'type' &&
    errors.some(({ pointer, keyword }) => pointer === first.pointer && /^(?:any|one)Of$/.test(keyword));
  const nested = isBranchMismatch ? errors.find(({ pointer }) => pointer.startsWith(`${first.pointer}/`)) : undefined;
  const { pointer, message } = nested ?? first;
  return `${pointer === '' ? 'The content' : pointer} ${message}`;
}

function requireWithinSize(text: string, maxBytes: number, setting: string): string {
  const bytes = Buffer.byteLength(text);
  if (bytes > maxBytes) {
    reject('payload-too-large', `The content is ${bytes} bytes as canonical JSON; ${setting} allows ${maxBytes}.`);
  }
  return text;
}

function requireUsableUri(schemaUri: string | null): void {
  if (schemaUri === null) return;
  if (Buffer.byteLength(schemaUri) > maxUriBytes) rejectUri(`is longer than ${maxUriBytes} bytes`);
  if (metaSchemaText(schemaUri) !== undefined)
    reject('schema-id-taken', `The $id ${schemaUri} is reserved for a JSON Schema meta-schema.`);
}

function rejectUri(message: string): never {
  const errors = [{ pointer: '/content/$id', keyword: '$id', message }];
  return reject('schema-invalid', { detail: `The $id ${message}.`, errors });
}
