// Writes docs/reference/cli.md from the commands of `cg`, or prints it with --stdout. Needs no build.
import { writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
require('../test/sim/register.cjs');
const { createProgramWithCompletion } = require('../apps/cli/src/program.ts');
const { renderReference } = require('../apps/cli/src/commands/reference/cli-reference.ts');

const reference = renderReference(await createProgramWithCompletion([]));
if (process.argv.includes('--stdout')) process.stdout.write(reference);
else writeFileSync(new URL('../docs/reference/cli.md', import.meta.url), reference);
