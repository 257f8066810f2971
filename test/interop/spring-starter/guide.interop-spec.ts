import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '../../support/common/free-port';
import { parseSessionSteps } from '../../support/docs/documented-session';
import { GuideReader, readGuide, shellStep } from '../../support/docs/guide-reader';
import { NodeProcess } from '../../support/node/node-process';
import { Program, tryGet } from '../../support/processes/program';
import { describeUnless, itUnless, withoutTools } from '../../support/runner/skip-reasons';
import { springVersions } from '../clients/spring-boot-service';
import { fastJvmStart, installFromCondaForge } from '../tools/install';
import { codeBlock, page, pomWithDocumentedDependency } from './java-guide';

/** The guide leaves its service running. This lets it write the cache before the shell stops it, and keeps the key. */
const prepareShell = shellStep(`
  export MAVEN_OPTS='${fastJvmStart.join(' ')}'
  trap 'echo "$CG_API_KEY" > api.key
    for _ in {1..600}; do grep -qs USD cache/shop.json && break; sleep 0.1; done
    kill $(jobs -p); wait' EXIT\n`);

const gradleProject = `plugins { id 'application' }
application { mainClass = 'shop.Shop' }
dependencies {
    implementation platform('org.springframework.boot:spring-boot-dependencies:${springVersions[0].boot}')
    implementation 'org.springframework.boot:spring-boot-starter-web'
    implementation 'org.springframework.boot:spring-boot-starter-validation'
}
`;

describeUnless(withoutTools('bash', 'curl', 'npm', 'mvn'), page, () => {
  let directory: string;
  let node: NodeProcess;
  let reader: GuideReader;
  let port: number;

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'java-guide-'));
    node = await NodeProcess.onTestServer(join(directory, 'data'), {});
    await node.start();
    reader = new GuideReader(directory, node.url);
    port = await freePort();
  });
  afterAll(async () => {
    await Program.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  async function startAndRead(...args: readonly string[]): Promise<string> {
    const env = { CG_URL: node.url, CG_API_KEY_FILE: 'api.key' };
    const shop = new Program('java', [...fastJvmStart, ...args], { cwd: directory, env });
    return shop.until('it responds', () => tryGet(`http://127.0.0.1:${port}`)).finally(() => shop.stop());
  }

  it('installs from a node, follows a validated record, and starts from the cache while the node is down', async () => {
    reader.installCli();
    writeFileSync(join(directory, 'pom.xml'), pomWithDocumentedDependency());
    const before = [prepareShell, ...parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1)];
    const { actual, documented } = await reader.follow(page, { before, ports: { 3000: port } });
    expect(actual).toEqual(documented);

    await node.stop();
    expect(await startAndRead('-jar', 'target/greeter.jar')).toBe('USD\n');
  });

  itUnless(withoutTools('micromamba'), 'builds the same service with Gradle, on the other Spring Boot', async () => {
    const gradle = await installFromCondaForge('gradle', '9.3.1');
    writeFileSync(join(directory, 'settings.gradle'), "rootProject.name = 'shop'\n");
    writeFileSync(join(directory, 'build.gradle'), gradleProject + codeBlock('groovy'));
    const build = `'${gradle}' --quiet --no-daemon installDist > gradle.log 2>&1 || cat gradle.log\n`;
    expect(await reader.run([shellStep(build)])).toEqual(['']);
    expect(await startAndRead('-cp', 'build/install/shop/lib/*', 'shop.Shop')).toBe('USD\n');
  });
});
