import Ajv, { type ValidateFunction } from 'ajv';
import addFormats from 'ajv-formats';
import { openApiDocument } from './openapi-document';

interface DocumentedResponse {
  readonly description: string;
  readonly content?: Readonly<Record<string, { readonly schema: object }>>;
}

interface DocumentedOperation {
  readonly responses: Readonly<Record<string, DocumentedResponse>>;
}

interface Document {
  readonly paths: Readonly<Record<string, Readonly<Record<string, DocumentedOperation>>>>;
  readonly components: { readonly schemas: Record<string, Record<string, unknown>> };
}

const document = JSON.parse(openApiDocument(), (name, value: unknown) => {
  // Examples contain schemas with their own $id, which Ajv would treat as part of the document.
  if (name === 'example') return undefined;
  return isNullable(value) ? { anyOf: [withoutNullable(value), { type: 'null' }] } : value;
}) as Document;

function withoutNullable(schema: object): object {
  return Object.fromEntries(Object.entries(schema).filter(([name]) => name !== 'nullable'));
}

function isNullable(value: unknown): value is object {
  return typeof value === 'object' && value !== null && 'nullable' in value && value.nullable === true;
}
// An undocumented field is a bug in the document, so disallow additional properties.
for (const schema of Object.values(document.components.schemas)) {
  if (schema['type'] === 'object' && schema['properties'] && schema['additionalProperties'] === undefined)
    schema['additionalProperties'] = false;
}

// Most validators run only a few times, so compiling them quickly matters more than their speed.
const fastCompilation = { inlineRefs: false, validateSchema: false, code: { optimize: false } };
const ajv = addFormats(new Ajv({ strict: false, allErrors: true, validateFormats: true, ...fastCompilation }));
ajv.addSchema({ $id: 'openapi', components: document.components });
const compiled = new Map<string, ValidateFunction>();

const paths = Object.keys(document.paths).map((path) => ({
  path,
  // OpenAPI cannot express that `{path}` may contain slashes.
  pattern: new RegExp(
    `^${path
      .replace(/[.*+?^$()|[\]\\]/g, '\\$&')
      .replace('{path}', '.+')
      .replace(/\{[^}]+\}/g, '[^/]+')}$`,
  ),
  parameterCount: (path.match(/\{/g) ?? []).length,
}));

function operationOf(method: string, url: string): { name: string; definition: DocumentedOperation } | undefined {
  const path = url.replace(/\?.*$/s, '');
  const [bestMatch] = paths
    .filter(({ pattern }) => pattern.test(path))
    .sort((a, b) => a.parameterCount - b.parameterCount);
  const definition = bestMatch && document.paths[bestMatch.path]?.[method === 'head' ? 'get' : method];
  return definition && { name: `${method.toUpperCase()} ${bestMatch.path}`, definition };
}

/** The parts of a response that every client provides. */
export interface ReceivedResponse {
  readonly status: number;
  /** The media type, without its parameters. */
  readonly type: string;
  readonly text: string;
}

/**
 * Thrown for a response that the OpenAPI document does not describe. The request itself succeeded, so code that
 * tolerates failed requests must not swallow this error.
 */
export class UndocumentedResponse extends Error {}

/** Throws if the OpenAPI document does not describe this response for the operation. */
export function checkResponse(method: string, url: string, { status, type, text }: ReceivedResponse): void {
  const operation = operationOf(method, url);
  if (!operation) {
    // A request that matches no operation may be rejected, or be outside the API.
    if ([400, 401, 404, 405, 408, 413, 415, 422, 429].includes(status) || /^\/(docs|openapi|console|$)/.test(url))
      return;
    throw new UndocumentedResponse(`${method.toUpperCase()} ${url} returned ${status}, but is not in openapi.yaml`);
  }
  const { name, definition } = operation;
  // Any HTTP server may return this before routing.
  if (status === 405) return;
  const documented = definition.responses[status];
  if (!documented)
    throw new UndocumentedResponse(`${name} returned ${status} (${text}), which openapi.yaml does not document`);
  if (method === 'head' || status === 204 || status === 304) return;
  const media = documented.content?.[type];
  if (!media)
    throw new UndocumentedResponse(`${name} returned ${status} as ${type}, which openapi.yaml does not document`);
  if (!/json$/.test(type)) return;
  const body: unknown = JSON.parse(text);
  const validate = validatorOf(`${name} ${status} ${type}`, media.schema);
  if (!validate(body))
    throw new UndocumentedResponse(
      `${name} returned ${status} with a body that openapi.yaml does not allow: ${ajv.errorsText(validate.errors)}\n${text}`,
    );
  if (type !== 'application/problem+json') return;
  const { code } = body as { readonly code: string };
  if (!documented.description.includes(`\`${code}\``))
    throw new UndocumentedResponse(
      `${name} returned ${status} ${code}, which openapi.yaml does not list for that status`,
    );
}

/** Throws if the OpenAPI document does not describe this event of a watch. */
export function checkEvent(url: string, event: string, data: unknown): void {
  const stream = operationOf('get', url)?.definition.responses[200]?.content?.['text/event-stream'];
  const schema = (stream as { 'x-events'?: Record<string, object> } | undefined)?.['x-events']?.[event];
  if (!schema) throw new UndocumentedResponse(`${url} sent the event ${event}, which openapi.yaml does not document`);
  const validate = validatorOf(`${url} ${event}`, schema);
  if (!validate(data))
    throw new UndocumentedResponse(
      `${url} sent a ${event} event that openapi.yaml does not allow: ${ajv.errorsText(validate.errors)}`,
    );
}

function validatorOf(key: string, schema: object): ValidateFunction {
  const cached = compiled.get(key);
  if (cached) return cached;
  const text = JSON.stringify(schema).replaceAll('"#/components', '"openapi#/components');
  const validate = ajv.compile(JSON.parse(text) as object);
  compiled.set(key, validate);
  return validate;
}
