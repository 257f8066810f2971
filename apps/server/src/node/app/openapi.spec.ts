import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import { parse } from 'yaml';
import { problems } from '../../common/problems/problems';
import { parseSettings } from '../../common/settings/settings';
import { createApp } from './create-app';
import { openApiDocument, openApiYaml } from './openapi';

const root = join(__dirname, '../../../../..');
const committed = readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8');

async function generateDocument(): Promise<OpenAPIObject> {
  // Provide a secret, so that none is generated in the data directory.
  const settings = parseSettings({ LOG_LEVEL: 'silent', JWT_SECRETS: `none:${'x'.repeat(32)}` });
  const app = await createApp({ settings, onFatal: () => undefined });
  return openApiDocument(app);
}

const operationsOf = (document: OpenAPIObject) =>
  Object.entries(document.paths).flatMap(([path, item]) =>
    (['get', 'post', 'put', 'patch', 'delete'] as const).flatMap((method) => {
      const operation = item[method];
      return operation ? [{ name: `${method.toUpperCase()} ${path}`, path, operation }] : [];
    }),
  );

let parsed: OpenAPIObject | undefined;
const committedOperations = () => operationsOf((parsed ??= parse(committed) as OpenAPIObject));

describe('the OpenAPI document', () => {
  it('matches the committed file (regenerate it with npm run generate -- openapi)', async () => {
    expect(openApiYaml(await generateDocument())).toBe(committed);
  });

  it('has one class for each schema name, because a second class would silently get the schema of the first', () => {
    const names = readdirSync(join(root, 'apps/server/src'), { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.ts') && !file.endsWith('spec.ts'))
      .flatMap(
        (file) => readFileSync(join(root, 'apps/server/src', file), 'utf8').match(/(?<=\bclass )\w+Dto\b/g) ?? [],
      );
    expect(names).toContain('PersonDto');
    expect(names.filter((name, position) => names.indexOf(name) !== position)).toEqual([]);
  });

  it('documents success, errors and authentication for every operation under /v1', () => {
    for (const { name, path, operation } of committedOperations()) {
      if (!path.startsWith('/v1/')) continue;
      const statuses = Object.keys(operation.responses);
      expect([name, statuses.some((status) => status.startsWith('2'))]).toEqual([name, true]);
      expect([name, statuses.includes('400') && statuses.includes('500') && statuses.includes('503')]).toEqual([
        name,
        true,
      ]);
      const isPublic =
        /^\/v1\/auth\/(login|refresh|logout|exchange)$/.test(path) ||
        path === '/v1/watch/{apiKey}' ||
        path.startsWith('/v1/read');
      expect([name, isPublic || (operation.security ?? []).length > 0]).toEqual([name, true]);
    }
  });

  it('documents consistency parameters on reads only', () => {
    for (const { name, operation } of committedOperations()) {
      const parameters = (operation.parameters ?? []).flatMap((parameter) =>
        'name' in parameter ? parameter.name : [],
      );
      const isWrite = parameters.includes('Idempotency-Key');
      if (isWrite)
        expect([name, parameters.filter((parameter) => /consistency|maxStaleness|minIndex/.test(parameter))]).toEqual([
          name,
          [],
        ]);
      else if (name.startsWith('GET /v1/'))
        expect([name, parameters]).toEqual([name, expect.arrayContaining(['consistency', 'maxStaleness', 'minIndex'])]);
    }
  });

  it('mentions every problem code that a route can return', () => {
    const beforeAnyRoute = [
      'malformed-request',
      'headers-too-large',
      'route-not-found',
      'method-not-allowed',
      'https-required',
      'client-certificate-required',
    ];
    // The console's own routes and static files are not part of the document.
    const inConsole = ['sign-in-refused', 'account-not-linked', 'account-linked', 'provider-away'];
    const forStaticFiles = ['range-not-satisfiable'];
    const undocumentedCodes = new Set<string>([...beforeAnyRoute, ...inConsole, ...forStaticFiles]);
    const missing = Object.keys(problems).filter(
      (code) => !undocumentedCodes.has(code) && !committed.includes(`\`${code}\``),
    );
    expect(missing).toEqual([]);
  });
});
