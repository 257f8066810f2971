import { Inject, Injectable } from '@nestjs/common';
import { hash } from 'node:crypto';
import type { RequestContext } from '../../common/http/request-context';
import { canonicalText, type JsonValue, pointerOf } from '@config-guardian/values';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { environmentOf } from '../../access/projects/environment.rules';
import {
  candidatesOf,
  declaredUri,
  type SchemaCandidate,
  type SchemaCandidates,
} from '../../content/schemas/schema-bundle';
import { candidateOf, withContentPointer, SchemaChecks } from '../../content/schemas/schema-checks';
import { schemaCreator } from '../../content/schemas/schemas.permissions';
import { SchemasService } from '../../content/schemas/schemas.service';
import { SchemaValidator } from '../../content/schemas/validation/schema-validator';
import type { SchemaBundle, SchemaSource } from '../../content/schemas/validation/validation.types';
import { ErrorList } from '../../common/problems/input-errors';

/** A schema from the import file that is not stored yet, but can already validate contents. */
export interface MissingSchema {
  readonly name: string;
  readonly content: JsonValue;
  /** The schema and all schemas that it references. */
  readonly bundle: SchemaBundle & { readonly root: SchemaSource };
}

/** Validates and creates the schemas in an import file that do not exist yet. */
@Injectable()
export class MissingSchemas {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly validator: SchemaValidator,
    private readonly schemas: SchemasService,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'requestTimeoutMs'>,
  ) {}

  /** Returns the schemas in dependency order. Rejects with all errors and their locations in the file. */
  async inspect(
    contents: ReadonlyMap<string, JsonValue>,
    projectId: string,
    context: RequestContext,
  ): Promise<readonly MissingSchema[]> {
    if (contents.size > 0) this.#requireCreatePermission([...contents.keys()], projectId, context);
    // Until a schema is stored, its name serves as its ID. Its URI is empty if it has no `$id`.
    const unstored = Array.from(contents, ([name, content]) => {
      const source = candidateOf(name, declaredUri(content) ?? '', canonicalText(content));
      return { name, content, source };
    });
    // Each schema is inspected together with all the others, because they may reference each other in a cycle.
    const sourcesByUri = candidatesOf(unstored.map(({ source }) => source));
    const inspected: MissingSchema[] = [];
    const errors = new ErrorList();
    let firstRejection: Rejected | undefined;
    for (const { name, content, source } of unstored) {
      try {
        requireUniqueUri(source, sourcesByUri);
        const { sources: references } = await this.checks.requireStorable(content, null, { candidates: sourcesByUri });
        inspected.push({ name, content, bundle: { root: source, references } });
      } catch (error) {
        if (!(error instanceof Rejected) || error.code === 'overloaded') throw error;
        firstRejection ??= error;
        errors.addAll(toFileErrors(name, error));
        if (errors.isFull) reject(firstRejection.code, { errors: errors.toTruncatedArray() });
      }
    }
    if (firstRejection) reject(firstRejection.code, { errors: errors.toArray() });
    return groupByCycle(inspected).flat();
  }

  /** Rejects invalid content in the same way as for a stored schema. */
  async requireValid({ bundle }: MissingSchema, content: JsonValue): Promise<void> {
    const { valid, errors } = await this.validator.validate(bundle, content);
    if (!valid) reject('content-invalid', { errors: errors.map(withContentPointer) });
  }

  /** Creates each schema in its own log entry. Schemas that form a cycle share one entry. */
  async create(
    missing: readonly MissingSchema[],
    projectId: string,
    note: string | null,
    context: RequestContext,
  ): Promise<void> {
    const owner = this.#ownerFor(projectId);
    for (const cycle of groupByCycle(missing)) {
      const names = cycle.map(({ name }) => name);
      const commandId = hash('sha256', JSON.stringify([context.commandId, 'schema', ...names]), 'base64url');
      const deadline = context.deadline.forStep(this.settings.requestTimeoutMs);
      // Each command needs its own identity for retries, so replace or drop the import's idempotency fields.
      const { matchesStored: _, ...baseContext } = context;
      const commandContext = { ...baseContext, commandId, fingerprint: commandId, deadline };
      const [first, ...others] = cycle;
      if (first && others.length === 0)
        await this.schemas.create({ name: first.name, content: first.content, note, ...owner }, commandContext);
      else await this.schemas.createCycle(cycle, { note, ...owner }, commandContext);
    }
  }

  /** The base project owns the new schemas, so that its admins can change them. */
  #ownerFor(projectId: string): { readonly projectId: string } {
    return { projectId: environmentOf(this.consensus.state, projectId)?.parentId ?? projectId };
  }

  #requireCreatePermission(names: readonly string[], projectId: string, context: RequestContext): void {
    try {
      this.consensus.checkPermission(schemaCreator, context, this.#ownerFor(projectId));
    } catch (error) {
      // An admin of an environment may have no role in its base project.
      if (!(error instanceof Rejected) || !['forbidden', 'project-not-found'].includes(error.code)) throw error;
      const message = 'does not exist yet, and only project admins can create it';
      reject('forbidden', { errors: names.map((name) => ({ pointer: pointerOf(['schemas', name]), message })) });
    }
  }
}

/** Schemas reference each other by `$id`, so it must also be unique within the file. */
function requireUniqueUri({ uri, schemaId: name }: SchemaCandidate, sourcesByUri: SchemaCandidates): void {
  const otherName = sourcesByUri.get(uri)?.schemaId;
  if (uri !== '' && otherName !== name)
    reject('schema-id-taken', `The $id ${uri} is also used by the schema "${otherName}" in the file.`);
}

/** Groups schemas that reference each other, in dependency order. `bundle.references` includes indirect references. */
function groupByCycle(missing: readonly MissingSchema[]): readonly (readonly MissingSchema[])[] {
  const keyOf = ({ bundle }: MissingSchema): string => bundle.root.key;
  const missingKeys = new Set(missing.map(keyOf));
  const reachableKeys = new Map(
    missing.map((schema) => {
      const keys = schema.bundle.references.map(({ key }) => key).filter((key) => missingKeys.has(key));
      return [keyOf(schema), new Set([keyOf(schema), ...keys])];
    }),
  );
  const reachableFrom = (key: string): ReadonlySet<string> => reachableKeys.get(key) ?? new Set();
  // All schemas of a cycle map to the same array, so the distinct arrays are the cycles.
  const cycleByKey = new Map<string, MissingSchema[]>();
  // If A references B and B does not reference A, then A reaches more schemas than B. So this order puts B first.
  for (const schema of [...missing].sort((a, b) => reachableFrom(keyOf(a)).size - reachableFrom(keyOf(b)).size)) {
    const key = keyOf(schema);
    const cycleMember = [...reachableFrom(key)].find(
      (candidate) => cycleByKey.has(candidate) && reachableFrom(candidate).has(key),
    );
    const cycle = cycleByKey.get(cycleMember ?? key) ?? [];
    cycle.push(schema);
    cycleByKey.set(key, cycle);
  }
  return [...new Set(cycleByKey.values())];
}

/** Rewrites error pointers from `/content` to the schema's location in the file. */
function toFileErrors(name: string, { detail }: Rejected): readonly InputError[] {
  const prefix = pointerOf(['schemas', name]);
  const { errors = [{ message: detail.detail ?? 'cannot be stored' }] } = detail;
  return errors.map(({ pointer = '', ...error }) => ({
    ...error,
    pointer: `${prefix}${pointer.replace(/^\/content/, '')}`,
  }));
}
