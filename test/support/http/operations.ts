import { openApiDocument } from './openapi-document';
import type { Method } from '../node/remote-world';

/** One operation of the OpenAPI document. */
export interface Operation {
  readonly operationId: string;
  readonly method: Method;
  /** The path, with its parameters in braces. */
  readonly path: string;
  /** The status code of a successful response. */
  readonly success: number;
  /** The names of its query parameters. */
  readonly query: readonly string[];
  /** The names of its body fields. */
  readonly members: readonly string[];
}

interface DocumentedOperation {
  readonly operationId: string;
  readonly responses: object;
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: {
    readonly content: Readonly<Record<string, { readonly schema: { readonly $ref?: string } }>>;
  };
}

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, DocumentedOperation>>>>;
  readonly components: { readonly schemas: Readonly<Record<string, { readonly properties?: object }>> };
}

/** All operations in the OpenAPI document, for tests that must cover each of them. */
export function allOperations(): readonly Operation[] {
  const { paths, components } = JSON.parse(openApiDocument()) as Document;
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, operation]) => ({
      operationId: operation.operationId,
      method: method as Method,
      path,
      success: Math.min(...Object.keys(operation.responses).map(Number)),
      query: (operation.parameters ?? []).filter((parameter) => parameter.in === 'query').map(({ name }) => name),
      members: bodyFieldsOf(operation, components),
    })),
  );
}

function bodyFieldsOf({ requestBody }: DocumentedOperation, { schemas }: Document['components']): readonly string[] {
  const name = requestBody?.content['application/json']?.schema.$ref?.replace(/^.*\//, '') ?? '';
  return Object.keys(schemas[name]?.properties ?? {});
}

export const fillPath = (path: string, parameters: Readonly<Record<string, string | number>>): string =>
  path.replace(/\{([^}]+)\}/g, (_match, name: string) => encodeURIComponent(parameters[name] ?? `no-${name}`));
