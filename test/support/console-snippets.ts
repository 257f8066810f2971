import { mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { Locator } from 'playwright-core';
import type { CommandLine } from './command-line';

/** Starts the Node.js or agent snippet of a tab panel. `agentPort` replaces the fixed port, which may be in use. */
export async function startSnippet(shell: CommandLine, panel: Locator, agentPort = 8016) {
  const command = await panel.getByLabel('command', { exact: true }).innerText();
  for (const code of await panel.getByLabel('code', { exact: true }).allInnerTexts()) {
    const scope = join(shell.folder, 'node_modules/@config-guardian');
    mkdirSync(scope, { recursive: true });
    symlinkSync(resolve('dist/libs/client'), join(scope, 'client'));
    shell.write('service.mjs', code);
  }
  shell.write('output', '');
  const { out: pid } = await shell.bash(
    `${command.replace(':8016', `:${agentPort}`)} > output 2>&1 &\necho $!`,
    {},
    { node: `exec '${process.execPath}' "$@"` },
  );
  return { output: () => shell.read('output'), stop: () => shell.bash(`kill -KILL ${pid}`, {}) };
}
