import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseSessionSteps } from '../support/docs/documented-session';
import { GuideReader, readGuide } from '../support/docs/guide-reader';
import { NodeProcess } from '../support/node/node-process';
import { secretsKeys } from '../support/content/secret-services';
import { Program } from '../support/processes/program';
import { describeUnless } from '../support/runner/skip-reasons';
import { startSpringConfigServer, withoutJava } from './tools/spring-config-server';

describeUnless(withoutJava, 'a migration from a real Spring Cloud Config Server', () => {
  let directory: string;
  let node: NodeProcess;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'config-guardian-spring-guide-'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), { SECRETS_KEYS: secretsKeys });
    await node.start();
  });
  afterAll(async () => {
    await Program.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it('shows the actual output in docs/migrate/spring.md (update it with UPDATE_SESSIONS=true)', async () => {
    const repository = join(directory, 'config-repo');
    mkdirSync(repository);
    const oldServer = await startSpringConfigServer({ directory: repository, encryptKey: 'guide' });
    const reader = new GuideReader(directory, node.url);
    reader.installCli();

    const { actual, documented } = await reader.follow('docs/migrate/spring.md', {
      before: parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1),
      ports: { 8888: Number(new URL(oldServer.url).port) },
    });

    expect(documented).not.toEqual([]);
    expect(actual).toEqual(documented);
  });
});
