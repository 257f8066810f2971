import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { OpenAPIObject } from '@nestjs/swagger';
import { parse } from 'yaml';
import { inlineComponents } from '../../../apps/server/src/node/app/openapi-components';
import type { SchemaOwner } from '../../../apps/server/src/node/app/openapi-schemas';

const root = join(__dirname, '..', '..', '..');
const cache = join(root, 'node_modules', '.cache', 'config-guardian');

/**
 * Returns a document as JSON, with shared components inlined, and with the exact schemas in place of those that were
 * merged for client generators.
 */
export function exactDocument(document: unknown): string {
  return JSON.stringify(inlineComponents(document as OpenAPIObject), (_key, value: SchemaOwner | null) => {
    if (!value?.['x-exact-schema']) return value;
    const { 'x-exact-schema': schema, ...rest } = value;
    return 'schema' in rest ? { ...rest, schema } : schema;
  });
}

/**
 * The `exactDocument` of this build. It is cached in a file, because nearly every suite needs it and parsing the YAML
 * takes a second.
 */
export function openApiDocument(): string {
  const yaml = readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8');
  const file = join(cache, `openapi-${createHash('sha256').update(yaml).digest('hex').slice(0, 16)}.json`);
  try {
    return readFileSync(file, 'utf8');
  } catch {
    const json = exactDocument(parse(yaml));
    mkdirSync(cache, { recursive: true });
    // Write and then rename, because other workers may read it at any time.
    const tempFile = `${file}.${randomUUID()}`;
    writeFileSync(tempFile, json);
    renameSync(tempFile, file);
    return json;
  }
}
