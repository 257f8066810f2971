import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Request } from 'playwright-core';
import { openApiDocument } from '../http/openapi-document';

interface Operation {
  readonly operationId: string;
  readonly parameters?: unknown;
  readonly requestBody?: unknown;
}

const document = JSON.parse(openApiDocument()) as { readonly paths: Record<string, Record<string, Operation>> };

const operations = Object.entries(document.paths).flatMap(([path, methods]) =>
  Object.entries(methods).map(([method, operation]) => ({ ...operation, path, method: method.toUpperCase() })),
);

const versionNames = new Set(['expectedVersion', 'hash']);

/** Whether a parameter or a field of the body, at any depth, is an expected version or a hash. */
function takesVersion(node: unknown, visitedRefs = new Set<string>()): boolean {
  if (typeof node !== 'object' || node === null) return false;
  const { $ref, name = '', properties = {} } = node as { $ref?: string; name?: string; properties?: object };
  if (typeof $ref === 'string') {
    if (visitedRefs.has($ref)) return false;
    const [, ...keys] = $ref.split('/');
    const target = keys.reduce<unknown>((parent, key) => (parent as Record<string, unknown>)[key], document);
    return takesVersion(target, visitedRefs.add($ref));
  }
  if ([name, ...Object.keys(properties)].some((each) => versionNames.has(each))) return true;
  return Object.values(node).some((child) => takesVersion(child, visitedRefs));
}

/** Whether a source file uses the method, and has the path as a literal in which `${…}` may replace a segment. */
function mentions(source: string, { method, path }: (typeof operations)[number]): boolean {
  const segments = path.split('/');
  const isPath = (literal: readonly string[]): boolean =>
    literal.length === segments.length &&
    literal.every((segment, index) => segment === segments[index] || segment.startsWith('${'));
  const literals = [...source.matchAll(/['`](\/v1\/[^'`]+)['`]/g)].map(([, literal = '']) => literal.split('/'));
  return source.includes(`api.${method}(`) && literals.some(isPath);
}

/** The IDs of the operations that take an expected version or a hash, and that the console calls. */
export function versionedWritesOfConsole(): readonly string[] {
  const files = globSync(join(__dirname, '../../../apps/console/src/**/*.{ts,tsx}'));
  const sources = files.filter((file) => !file.includes('.spec.')).map((file) => readFileSync(file, 'utf8'));
  return operations
    .filter(({ method, parameters, requestBody }) => method !== 'GET' && takesVersion([parameters, requestBody]))
    .filter((operation) => sources.some((source) => mentions(source, operation)))
    .map(({ operationId }) => operationId);
}

/** Dry runs do not count. */
export function callsOperation(request: Request, id: string | undefined): boolean {
  const { method, path = '' } = operations.find(({ operationId }) => operationId === id) ?? {};
  const { pathname, searchParams } = new URL(request.url());
  const isDryRun = searchParams.has('dryRun') || request.postData()?.includes('"dryRun":true') === true;
  return (
    request.method() === method && new RegExp(`^${path.replaceAll(/\{\w+\}/g, '[^/]+')}$`).test(pathname) && !isDryRun
  );
}
