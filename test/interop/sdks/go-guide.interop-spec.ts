import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { parseSessionSteps } from '../../support/docs/documented-session';
import { GuideReader, readGuide, shellStep } from '../../support/docs/guide-reader';
import { NodeProcess } from '../../support/node/node-process';
import { Program, tryGet } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

/** The guide leaves its service running. This lets it write the cache before the shell stops it, and keeps the key. */
const prepareShell = shellStep(`
  export GOPROXY=off
  trap 'echo "$CG_API_KEY" > api.key
    for _ in {1..600}; do grep -qs USD cache/shop.json && break; sleep 0.1; done
    kill $(jobs -p)' EXIT\n`);

describeUnless(withoutTools('bash', 'curl', 'npm', 'go'), 'docs/clients/go.md', () => {
  let directory: string;
  let node: NodeProcess;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'go-guide-'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), {});
    await node.start();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('installs from a node, follows a typed value, and starts from the cache while the node is down', async () => {
    const reader = new GuideReader(directory, node.url);
    reader.installCli();
    const port = await freePort();
    const before = [prepareShell, ...parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1)];
    const { actual, documented } = await reader.follow('docs/clients/go.md', { before, ports: { 3000: port } });
    expect(actual).toEqual(documented);

    await node.stop();
    const offline = shellStep('export GOPROXY=off; go mod tidy; go mod verify; go mod vendor; go build\n');
    expect(await reader.run([offline])).toEqual(['all modules verified\n']);
    const shop = new Program('./shop', [], { cwd: directory, env: { CG_URL: node.url, CG_API_KEY_FILE: 'api.key' } });
    try {
      expect(await shop.until('it responds', () => tryGet(`http://127.0.0.1:${port}`))).toBe('USD cache\n');
    } finally {
      await shop.stop();
    }
  });
});
