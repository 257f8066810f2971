// Generates docs/reference/configuration.md from the compiled settings.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const { renderConfigurationDocument } = createRequire(import.meta.url)(
  '../dist/apps/server/src/common/settings/configuration-document.js',
);

writeFileSync(`${root}docs/reference/configuration.md`, renderConfigurationDocument());
