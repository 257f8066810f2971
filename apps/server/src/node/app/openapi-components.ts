import { createHash } from 'node:crypto';
import type { OpenAPIObject } from '@nestjs/swagger';
import { operationsOf } from './openapi-examples';

type Section = 'headers' | 'parameters' | 'responses';

/** One place where an operation defines a header, a parameter or a response. */
interface Use {
  readonly name: string;
  readonly definition: object;
  readonly replaceWith: (reference: { $ref: string }) => void;
}

/** Moves the headers, parameters and error responses that operations repeat to `components`, which halves the size. */
export function shareComponents(document: OpenAPIObject): void {
  share(document, 'headers', headerUses(document));
  share(document, 'parameters', parameterUses(document));
  share(document, 'responses', problemUses(document));
}

/** Reverses `shareComponents` in a copy of the document. References to schemas stay. */
export function inlineComponents(document: OpenAPIObject): OpenAPIObject {
  const { headers, parameters, responses, ...components } = document.components ?? {};
  const shared: Readonly<Record<string, Record<string, unknown> | undefined>> = { headers, parameters, responses };
  const json = JSON.stringify({ ...document, components }, (_key, value: { $ref?: unknown } | null | undefined) => {
    if (typeof value?.$ref !== 'string') return value;
    const [section = '', name = ''] = value.$ref.replace('#/components/', '').split('/');
    return shared[section]?.[name] ?? value;
  });
  return JSON.parse(json) as OpenAPIObject;
}

function headerUses(document: OpenAPIObject): readonly Use[] {
  const responses = operationsOf(document).flatMap((operation) => Object.values(operation.responses));
  return responses.flatMap((response) => {
    const headers = (response && 'headers' in response && response.headers) || {};
    return Object.entries(headers).map<Use>(([name, definition]) => ({
      name,
      definition,
      replaceWith: (reference) => (headers[name] = reference),
    }));
  });
}

function parameterUses(document: OpenAPIObject): readonly Use[] {
  return operationsOf(document).flatMap(({ parameters = [] }) =>
    parameters.flatMap<Use>((definition, position) => {
      if (!('name' in definition)) return [];
      return { name: definition.name, definition, replaceWith: (reference) => (parameters[position] = reference) };
    }),
  );
}

/** An error response is named after the first of the problem codes that its description lists. */
function problemUses(document: OpenAPIObject): readonly Use[] {
  return operationsOf(document).flatMap(({ responses }) =>
    Object.entries(responses).flatMap<Use>(([status, definition]) => {
      if (!definition || !('description' in definition)) return [];
      const [, name] = /^`([a-z-]+)`:/.exec(definition.description) ?? [];
      return name ? { name, definition, replaceWith: (reference) => (responses[status] = reference) } : [];
    }),
  );
}

function share(document: OpenAPIObject, section: Section, uses: readonly Use[]): void {
  const components: Record<string, object> = {};
  for (const equalUses of groupRepeatedUses(uses)) {
    const [{ name, definition }] = equalUses;
    // Unlike a counter, the hash does not change when another definition with this name is added.
    const componentName = name in components ? `${name}-${shortHash(definition)}` : name;
    if (componentName in components) throw new Error(`Two OpenAPI ${section} have the name ${componentName}`);
    components[componentName] = definition;
    for (const { replaceWith } of equalUses) replaceWith({ $ref: `#/components/${section}/${componentName}` });
  }
  const sorted = Object.entries(components).sort(([a], [b]) => (a < b ? -1 : 1));
  document.components = { ...document.components, [section]: Object.fromEntries(sorted) };
}

/** Groups equal uses, with the largest group first. A definition that is used once stays in its operation. */
function groupRepeatedUses(uses: readonly Use[]): readonly (readonly [Use, ...Use[]])[] {
  const groups = new Map<string, readonly [Use, ...Use[]]>();
  for (const use of uses) {
    const key = JSON.stringify([use.name, use.definition]);
    groups.set(key, [use, ...(groups.get(key) ?? [])]);
  }
  return [...groups.values()].filter((group) => group.length > 1).sort((a, b) => b.length - a.length);
}

const shortHash = (definition: object): string =>
  createHash('sha256').update(JSON.stringify(definition)).digest('hex').slice(0, 5);
