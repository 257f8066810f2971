import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import setUpPostgres from './jest-global-setup';
import { migratedTemplate } from '../postgres/migrated-template';
import { packModules } from './pack-modules';
import { migratedTemplateVariable } from '../postgres/postgres';

const root = join(__dirname, '..', '..', '..');

/** Builds the server, because some suites start real node processes, and starts PostgreSQL, which all suites need. */
export default async function setUp(_config?: unknown, project?: { displayName: { name: string } }): Promise<void> {
  execFileSync(process.execPath, [join(root, 'scripts/build.mjs')], { stdio: 'pipe' });
  await setUpPostgres();
  process.env[migratedTemplateVariable] = await migratedTemplate();
  // The end-to-end tests start too few processes to make up for the packing.
  if (project?.displayName.name !== 'e2e') await packModules();
}
