import type { Locator } from 'playwright-core';
import type { CommandLine } from '../cli/command-line';

/** Starts the Node.js or agent snippet of a tab panel. `agentPort` replaces the fixed port, which may be in use. */
export async function startSnippet(shell: CommandLine, panel: Locator, agentPort = 8016) {
  const command = await panel.getByLabel('command', { exact: true }).innerText();
  for (const code of await panel.getByLabel('code', { exact: true }).allInnerTexts()) {
    const install = await panel.getByLabel('installation', { exact: true }).innerText();
    expect(await shell.bash(`${install} --prefix . --no-audit --no-update-notifier`, {})).toMatchObject({ code: 0 });
    // A URL's content changes with the node's version, which breaks lock files.
    expect(shell.read('package.json')).toContain('"file:config-guardian-client.tgz"');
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
