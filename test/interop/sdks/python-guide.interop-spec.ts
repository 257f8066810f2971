import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSessionSteps } from '../../support/docs/documented-session';
import { GuideReader, readGuide, shellStep } from '../../support/docs/guide-reader';
import { NodeProcess } from '../../support/node/node-process';
import { Program } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

/** A change reaches the cache file a second later, so the shell waits for that before it stops the service. */
const prepareShell = shellStep(`
  export PYTHONUNBUFFERED=1
  kill() {
    for _ in {1..600}; do grep -qs USD cache/shop.json && break; sleep 0.1; done
    builtin kill "$@"
  }\n`);

describeUnless(withoutTools('bash', 'npm', 'python3'), 'docs/clients/python.md', () => {
  let directory: string;
  let node: NodeProcess;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'python-guide-'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), {});
    await node.start();
  });
  afterAll(async () => {
    await Program.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('installs from a node, follows a typed value, and starts from the cache while the node is down', async () => {
    const reader = new GuideReader(directory, node.url);
    reader.installCli();
    const before = [prepareShell, ...parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1)];
    const { actual, documented } = await reader.follow('docs/clients/python.md', { before });
    expect(actual).toEqual(documented);

    await node.stop();
    const env = { CG_URL: node.url, CG_API_KEY_FILE: 'api.key', PYTHONUNBUFFERED: '1' };
    await new Program('venv/bin/python', ['shop.py'], { cwd: directory, env }).untilPrinted('USD cache\n');
  });
});
