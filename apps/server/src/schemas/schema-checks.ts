import { Inject, Injectable } from '@nestjs/common';
import { createHash } from 'node:crypto';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { canonicalText, isExactNumber, placesOfKept } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { Rejected, reject } from '../common/problems/rejected';
import { ConsensusService } from '../consensus/consensus.service';
import { mostErrors } from '../common/problems/input-errors';
import { HeldSchemas } from './held-schemas';
import type { SchemaCandidate, SchemaCandidates } from './schema-bundle';
import { bundleOf, candidatesOf, SchemaCatalogue } from './schema-bundle';
import type { SchemaEntity } from './schema.entity';
import type { SchemaVersionRef } from './schema.rules';
import { closureOf, requireFreeUri, requireNotReferredTo, versionOf } from './schema.rules';
import { metaSchemaText } from './validation/meta-schemas';
import { SchemaValidator } from './validation/schema-validator';
import type {
  SchemaInspection,
  SchemaSource,
  StoredSchemas,
  ValidationError,
  Verdict,
} from './validation/validation.types';

/** A valid schema, and what it was inspected with. */
export interface InspectedSchema {
  readonly draft: string;
  readonly schemaUri: string | null;
  /** Ids of the stored schemas that it refers to itself; never its own. */
  readonly references: readonly string[];
  /** The versions of these and of what they refer to in turn. */
  readonly closure: readonly SchemaVersionRef[];
  readonly sources: readonly SchemaSource[];
  /** Pointers begin with /content. */
  readonly warnings: readonly ValidationError[];
}

/** Nodes of the previous release return stored numbers as JavaScript reads them. */
const exactNumbersSince = 2;

/** `$id`s are indexed, and the index limits their length. */
const longestUri = 1000;

/** Validates schemas and contents against the present state, before anything is proposed. */
@Injectable()
export class SchemaChecks {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: SchemaValidator,
    private readonly held: HeldSchemas,
    @Inject(ENVIRONMENT) private readonly environment: Environment,
  ) {}

  schemaText(content: JsonValue): string {
    return this.#text(content, this.environment.maxSchemaBytes, 'MAX_SCHEMA_BYTES');
  }

  contentText(content: JsonValue): string {
    return this.#text(content, this.environment.maxContentBytes, 'MAX_CONTENT_BYTES');
  }

  /** Returns one error more than a response shows, so that `limitVerdict` can tell whether there are more. */
  async verdict(schemaId: string, content: JsonValue): Promise<Verdict> {
    this.contentText(content);
    const { valid, errors } = await this.validator.validate(
      bundleOf(this.consensus.state, schemaId),
      content,
      mostErrors + 1,
    );
    return { valid, errors: errors.map(inContent) };
  }

  /**
   * Rejects a schema that cannot be stored. `self` is the stored schema that it would replace: its old version does not
   * count as something to refer to. `others` are about to be stored with it.
   */
  async requireStorable(
    content: JsonValue,
    self: SchemaEntity | null,
    others?: SchemaCandidates,
  ): Promise<InspectedSchema> {
    const { state } = this.consensus;
    let catalogue = new SchemaCatalogue(state, others);
    let inspection = await this.inspect(content, catalogue);
    const { schemaUri } = inspection;
    requireUsableUri(schemaUri);
    requireFreeUri(state, schemaUri, self?.id);
    const ownUri = self?.schemaUri ?? null;
    if (self && schemaUri !== ownUri) requireNotReferredTo(state, self.id);
    if (self && ownUri !== null && inspection.closure.some(({ uri }) => uri === ownUri)) {
      if (schemaUri !== ownUri) refuseUri(`changes, but the schema still refers to the old one, ${ownUri}`);
      // The schema refers to itself through others, which have to find the new content.
      catalogue = new SchemaCatalogue(state, candidatesOf([candidateOf(self.id, ownUri, canonicalText(content))]));
      inspection = await this.inspect(content, catalogue);
    }
    const references = catalogue.idsOf(inspection.references.filter((uri) => uri !== schemaUri));
    const closure = catalogue.versionsOf(inspection.closure);
    const warnings = inspection.warnings.map(inContent);
    return { draft: inspection.draft, schemaUri, references, closure, sources: inspection.closure, warnings };
  }

  /** Returns the warnings of a stored schema; none if something that it refers to was deleted. */
  async warningsOf(content: JsonValue): Promise<readonly ValidationError[]> {
    try {
      return (await this.validator.inspect(content, new SchemaCatalogue(this.consensus.state))).warnings.map(inContent);
    } catch (error) {
      if (error instanceof Rejected && error.code === 'schema-invalid') return [];
      throw error;
    }
  }

  /**
   * Rejects a content that breaks the schema. Returns the versions that it was checked with. Only for contents that are
   * about to be proposed, because it waits while the schema is about to change.
   */
  async requireValid(schemaId: string, content: JsonValue): Promise<readonly SchemaVersionRef[]> {
    await this.held.untilReleased(schemaId);
    const { state } = this.consensus;
    const closure = closureOf(state, schemaId).map(versionOf);
    const { valid, errors } = await this.validator.validate(bundleOf(state, schemaId), content);
    if (!valid) reject('content-invalid', { detail: causeIn(errors), errors: errors.map(inContent) });
    await this.held.untilReleased(schemaId);
    return closure;
  }

  async inspect(content: JsonValue, catalogue: StoredSchemas): Promise<SchemaInspection> {
    try {
      return await this.validator.inspect(content, catalogue);
    } catch (error) {
      if (!(error instanceof Rejected) || error.detail.errors === undefined) throw error;
      throw new Rejected(error.code, { ...error.detail, errors: error.detail.errors.map(inContent) });
    }
  }

  #text(content: JsonValue, maxBytes: number, setting: string): string {
    const text = requireWithin(canonicalText(content), maxBytes, setting);
    if (this.consensus.state.clusterVersion < exactNumbersSince) requireOrdinaryNumbers(text);
    return text;
  }
}

