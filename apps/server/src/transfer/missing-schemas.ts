import { Inject, Injectable } from '@nestjs/common';
import { hash } from 'node:crypto';
import { Deadline } from '../common/deadline';
import type { RequestContext } from '../common/http/request-context';
import { canonicalText, pointerOf } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { InputError } from '../common/problems/rejected';
import { reject, Rejected } from '../common/problems/rejected';
import { ENVIRONMENT } from '../common/settings/env';
import type { Environment } from '../common/settings/env';
import { ConsensusService } from '../consensus/consensus.service';
import { environmentOf } from '../projects/environment.rules';
import type { SchemaCandidate, SchemaCandidates } from '../schemas/schema-bundle';
import { candidatesOf, uriStatedIn } from '../schemas/schema-bundle';
import { candidateOf, inContent, SchemaChecks } from '../schemas/schema-checks';
import { schemaMaker } from '../schemas/schemas.permissions';
import { SchemasService } from '../schemas/schemas.service';
import { SchemaValidator } from '../schemas/validation/schema-validator';
import type { SchemaBundle, SchemaSource } from '../schemas/validation/validation.types';
import { requireActor } from '../users/users.permissions';
import { ErrorList } from '../common/problems/input-errors';

/** A schema that is not stored yet but can already validate contents. */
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
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'requestTimeoutMs'>,
  ) {}

  /** Returns the schemas in dependency order. Rejects with all errors and their locations in the file. */
  async inspect(
    contents: ReadonlyMap<string, JsonValue>,
    projectId: string,
    context: RequestContext,
  ): Promise<readonly MissingSchema[]> {
    if (contents.size > 0) this.#requireMaker([...contents.keys()], projectId, context);
    const sources = new Map(
      [...contents].map(([name, content]) => [
        name,
        candidateOf(name, uriStatedIn(content) ?? '', canonicalText(content)),
      ]),
    );
    // Each schema is inspected together with all the others, because they may reference each other in a cycle.
    const candidates = candidatesOf([...sources.values()]);
    const found: MissingSchema[] = [];
    const errors = new ErrorList();
    let first: Rejected | undefined;
    for (const [name, source] of sources) {
      const content = contents.get(name) ?? null;
      try {
        requireOwnUri(source, candidates);
        const { sources: references } = await this.checks.requireStorable(content, null, candidates);
        found.push({ name, content, bundle: { root: source, references } });
      } catch (error) {
        if (!(error instanceof Rejected) || error.code === 'overloaded') throw error;
        first ??= error;
        errors.addAll(errorsOf(name, error));
        if (errors.isFull) reject(first.code, { errors: errors.toUnfinishedArray() });
      }
    }
    if (first) reject(first.code, { errors: errors.toArray() });
    return inCircles(found).flat();
  }

  /** Rejects invalid content in the same way as for a stored schema. */
  async requireValid({ bundle }: MissingSchema, content: JsonValue): Promise<void> {
    const { valid, errors } = await this.validator.validate(bundle, content);
    if (!valid) reject('content-invalid', { errors: errors.map(inContent) });
  }

  /** Creates each schema in its own log entry. Schemas that form a cycle share one entry. */
  async make(
    missing: readonly MissingSchema[],
    projectId: string,
    note: string | null,
    context: RequestContext,
  ): Promise<void> {
    const owner = this.#ownerFor(projectId, context);
    for (const circle of inCircles(missing)) {
      const names = circle.map(({ name }) => name);
      const commandId = hash('sha256', JSON.stringify([context.commandId, 'schema', ...names]), 'base64url');
      const deadline = Deadline.after(this.environment.requestTimeoutMs);
      const { plainHash: _, isOfThisRequest: __, ...about } = context;
      const own = { ...about, commandId, fingerprint: commandId, deadline };
      const [first, ...others] = circle;
      if (first && others.length === 0)
        await this.schemas.create({ name: first.name, content: first.content, note, ...owner }, own);
      else await this.schemas.createCircle(circle, { note, ...owner }, own);
    }
  }

  /** Schemas imported by a system administrator have no owner. Otherwise the target's base project owns them. */
  #ownerFor(projectId: string, context: RequestContext): { readonly projectId?: string } {
    const { state } = this.consensus;
    if (requireActor(state, context).isAdmin) return {};
    return { projectId: environmentOf(state, projectId)?.parentId ?? projectId };
  }

  #requireMaker(names: readonly string[], projectId: string, context: RequestContext): void {
    try {
      this.consensus.checkPermission(schemaMaker, context, this.#ownerFor(projectId, context));
    } catch (error) {
      // An admin of an environment may have no role in its base project.
      if (!(error instanceof Rejected) || !['forbidden', 'project-not-found'].includes(error.code)) throw error;
      const message = 'does not exist yet, and only project admins can create it';
      reject('forbidden', { errors: names.map((name) => ({ pointer: pointerOf(['schemas', name]), message })) });
    }
  }
}

/** Schemas reference each other by `$id`, so it must also be unique within the file. */
function requireOwnUri({ uri, schemaId: name }: SchemaCandidate, candidates: SchemaCandidates): void {
  const holder = candidates.get(uri)?.schemaId;
  if (uri !== '' && holder !== name)
    reject('schema-id-taken', `The $id ${uri} is also used by the schema "${holder}" in the file.`);
}

/** Groups schemas into strongly connected components, in dependency order. */
function inCircles(missing: readonly MissingSchema[]): readonly (readonly MissingSchema[])[] {
  const keyOf = ({ bundle }: MissingSchema): string => bundle.root.key;
  const all = new Set(missing.map(keyOf));
  const reached = new Map(
    missing.map((schema) => {
      const keys = schema.bundle.references.map(({ key }) => key).filter((key) => all.has(key));
      return [keyOf(schema), new Set([keyOf(schema), ...keys])];
    }),
  );
  const reachOf = (key: string): ReadonlySet<string> => reached.get(key) ?? new Set();
  const circles = new Map<string, MissingSchema[]>();
  // A schema reaches more schemas than any dependency outside its own cycle, so sorting by reach gives dependency
  // order.
  for (const schema of [...missing].sort((a, b) => reachOf(keyOf(a)).size - reachOf(keyOf(b)).size)) {
    const key = keyOf(schema);
    const other = [...reachOf(key)].find((one) => circles.has(one) && reachOf(one).has(key));
    const circle = circles.get(other ?? '') ?? [];
    circle.push(schema);
    circles.set(key, circle);
  }
  return [...new Set(circles.values())];
}

/** Rewrites error pointers from `/content` to the schema's location in the file. */
function errorsOf(name: string, { detail }: Rejected): readonly InputError[] {
  const place = pointerOf(['schemas', name]);
  const { errors = [{ message: detail.detail ?? 'cannot be stored' }] } = detail;
  return errors.map(({ pointer = '', ...error }) => ({
    ...error,
    pointer: `${place}${pointer.replace(/^\/content/, '')}`,
  }));
}
