import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expectExampleToWork } from '../support/docs/examples';
import { GuideReader } from '../support/docs/guide-reader';
import { NodeProcess } from '../support/node/node-process';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';

itUnless(withoutTools('bash', 'curl', 'npm'), 'examples/nest works as its README shows', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-example-'));
  const node = await NodeProcess.onTestServer(join(directory, 'data'));
  try {
    await node.start();
    const reader = new GuideReader(directory, node.url);
    reader.installCli();
    await expectExampleToWork(reader, directory, 'nest');
  } finally {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  }
});