/** A schema that is not stored yet, in the form in which other schemas refer to it. */
export function candidateOf(schemaId: string, uri: string, text: string): SchemaCandidate {
  return { schemaId, key: `${schemaId}@${createHash('sha256').update(text).digest('base64url')}`, uri, text };
}

/** Pointers in answers start at the object that has the member `content`: the body, or the resource. */
export function inContent<E extends { readonly pointer?: string }>(error: E): E & { readonly pointer: string } {
  return { ...error, pointer: `/content${error.pointer ?? ''}` };
}

/**
 * Describes the first error. If that is an alternative of the wrong type, the one whose type fits was probably meant,
 * so its error is described instead.
 */
function causeIn(errors: readonly ValidationError[]): string | undefined {
  const [first] = errors;
  if (!first) return undefined;
  const isOfAlternative =
    first.keyword === 'type' &&
    errors.some(({ pointer, keyword }) => pointer === first.pointer && /^(?:any|one)Of$/.test(keyword));
  const within = isOfAlternative ? errors.find(({ pointer }) => pointer.startsWith(`${first.pointer}/`)) : undefined;
  const { pointer, message } = within ?? first;
  return `${pointer === '' ? 'The content' : pointer} ${message}`;
}

function requireWithin(text: string, maxBytes: number, setting: string): string {
  const bytes = Buffer.byteLength(text);
  if (bytes > maxBytes) {
    reject('payload-too-large', `The content has ${bytes} bytes of canonical text; ${setting} allows ${maxBytes}.`);
  }
  return text;
}

function requireOrdinaryNumbers(text: string): void {
  const rounded = placesOfKept(text)
    .map(({ at, end }) => text.slice(at, end))
    .find((token) => !isExactNumber(token));
  if (rounded === undefined) return;
  const detail =
    `Not every member of the cluster runs a release that keeps the number ${rounded.slice(0, 60)} as it is written. ` +
    'It works when the upgrade is finished.';
  reject('cluster-upgrading', { detail, retryAfterSeconds: 5 });
}

function requireUsableUri(schemaUri: string | null): void {
  if (schemaUri === null) return;
  if (Buffer.byteLength(schemaUri) > longestUri) refuseUri(`is longer than ${longestUri} bytes`);
  if (metaSchemaText(schemaUri) !== undefined)
    reject('schema-id-taken', `The $id ${schemaUri} belongs to JSON Schema itself.`);
}

function refuseUri(message: string): never {
  const errors = [{ pointer: '/content/$id', keyword: '$id', message }];
  return reject('schema-invalid', { detail: `The $id ${message}.`, errors });
}
