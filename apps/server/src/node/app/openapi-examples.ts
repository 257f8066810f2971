import type { OpenAPIObject } from '@nestjs/swagger';
import { exampleBodies, placeholders } from './openapi-example-bodies';

type Operation = NonNullable<OpenAPIObject['paths'][string]['get']>;

export function operationsOf(document: OpenAPIObject): readonly Operation[] {
  return Object.values(document.paths).flatMap(({ get, post, put, patch, delete: remove }) =>
    [get, post, put, patch, remove].filter((operation) => operation !== undefined),
  );
}

/**
 * Adds the example bodies to their operations. Without them, Swagger UI would combine the examples of all fields, some
 * of which are mutually exclusive. Throws for an unknown operation, so that a rename is noticed.
 */
export function addExampleBodies(document: OpenAPIObject): void {
  const operations = new Map(operationsOf(document).map((operation) => [operation.operationId, operation]));
  for (const [operationId, examples] of Object.entries(exampleBodies)) {
    const body = operations.get(operationId)?.requestBody;
    for (const [name, value] of Object.entries(examples)) {
      const type = typeof value === 'string' ? 'application/yaml' : 'application/json';
      const media = body && 'content' in body ? body.content[type] : undefined;
      if (!media) throw new Error(`${operationId} has an example body but does not accept ${type}`);
      const description = [...new Set(instructionsFor(value))].join(' ');
      media.examples = { ...media.examples, [name]: { ...(description && { description }), value } };
    }
  }
}

/** Returns a sentence for each field that the reader must fill in. */
function instructionsFor(value: unknown, field = ''): readonly string[] {
  if (field === 'expectedVersion' && value !== 0) return ['In `expectedVersion`, enter the current `version`.'];
  if (Array.isArray(value)) return value.flatMap((item) => instructionsFor(item, field));
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([name, child]) => instructionsFor(child, name));
  const placeholder = Object.values(placeholders).find((candidate) => candidate.value === value);
  return placeholder ? [`In \`${field}\`, enter ${placeholder.replacement}.`] : [];
}
