import type { Page, Request, Route } from 'playwright-core';
import { openApiDocument } from '../../http/openapi-document';

interface Operation {
  readonly responses: Readonly<Record<string, unknown>>;
}

interface WriteOperation {
  readonly id: string;
  readonly pattern: RegExp;
  readonly returnsCredential: boolean;
}

const credentialField = /^(apiKey|token|secret|password)$/;
export const rejectionMessage = 'The test has rejected this write.';

/** The entries of all nested objects, except for warnings, whose `secret` is only a name. */
function* entriesIn(value: unknown): Generator<readonly [string, unknown]> {
  if (typeof value !== 'object' || value === null) return;
  for (const entry of Object.entries(value)) {
    if (entry[0] === 'warnings') continue;
    yield entry;
    yield* entriesIn(entry[1]);
  }
}

/** These POST requests only check or preview something. */
const previewPath =
  /\/(validate|impact|rollout-previews|approvers|replacements|restorations|activity\/\{index\}\/undo)$/;

function findWriteOperations(): readonly WriteOperation[] {
  const { paths, components } = JSON.parse(openApiDocument());
  const hasCredential = (schema: unknown, seen: Set<string>): boolean =>
    entriesIn(schema).some(([name, value]) => {
      if (credentialField.test(name)) return (value as { readonly type?: string }).type === 'string';
      if (name !== '$ref' || typeof value !== 'string' || seen.has(value)) return false;
      return hasCredential(components.schemas[value.replace('#/components/schemas/', '')], seen.add(value));
    });
  return Object.entries<Record<string, Operation>>(paths).flatMap(([path, operations]) =>
    Object.entries(operations)
      .filter(([method]) => method !== 'get' && !previewPath.test(path))
      .map(([method, { responses }]) => ({
        id: `${method.toUpperCase()} ${path}`,
        pattern: new RegExp(`^${method} ${path.replaceAll(/\{\w+\}/g, '[^/]+')}$`, 'i'),
        returnsCredential: hasCredential([responses['200'], responses['201']], new Set()),
      })),
  );
}

export interface Write {
  readonly request: Request;
  readonly operation: WriteOperation;
  /** Resolves when the server has handled the request, with the credentials in its response. */
  readonly credentials: Promise<readonly string[]>;
}

/**
 * Holds back the responses of writes. Only those that return credentials reach the server. The others are rejected, so
 * that the data stays the same throughout a crawl.
 */
export class InterceptedWrites {
  readonly operations = findWriteOperations();
  #writes: Write[] = [];
  #hold: PromiseWithResolvers<void> | undefined;

  async intercept(page: Page): Promise<void> {
    await page.route('**/v1/**', (route) => this.#handle(route));
  }

  /** The writes since `hold`. */
  get writes(): readonly Write[] {
    return this.#writes;
  }

  isHeld(request: Request): boolean {
    return this.#hold !== undefined && this.#writes.some((write) => write.request === request);
  }

  hold(): void {
    this.#writes = [];
    this.#hold = Promise.withResolvers();
  }

  release(): void {
    this.#hold?.resolve();
    this.#hold = undefined;
  }

  async #handle(route: Route): Promise<void> {
    const request = route.request();
    const { pathname, searchParams } = new URL(request.url());
    const operation = this.operations.find(({ pattern }) => pattern.test(`${request.method()} ${pathname}`));
    const isDryRun = searchParams.get('dryRun') === 'true' || /"dryRun":\s*true/.test(request.postData() ?? '');
    if (!operation || isDryRun) return route.fallback();
    const response = operation.returnsCredential && this.#hold ? route.fetch() : undefined;
    const credentials = response?.then(async (each) => credentialsIn(await each.json())) ?? Promise.resolve([]);
    this.#writes.push({ request, operation, credentials });
    await this.#hold?.promise;
    if (response) return route.fulfill({ response: await response });
    const problem = { type: '/problems/forbidden', code: 'forbidden', status: 403, detail: rejectionMessage };
    return route.fulfill({ status: 403, contentType: 'application/problem+json', body: JSON.stringify(problem) });
  }
}

const credentialsIn = (body: unknown): readonly string[] =>
  [...entriesIn(body)].flatMap(([name, value]) =>
    credentialField.test(name) && typeof value === 'string' ? value : [],
  );
