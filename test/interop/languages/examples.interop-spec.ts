import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expectExampleToWork } from '../../support/docs/examples';
import { GuideReader } from '../../support/docs/guide-reader';
import { NodeProcess } from '../../support/node/node-process';
import { describeUnless, itUnless, withoutTools } from '../../support/runner/skip-reasons';

describeUnless(withoutTools('bash', 'curl', 'npm'), 'the examples for other languages', () => {
  let directory: string;
  let node: NodeProcess;
  let reader: GuideReader;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'config-guardian-examples-'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), {});
    await node.start();
    reader = new GuideReader(directory, node.url);
    reader.installCli();
  });
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  for (const [name, tool] of Object.entries({ go: 'go', python: 'python3', spring: 'mvn', 'spring-agent': 'mvn' }))
    itUnless(withoutTools(tool), `examples/${name} works as its README shows`, () =>
      expectExampleToWork(reader, directory, name),
    );
});
