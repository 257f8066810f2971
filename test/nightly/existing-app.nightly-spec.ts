import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../support/common/free-port';
import { parseSessionSteps } from '../support/docs/documented-session';
import { GuideReader, readGuide, shellStep } from '../support/docs/guide-reader';
import { NodeProcess } from '../support/node/node-process';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';

const directory = mkdtempSync(join(tmpdir(), 'existing-app-'));
let node: NodeProcess;

beforeAll(async () => {
  node = await NodeProcess.onTestServer(join(directory, 'data'), {});
  await node.start();
});
afterAll(async () => {
  await node.stop();
  rmSync(directory, { recursive: true, force: true });
});

/** Times, IDs and counts vary between runs. */
const withoutNumbers = (text = ''): string => text.replace(/\b[\da-f]{8}\b|\d+/g, 'N');

itUnless(
  withoutTools('bash', 'curl', 'npm'),
  'docs/guides/existing-app.md leads from two .env files to a halted change',
  async () => {
    const port = String(await freePort());
    const guide = readGuide('docs/guides/existing-app.md').replaceAll('8000', port);
    writeFileSync(join(directory, 'server.mjs'), /^```js server\.mjs\n(.*?)^```$/ms.exec(guide)?.[1] ?? '');
    const [files, init, agent, requests, badChange] = parseSessionSteps(guide);
    const [halt] = /^Rollout .* halted .*\n.*\n/m.exec(guide) ?? [];
    const [login] = parseSessionSteps(readGuide('docs/quickstart.md'));
    const reader = new GuideReader(directory, node.url);
    reader.installCli();

    const [, , initOutput, agentOutput, changeOutput, status] = await reader.run([
      login!,
      files!,
      init!,
      shellStep(
        `${agent!.commands.trim()} > agent.log 2>&1 &\n${requests!.commands.trim()} > /dev/null 2>&1 &\nsleep 30\ncat agent.log\n`,
      ),
      badChange!,
      shellStep(`curl -sf --retry 10 --retry-all-errors --retry-delay 1 http://127.0.0.1:${port}/ && echo served\n`),
    ]);
    expect(initOutput?.replaceAll('8000', port)).toBe(init!.output);
    expect(withoutNumbers(agentOutput)).toBe(withoutNumbers(agent!.output));
    expect(withoutNumbers(changeOutput)).toContain(withoutNumbers(halt ?? 'the halt is not documented'));
    expect(status).toBe('served\n');
  },
  300_000,
);
