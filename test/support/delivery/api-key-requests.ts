import { openApiDocument } from '../http/openapi-document';
import { fillPath } from '../http/operations';
import type { PlainRequest } from '../http/plain-request';

interface DocumentedOperation {
  readonly security?: readonly object[];
  readonly responses: object;
  readonly requestBody?: {
    readonly content: Readonly<Record<string, { readonly examples: Readonly<Record<string, { value: object }>> }>>;
  };
}

type Paths = Readonly<Record<string, Readonly<Record<string, DocumentedOperation>>>>;

/** The project needs the JSON config `app` and the text config `notes.txt`. */
const pathParameters = { key: 'app', names: 'app', profiles: 'default', label: 'main', path: 'notes.txt' };

/**
 * Returns requests to every operation of the OpenAPI document that takes an API key: one for each way to send the key,
 * and for each example of its body.
 */
export function requestsWithApiKey(apiKey: string): readonly PlainRequest[] {
  const { paths } = JSON.parse(openApiDocument()) as { readonly paths: Paths };
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods).flatMap(([method, operation]) => {
      const ways = waysToSend(apiKey, path, operation);
      if (ways.length === 0 && JSON.stringify(operation.responses).includes('invalid-api-key'))
        throw new Error(`${method} ${path} takes an API key in a way that this file does not know.`);
      return ways.flatMap((way) => withExampleBodies({ method, ...way }, operation));
    }),
  );
}

function waysToSend(apiKey: string, path: string, { security = [] }: DocumentedOperation) {
  const schemes = security.flatMap(Object.keys);
  const basicAuth = `Basic ${btoa(`user:${apiKey}`)}`;
  const pathWithoutKey = fillPath(path, { ...pathParameters, apiKeyOrKey: 'app' });
  const ways: Omit<PlainRequest, 'method'>[] = [];
  if (schemes.includes('apiKey')) ways.push({ path: pathWithoutKey, headers: { 'X-API-Key': apiKey } });
  if (schemes.includes('apiKeyAsPassword')) ways.push({ path: pathWithoutKey, headers: { Authorization: basicAuth } });
  if (path.includes('{apiKey')) ways.push({ path: fillPath(path, { ...pathParameters, apiKey, apiKeyOrKey: apiKey }) });
  return ways;
}

function withExampleBodies(request: PlainRequest, { requestBody }: DocumentedOperation): readonly PlainRequest[] {
  const examples = requestBody?.content['application/json']?.examples;
  if (!examples) return [request];
  const headers = { ...request.headers, 'Content-Type': 'application/json' };
  return Object.values(examples).map(({ value }) => ({ ...request, headers, body: JSON.stringify(withIds(value)) }));
}

/** Replaces the placeholders of an example with values that pass validation. */
const withIds = (body: object): object => ({
  ...body,
  ...('rollout' in body && { rollout: '00000000-0000-4000-8000-000000000000', attempt: 1 }),
  ...('index' in body && { index: 1 }),
});
