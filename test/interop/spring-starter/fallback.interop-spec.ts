import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { InstanceDto } from '../../../apps/server/src/safety/instances/instances.dto';
import { adminEmail, Administrator, adminPassword } from '../../cluster/clients/administrator';
import { eventually } from '../../support/common/eventually';
import { NodeProcess } from '../../support/node/node-process';
import { describeUnless, withoutTools } from '../../support/runner/skip-reasons';
import { springVersions } from '../clients/spring-boot-service';
import { GreetingProject } from '../sdks/greeting-project';
import { Launcher } from './launcher';

describeUnless(withoutTools('flock', 'mvn'), 'a Spring Boot application with a fallback file', () => {
  let directory: string;
  let node: NodeProcess;
  const admin = new Administrator(() => [node.url]);

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'spring-fallback-'));
    const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword };
    node = await NodeProcess.onTestServer(join(directory, 'node'), variables);
    await node.start();
  });
  afterAll(async () => {
    await Launcher.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  it.each(springVersions)('on $boot starts without a node, catches up, and reports a damaged file', async (version) => {
    const launcher = await Launcher.for(version, ['mvc']);
    await admin.logIn();
    const { projectId, apiKey } = await GreetingProject.create(admin, version.boot);
    const setText = (text: string, expectedVersion: number): Promise<unknown> =>
      admin.do('PUT', `/v1/projects/${projectId}/configs/greeting`, { content: { banner: { text } }, expectedVersion });
    const fallback = join(directory, 'fallback.json');
    await setText('saved', 1);
    const response = await fetch(`${node.url}/v1/read`, { headers: { 'X-API-Key': apiKey } });
    writeFileSync(fallback, await response.text());
    await setText('current', 2);
    const properties = { 'cg.url': node.url, 'cg.api-key': apiKey, 'cg.fallback': fallback, 'server.port': 0 };

    await node.stop();
    const duringOutage = await launcher.run('Shop', properties);
    expect(await duringOutage.state()).toMatchObject({ text: 'saved' });
    await node.start();
    await duringOutage.untilHas('text', 'current');
    await duringOutage.close();

    writeFileSync(fallback, '{"index":1,"items":[');
    const withDamagedFile = await launcher.run('Shop', { ...properties, 'cg.wait': '60s' });
    expect(await withDamagedFile.state()).toMatchObject({ text: 'current' });
    await launcher.program.until('it logs an error', () => /ERROR.*The fallback file/.test(launcher.program.output));
    await eventually('the instance is listed with its problem', async () => {
      const { items } = await admin.do('GET', `/v1/projects/${projectId}/instances`);
      return (items as InstanceDto[]).some(({ fallbackProblem }) => fallbackProblem === 'invalid');
    });
    await withDamagedFile.close();
  });
});
