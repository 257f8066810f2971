// Generates docs/internals/database.md from the compiled entities.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('..', import.meta.url));
const require = createRequire(import.meta.url);
require('reflect-metadata');
const { databaseDocument } = require('../dist/apps/server/src/storage/database/database-document.js');
const { entityFiles } = require('../dist/apps/server/src/storage/database/entity-files.js');

writeFileSync(`${root}docs/internals/database.md`, await databaseDocument([entityFiles]));
