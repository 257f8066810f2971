import { createHash, randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

const root = join(__dirname, '..', '..', '..');
const cache = join(root, 'node_modules', '.cache', 'config-guardian');

/**
 * The OpenAPI document as JSON. It is cached in a file, because nearly every suite needs it and parsing the YAML takes
 * a second.
 */
export function openApiDocument(): string {
  const yaml = readFileSync(join(root, 'openapi', 'openapi.yaml'), 'utf8');
  const file = join(cache, `openapi-${createHash('sha256').update(yaml).digest('hex').slice(0, 16)}.json`);
  try {
    return readFileSync(file, 'utf8');
  } catch {
    const json = JSON.stringify(parse(yaml));
    mkdirSync(cache, { recursive: true });
    // Write and then rename, because other workers may read it at any time.
    const tempFile = `${file}.${randomUUID()}`;
    writeFileSync(tempFile, json);
    renameSync(tempFile, file);
    return json;
  }
}
