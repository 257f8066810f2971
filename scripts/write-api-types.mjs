// Generates the console's API types from the committed OpenAPI document. Runs before type checking, and writes only if
// an input changed.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const path = (relative) => fileURLToPath(new URL(`../${relative}`, import.meta.url));
const [document, script, target] = [
  'openapi/openapi.yaml',
  'scripts/write-api-types.mjs',
  'apps/console/src/api/api-types.ts',
];
const hash = createHash('sha256')
  .update(readFileSync(path(document)))
  .update(readFileSync(path(script)));
const marker = `// From ${hash.digest('hex')}\n`;

if (!existsSync(path(target)) || !readFileSync(path(target), 'utf8').startsWith(marker)) {
  const { default: openapi, astToString } = await import('openapi-typescript');
  const { default: typescript } = await import('typescript');
  const types = await openapi(new URL(`../${document}`, import.meta.url), {
    // Fields with a default stay optional.
    defaultNonNullable: false,
    // Config contents are kept as text, because JavaScript would alter their numbers.
    transform: ({ anyOf }) =>
      anyOf?.length === 5 ? typescript.factory.createTypeReferenceNode('JsonText') : undefined,
  });
  writeFileSync(path(target), `${marker}import type { JsonText } from '../json/json-text';\n\n${astToString(types)}`);
}
