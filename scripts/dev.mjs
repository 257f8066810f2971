// `npm run dev`: runs a node, and rebuilds and restarts it whenever a source file changes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { watch } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { build, sourceFolders } from './build.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
/** Debounce, because editors and git write several files in a row. */
const debounceMs = 100;
let node;
let hasChanges = true;
let onChange = () => undefined;

for (const folder of sourceFolders)
  watch(join(root, folder), { recursive: true }, () => {
    hasChanges = true;
    onChange();
  });
for (const signal of ['SIGINT', 'SIGTERM'])
  // oxlint-disable-next-line typescript/no-misused-promises -- An unhandled rejection exits the script, which is stopping anyway.
  process.once(signal, async () => {
    await stopNode();
    process.exit(0);
  });

for (;;) {
  if (!hasChanges) await new Promise((resolve) => (onChange = resolve));
  await wait(debounceMs);
  hasChanges = false;
  try {
    if ((await build()) === 0 && node) continue;
  } catch (error) {
    console.error(error.message);
    continue;
  }
  await stopNode();
  node = spawn(process.execPath, [join(root, 'dist/apps/server/src/main.js')], { stdio: 'inherit' });
}

async function stopNode() {
  if (!node || node.exitCode !== null || node.signalCode !== null) return;
  const exited = once(node, 'exit');
  node.kill('SIGTERM');
  await exited;
}
