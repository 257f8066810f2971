import { limitErrors } from '../../../common/problems/input-errors';
import { reject, type RejectionDetail } from '../../../common/problems/rejected';
import { listNames } from '../../../common/problems/list-names';
import type { Validate } from './ajv-engine';
import { parseForEngine } from './exact-numbers';
import { type LinkedResource, LinkedSchemaWriter } from './linked-schema';
import { analyzeSchema, findExcessiveRecursion, type SchemaAnalysis } from './schema-analysis';
import { SchemaLinker, schemaUriOf } from './schema-linker';
import { measureSchema, type SchemaSize } from './schema-size';
import { type SchemaWarning, schemaWarnings } from './schema-warnings';
import type { Draft, SchemaSource, ValidationError } from './validation.types';

/** A schema with all references resolved, ready for an engine to compile. */
export interface LinkedSchema extends SchemaAnalysis, SchemaSize {
  readonly draft: Draft;
  readonly schemaUri: string | null;
  /** The root resource comes first. */
  readonly resources: readonly LinkedResource[];
  /** The `$id`s of the stored schemas that the root references directly. */
  readonly directReferences: readonly string[];
  /** All stored schemas that the root references, transitively. */
  readonly closure: readonly SchemaSource[];
  readonly warnings: readonly SchemaWarning[];
}

export interface LinkRequest {
  readonly text: string;
  readonly sources: readonly SchemaSource[];
  /** Whether the schema has already been inspected. */
  readonly isTrusted: boolean;
}

/** Thrown for references to schemas that were not provided. The caller can look them up and try again. */
export class MissingSchemas extends Error {
  constructor(
    readonly uris: readonly string[],
    readonly errors: readonly ValidationError[],
  ) {
    super(`no schema for ${listNames(uris)}`);
  }
}

/**
 * Resolves all references of a schema. Throws `MissingSchemas`, or a `schema-invalid` rejection with pointers into the
 * schema.
 */
export function linkSchema({ text, sources, isTrusted }: LinkRequest): LinkedSchema {
  const linker = new SchemaLinker(new Map(sources.map((source) => [source.uri, source])), isTrusted);
  const document = linker.link(parseForEngine(text));
  if (linker.missingUris.size > 0) throw new MissingSchemas([...linker.missingUris], linker.errors);
  if (linker.errors.length > 0) rejectSchema(linker.errors);
  const root = document.nodes.get('');
  if (!root) throw new Error('the schema has no root');
  const nodes = linker.documents.flatMap((linked) => [...linked.nodes.values()]);
  const recursion = findExcessiveRecursion(nodes);
  if (recursion) {
    const { node, message } = recursion;
    rejectSchema([{ pointer: node.resource.document === document ? node.pointer : '', keyword: '$ref', message }]);
  }
  return {
    ...analyzeSchema(root, linker.resources, nodes),
    ...measureSchema(root),
    draft: root.resource.dialect.draft,
    schemaUri: schemaUriOf(document),
    resources: new LinkedSchemaWriter(linker.resources).write(),
    directReferences: [...linker.directReferences].sort(),
    closure: [...linker.closure.values()],
    warnings: isTrusted ? [] : schemaWarnings(document.nodes.values()),
  };
}

/** Reports an engine's compile error as an invalid schema. */
export async function compileOrReject(compile: () => Validate | Promise<Validate>): Promise<Validate> {
  try {
    return await compile();
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return rejectSchema([{ pointer: '', keyword: '$schema', message: `cannot be compiled: ${reason}` }]);
  }
}

export function rejectSchema(errors: readonly ValidationError[]): never {
  reject('schema-invalid', toRejectionDetail(errors));
}

export function toRejectionDetail(errors: readonly ValidationError[]): RejectionDetail {
  const limited = limitErrors(errors);
  const [first] = limited;
  return { detail: first ? `${first.pointer || 'The schema'}: ${first.message}` : undefined, errors: limited };
}
