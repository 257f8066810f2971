// Runs the SDKs and the agent of the previous release with a current node.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { RolloutDto } from '../../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { buildRelease, previousRelease as release, withoutRelease } from '../../../cluster/builds/released-build';
import { adminEmail, Administrator, adminPassword } from '../../../cluster/clients/administrator';
import { eventually } from '../../../support/common/eventually';
import { NodeProcess } from '../../../support/node/node-process';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { install } from '../../tools/install';
import { GreetingProject } from '../greeting-project';
import { RunningService } from '../running-service';

const shortStages = [50, 100].map((percent) => ({ percent, seconds: 30 }));
/** After its first minute, an SDK knows which configs it reads only at startup. */
const settleMs = 70_000;
const testTimeoutMs = 30 * 60_000;

async function buildGoService(checkout: string): Promise<string> {
  const sdk = await install('go-sdk', 'true', join(checkout, 'libs/go'));
  const script = `mkdir third_party; cp -R '${sdk}' third_party/guardian; go build -o greeter .`;
  return join(await install('go-startup-reader', script, join(__dirname, 'go')), 'greeter');
}

/** Each returns a script that starts a service with the client of a built checkout. */
const clients: Readonly<Record<string, (checkout: string) => string | Promise<string>>> = {
  'Node SDK': (checkout) => `SDK='${checkout}/dist/libs/client' exec '${process.execPath}' '${__dirname}/greeter.cjs'`,
  'Python SDK': (checkout) => `PYTHONPATH='${checkout}/libs/python' exec python3 -B '${__dirname}/greeter.py'`,
  'Go SDK': async (checkout) => `exec '${await buildGoService(checkout)}'`,
  agent: (checkout) => `
    echo "$CG_API_KEY" > api.key
    exec '${process.execPath}' '${checkout}/dist/apps/cli/cg.js' agent --api-key-file api.key \
      --app "$CG_APP" --instance "$CG_INSTANCE" --keys greeting --restart \
      --health "http://127.0.0.1:$PORT/health" --metrics "http://127.0.0.1:$PORT/metrics" \
      -- '${process.execPath}' '${__dirname}/behind-agent.cjs'`,
};

describeUnless(withoutRelease(release) ?? withoutTools('bash', 'flock', 'go', 'python3'), `release ${release}`, () => {
  let directory: string;
  let node: NodeProcess;
  const admin = new Administrator(() => [node.url]);

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'releases-'));
    buildRelease(release, directory);
    const variables = { ADMIN_EMAIL: adminEmail, ADMIN_PASSWORD: adminPassword, ACCESS_TOKEN_TTL: '3h' };
    node = await NodeProcess.onTestServer(join(directory, 'node'), variables);
    await node.start();
    await admin.logIn();
  }, testTimeoutMs);
  afterAll(async () => {
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  async function expectToWork(name: string, script: string): Promise<void> {
    const project = await GreetingProject.create(admin, name);
    const path = `/v1/projects/${project.projectId}`;
    const { id: schemaId } = await admin.do('POST', '/v1/schemas', { name, content: {} });
    await admin.do('POST', `${path}/configs`, { key: 'banner', schemaId, content: 'Open' });
    const env = { CG_URL: node.url, CG_API_KEY: project.apiKey, CG_APP: 'greeter' };
    const service = await RunningService.start({ script }, { parent: directory, env });
    try {
      await service.untilServes('Hello', 1);
      await wait(settleMs);

      expect(await project.rollOut({ text: 'Bonjour' }, shortStages)).toMatchObject({ state: 'finished' });
      await service.untilServes('Bonjour');
      await wait(settleMs);
      const { requestId, state, reason } = await project.rollOut({ failPercent: 100 });
      expect({ state, reason }).toEqual({ state: 'halted', reason: expect.stringContaining('responses failed') });
      await eventually('the service has recovered', async (seen) => {
        const { recovery } = (await admin.do('GET', `/v1/rollouts/${requestId}`)) as unknown as RolloutDto;
        return seen(recovery)?.state === 'recovered';
      });

      // A client tolerates a rejected report, so only the node can tell of one.
      const metrics = await (await fetch(`${node.url}/metrics`)).text();
      const reports = metrics
        .split('\n')
        .filter((line) => /_count\{.*route="\/v1\/watch\/(applied|counters|health)"/.test(line));
      expect(reports.length).toBeGreaterThanOrEqual(3);
      expect(reports.filter((line) => /status="(400|413|422)"/.test(line))).toEqual([]);
    } catch (error) {
      process.stdout.write(`Failed: ${name}\n${String(error)}\n${service.program.output.slice(-2_000)}\n`);
      throw error;
    } finally {
      await service.stop();
    }
  }

  async function expectToUseLink(name: string, script: string): Promise<void> {
    const owner = await GreetingProject.create(admin, name);
    const { id: schemaId } = await admin.do('POST', '/v1/schemas', { name, content: {} });
    await admin.do('POST', `/v1/projects/${owner.projectId}/configs`, { key: 'banner', schemaId, content: 'Open' });
    const { name: consumer, apiKey } = await owner.addConsumer(['greeting', 'banner']);
    const env = { CG_URL: node.url, CG_API_KEY: apiKey, CG_APP: 'greeter' };
    const service = await RunningService.start({ script }, { parent: directory, env });
    try {
      await service.untilServes('Hello', 1);
      const finished = await owner.rollOut({ text: 'Bonjour' }, shortStages);
      expect(finished).toMatchObject({ state: 'finished', apps: [{ consumer, app: 'greeter', holders: 1 }] });
      await service.untilServes('Bonjour');

      const { state, reason } = await owner.rollOut({ failPercent: 100 });
      expect({ state, reason }).toEqual({ state: 'halted', reason: expect.stringContaining(`${consumer}:greeter`) });
      await service.untilServes('Bonjour');
    } finally {
      await service.stop();
    }
  }

  for (const [client, scriptFor] of Object.entries(clients)) {
    it.concurrent(
      `its ${client} reads a linked config with its own API key, and takes part in the owner's rollouts`,
      async () => expectToUseLink(`linked ${client}`, await scriptFor(join(directory, release))),
      testTimeoutMs,
    );
    it.concurrent(
      `its ${client} passes a good rollout, and halts and recovers from a bad one`,
      async () => expectToWork(`released ${client}`, await scriptFor(join(directory, release))),
      testTimeoutMs,
    );
  }
});
