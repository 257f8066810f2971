import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { GreetingProject } from '../../interop/sdks/greeting-project';
import { codeBlock, pomWithDocumentedDependency } from '../../interop/spring-starter/java-guide';
import { cache, fastJvmStart } from '../../interop/tools/install';
import { freePort } from '../../support/common/free-port';
import { documentedUrl } from '../../support/docs/documented-session';
import { NodeProcess } from '../../support/node/node-process';
import { Program, tryGet } from '../../support/processes/program';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';

/** The first build downloads Spring Boot and Maven's plugins. */
const buildTimeoutMs = 15 * 60_000;

/** A separate repository keeps this build of the starter out of the developer's one. */
const mavenRepository = join(cache, 'maven-repository');

describeUnless(
  withoutTools('bash', 'curl', 'flock', 'javac', 'mvn'),
  "the Java guide's Spring Boot application",
  () => {
    let directory: string;
    let node: NodeProcess;
    const admin = new Administrator(() => [node.url]);

    beforeAll(async () => {
      directory = mkdtempSync(join(tmpdir(), 'spring-boot-'));
      const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
      node = await NodeProcess.onTestServer(join(directory, 'node'), variables);
      await node.start();
      await installStarterAndBuild();
      await admin.logIn();
    }, buildTimeoutMs);
    afterAll(async () => {
      await Program.stopAll();
      await node.stop();
      rmSync(directory, { recursive: true, force: true });
    });

    function save(path: string, text: string): void {
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), text);
    }

    async function installStarterAndBuild(): Promise<void> {
      save('pom.xml', pomWithDocumentedDependency());
      save('src/main/java/shop/Shop.java', codeBlock('java Shop.java'));
      save('src/main/resources/application.properties', codeBlock('properties application.properties'));
      const installStarter = codeBlock('sh session setup').replaceAll(documentedUrl, node.url);
      save('build.sh', `set -eo pipefail\n${installStarter}mvn -q package\n`);

      mkdirSync(mavenRepository, { recursive: true });
      const env = { ...process.env, MAVEN_OPTS: [...fastJvmStart, `-Dmaven.repo.local=${mavenRepository}`].join(' ') };
      // The lock keeps another checkout from replacing the starter between its installation and the build.
      const build = new Program('flock', [`${mavenRepository}.lock`, 'bash', 'build.sh'], { cwd: directory, env });
      if ((await build.exited) !== 0) throw new Error(`The build failed:\n${build.output}`);
    }

    it('starts on Spring Boot 4 with the config, follows a change, and rejects a value that does not bind', async () => {
      const project = await GreetingProject.create(admin, 'Spring Boot');
      const path = `/v1/projects/${project.projectId}/configs`;
      const { schemaId } = await admin.do('GET', `${path}/greeting`);
      await admin.do('POST', path, { key: 'application', schemaId, content: { checkout: { currency: 'EUR' } } });

      const port = await freePort();
      const args = ['-jar', 'target/greeter.jar', `--server.port=${port}`, '--spring.application.name=greeting'];
      const env = { CG_URL: node.url, CG_API_KEY: project.apiKey };
      const shop = new Program('java', [...fastJvmStart, ...args], { cwd: directory, env });
      const currency = async (): Promise<string | undefined> => (await tryGet(`http://127.0.0.1:${port}`))?.trim();
      expect(await shop.until('it responds', currency)).toBe('EUR');
      expect(shop.output).toMatch(/:: Spring Boot :: +\(v4\./);

      await project.publish({ checkout: { currency: 'USD' } });
      await shop.until('it has the new currency', async () => (await currency()) === 'USD');

      const rollout = await project.rollOut({ checkout: { currency: 'CHF' }, 'server.tomcat.threads.max': 'many' });
      expect(rollout.state).toBe('halted');
      expect(rollout.reason).toContain('server.tomcat.threads.max: NumberFormatException');
      expect(await currency()).toBe('USD');
    });
  },
);
