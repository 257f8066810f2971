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
  const { default: openapi, astToString, transformSchemaObject } = await import('openapi-typescript');
  const { default: typescript } = await import('typescript');
  const types = await openapi(new URL(`../${document}`, import.meta.url), {
    immutable,
    transform(schema, options) {
      if (schema['x-any-json']) return typescript.factory.createTypeReferenceNode(jsonType);
      // TypeScript can narrow the unions that the document merges for other languages.
      return schema['x-exact-schema'] && transformSchemaObject(schema['x-exact-schema'], options);
    },
  });
  writeFileSync(path(file), `${marker}import type { ${jsonType} } from '${jsonModule}';\n\n${astToString(types)}`);
}
