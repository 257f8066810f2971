// Generates the API types of the console and of `cg` from the committed OpenAPI document. Runs before type checking and
// linting, and writes a file only if an input changed.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const path = (relative) => fileURLToPath(new URL(`../${relative}`, import.meta.url));
const [document, script] = ['openapi/openapi.yaml', 'scripts/write-api-types.mjs'];
// Each client has its own type for arbitrary JSON, such as config contents, because JavaScript would alter the numbers.
const targets = [
  { file: 'apps/console/src/api/api-types.ts', jsonType: 'JsonText', jsonModule: '../json/json-text' },
  {
    file: 'apps/cli/src/api/api-types.ts',
    jsonType: 'JsonValue',
    jsonModule: '@config-guardian/values',
    immutable: true,
  },
];
const hash = createHash('sha256')
  .update(readFileSync(path(document)))
  .update(readFileSync(path(script)));
const marker = `// From ${hash.digest('hex')}\n`;

for (const { file, jsonType, jsonModule, immutable = false } of targets) {
  if (existsSync(path(file)) && readFileSync(path(file), 'utf8').startsWith(marker)) continue;
  const { default: openapi, astToString } = await import('openapi-typescript');
  const { default: typescript } = await import('typescript');
  const types = await openapi(new URL(`../${document}`, import.meta.url), {
    // Fields with a default stay optional.
    defaultNonNullable: false,
    immutable,
    // The document describes arbitrary JSON as a union of five types.
    transform: ({ anyOf }) => (anyOf?.length === 5 ? typescript.factory.createTypeReferenceNode(jsonType) : undefined),
  });
  writeFileSync(path(file), `${marker}import type { ${jsonType} } from '${jsonModule}';\n\n${astToString(types)}`);
}
