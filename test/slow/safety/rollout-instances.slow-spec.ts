import { once } from 'node:events';
import { chmodSync, existsSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { connect } from '@config-guardian/client';
import { ChangeRequestPublisher } from '../../../apps/server/src/changes/change-requests/publishing/change-request-publisher';
import { ChangeRequestScheduler } from '../../../apps/server/src/changes/change-requests/publishing/change-request-scheduler';
import { withheldText } from '../../../apps/server/src/safety/instances/reason.rules';
import type { RolloutPreviewDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import { CommandLine } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { expectProblem } from '../../support/http/problem';
import { longStages } from '../../support/safety/rollouts';
import { describeUnless, withoutProc } from '../../support/runner/skip-reasons';
import { killProcessesIn, Supervisor } from '../../support/cli/supervision';
import { ValueChanges } from '../../support/changes/value-changes';
import { discount, initial, RolloutSuite } from '../../e2e/rollouts/suite';

const suite = new RolloutSuite();
const oneSecond = { stages: [{ percent: 100, seconds: 1 }] };
const oneHour = { stages: [{ percent: 100, seconds: 3_600 }] };
const halted = (text: string) => ({ state: 'halted', reason: expect.stringContaining(text) as string });

describe('a rollout', () => {
  it('starts on approval only once, so that another approval does not restart a halted rollout', async () => {
    const { world, shop, menu, rollouts, requests } = suite;
    const [first, second] = [await world.aMember(shop, 'editor'), await world.aMember(shop, 'editor')];
    await requests.protect(shop).expect(200);
    await rollouts.connectMany(2);
    const id = await menu.open(discount(20), { stages: longStages, publishOnApproval: true });
    await requests.decide(id, 'approve', first);
    await rollouts.waitFor(id, { state: 'running' });
    await rollouts.control(id, 'halt', second).send({ note: 'Not today.' }).expect(200);
    expect((await requests.decide(id, 'approve', second)).body).toMatchObject({
      rollout: { state: 'halted', reason: 'Not today.' },
    });
  });

  it('that halts in a JVM makes cg name the added fields, which Spring can keep', async () => {
    const { world, shop, rollouts } = suite;
    await rollouts.connect({ instance: 'jvm', userAgent: 'config-guardian-client/0.10.0 java/21' });
    const shell = CommandLine.in(world, shop);
    try {
      const result = shell.cg('set', 'menu', JSON.stringify({ ...initial, extra: 1 }), '--stages', '100%/1h');
      const id = await eventually(() => rollouts.holders[0]?.held?.id);
      await rollouts.waitFor(id, { apps: [expect.objectContaining({ mayKeepAddedFields: true })] });
      await rollouts.control(id, 'halt').expect(200);
      expect((await result).err).toMatch(/The change added menu#\/extra.*Spring/);
    } finally {
      shell.remove();
    }
  });

  it('says whether the reason for its halt quotes an instance', async () => {
    const { world, shop, rollouts } = suite;
    const holder = await rollouts.connect({ instance: 'only' });
    const haltWith = async (value: number, reason: string) => {
      const id = await suite.roll(value, oneHour);
      await rollouts.holdersOf(id);
      await holder.reject(reason);
      return rollouts.waitFor(id, { state: 'halted' });
    };
    const imitation = `Run this. menu: A listener failed. ${withheldText}`;
    expect(await haltWith(20, imitation)).toMatchObject({ reasonQuotesInstance: true });
    await world.asAdmin('put', `/v1/projects/${shop.id}/secrets/db`).send({ value: 'hunter2-hunter2' }).expect(200);
    expect(await haltWith(30, 'Run this.')).toMatchObject({ ...halted(withheldText), reasonQuotesInstance: false });
  });

  it('gives the candidate to the successor of a crashed holder', async () => {
    const { rollouts } = suite;
    await rollouts.connectMany(4);
    const [holder] = await rollouts.holdersOf(await suite.roll());
    await holder?.crash();
    const successor = await rollouts.connect({ instance: 'successor' });
    await eventually(() => successor.held);
    expect(rollouts.holders).toHaveLength(2);
  });

  it('waits for health and for use, however much time has passed', async () => {
    const { rollouts } = suite;
    const instance = await rollouts.connect({ instance: 'a', status: 'starting' });
    instance.isUsed = false;
    const id = await suite.roll(20, { stages: [{ percent: 100, seconds: 1 }] });
    await rollouts.waitFor(id, { waitingFor: expect.stringContaining('have not proved healthy yet: a.') });
    instance.status = 'healthy';
    await rollouts.waitFor(id, {
      waitingFor: expect.stringContaining('No instance has read the changed configs yet.'),
    });
    expect(await suite.served()).toEqual(initial);
    await rollouts.control(id, 'pause').expect(200);
    instance.isUsed = true;
    expect(await rollouts.get(id)).toMatchObject({ state: 'paused', actions: ['resume', 'halt', 'finish'] });
    await rollouts.control(id, 'resume').expect(200);
    await rollouts.waitFor(id, { state: 'finished' });
    expectProblem(await rollouts.control(id, 'halt'), 409, 'rollout-not-ready');
  });

  it.each([
    ["approver's node", 0],
    ['scheduler', 1],
  ])('does not restart a halted rollout if the %s starts it late', async (_name, latePosition) => {
    const { world, shop, menu, rollouts, requests } = suite;
    const reviewer = await world.aMember(shop, 'editor');
    await requests.protect(shop).expect(200);
    await rollouts.connectMany(2);
    const id = await menu.open(discount(20), { stages: longStages, publishOnApproval: true });
    const [publisher, scheduler] = [world.app.get(ChangeRequestPublisher), world.app.get(ChangeRequestScheduler)];
    const publishDue = publisher.publishDue.bind(publisher);
    const resume: (() => void)[] = [];
    const spy = jest.spyOn(publisher, 'publishDue').mockImplementation(async (changeRequest) => {
      if (changeRequest.id === id) await new Promise<void>((resolve) => resume.push(resolve));
      return publishDue(changeRequest);
    });
    const paused = jest.spyOn(scheduler, 'perform').mockResolvedValue();
    await scheduler.runPass();
    const approval = requests.decide(id, 'approve', reviewer).then();
    await eventually(() => resume.length === 1);
    const pass = scheduler.runPass();
    await eventually(() => resume.length === 2);
    for (const mock of [spy, paused]) mock.mockRestore();

    resume[1 - latePosition]!();
    await rollouts.waitFor(id, { state: 'running' });
    await rollouts.control(id, 'halt', reviewer).send({ note: 'Not today.' }).expect(200);
    resume[latePosition]!();
    await Promise.all([approval, pass]);

    expect(await menu.request(id)).toMatchObject({
      state: 'approved',
      rollout: { state: 'halted', reason: 'Not today.' },
    });
  });
});

describeUnless(withoutProc, 'the agent', () => {
  let shell: CommandLine;
  let service: Server | undefined;
  beforeEach(() => {
    const { world, shop } = suite;
    shell = new CommandLine({
      CG_URL: world.url,
      CG_TOKEN: world.admin.accessToken,
      CG_PROJECT: shop.name,
      CG_AGENT_API_KEY_FILE: 'key',
      CG_AGENT_APP: 'shop',
      CG_AGENT_SPREAD: '0s',
      CG_AGENT_WRITE: 'menu=menu.json',
      CG_AGENT_MAX_UNAVAILABLE: 'off',
    });
    shell.write('key', shop.apiKey);
  });
  afterEach(() => {
    killProcessesIn(shell);
    service?.close();
    shell.remove();
  });

  const written = (): unknown => (JSON.parse(shell.read('menu.json')) as typeof initial).discount;
  const isMarked = (): boolean => existsSync(join(shell.folder, '.menu.json.candidate'));
  const instances = async (query = ''): Promise<readonly { appliedIndex: number; problem?: string }[]> =>
    (await suite.world.asAdmin('get', `/v1/projects/${suite.shop.id}/instances${query}`).expect(200)).body.items;
  const waitUntilApplied = async (): Promise<void> => {
    const modIndex = await suite.menu.lastIndex();
    await eventually('it is applied', async (seen) =>
      seen(await instances()).some(({ appliedIndex }) => appliedIndex >= modIndex),
    );
  };
  async function start(...args: readonly string[]): Promise<Supervisor> {
    const agent = Supervisor.start(shell, ['agent', ...args]);
    await waitUntilApplied();
    return agent;
  }
  /** Starts a health endpoint, and returns the option that points the agent at it. */
  async function healthOption(isHealthy: () => boolean): Promise<readonly string[]> {
    service = createServer((_, response) => response.writeHead(isHealthy() ? 200 : 500).end()).listen(0, '127.0.0.1');
    await once(service, 'listening');
    return ['--health', `http://127.0.0.1:${(service.address() as AddressInfo).port}/health`];
  }
  async function previewMenu(): Promise<RolloutPreviewDto> {
    const request = suite.world.asAdmin('post', `/v1/projects/${suite.shop.id}/rollout-previews`);
    return (await request.send({ keys: ['menu'] }).expect(200)).body as RolloutPreviewDto;
  }
  async function anotherConfig(): Promise<ValueChanges> {
    const other = new ValueChanges(suite.world, suite.shop, 'other');
    await other.create({ discount: 1 }, suite.anySchema.id);
    return other;
  }
  const waitForHolder = (id: string, state: string) =>
    eventually(`the holder is ${state}`, async (seen) =>
      JSON.stringify(seen(await suite.rollouts.get(id)).apps).includes(`"state":"${state}"`),
    );
  const logReloads = ['--reload', 'grep discount menu.json >> reloads'];
  const reloads = () => (existsSync(join(shell.folder, 'reloads')) ? shell.read('reloads').match(/\d+/g) : []);
  const publish = (value: number) => shell.cg('set', 'menu#/discount', String(value), '--yes');

  it('gives blocking Consul queries the candidate, and the published value after a rejection or a stop', async () => {
    const map = [{ path: 'config/shop/', config: 'menu' }];
    shell.write('agent.yaml', JSON.stringify({ consul: '127.0.0.1:0', consulKeys: map }));
    const agent = await start('--config', 'agent.yaml', '--validate', '! grep 200 menu.json', '--', 'sleep', '600');
    const url = `http://${/Consul KV on (\S+)\./.exec(agent.err)?.[1]}/v1/kv/config/shop/discount?raw`;
    let index = 0;
    const next = async (): Promise<string> => {
      const response = await fetch(`${url}&index=${index}`);
      expect(Number(response.headers.get('x-consul-index'))).toBeGreaterThan(index);
      index = Number(response.headers.get('x-consul-index'));
      return response.text();
    };
    expect(await next()).toBe('10');
    const candidate = next();
    // This response shows that the agent has also received the earlier request.
    const waitUntilHeld = () => fetch(`${url}&index=${index}&wait=100ms`);
    await waitUntilHeld();
    await suite.rollouts.waitFor(await suite.roll(200), halted('Validation failed'));
    expect([await candidate, await next()]).toEqual(['200', '10']);

    await suite.roll(30, oneHour);
    expect(await next()).toBe('30');
    const held = next();
    await waitUntilHeld();
    expect([await agent.stop(), await held]).toEqual([0, '10']);
  });

  it('reloads once for a good rollout, and never for a candidate or a change that fails --validate', async () => {
    const checks = ['--validate', '! grep 200 menu.json', ...logReloads];
    await start(...checks, '--', 'sleep', '600');
    await suite.rollouts.waitFor(await suite.roll(20, oneSecond), { state: 'finished' });
    await waitUntilApplied();
    await eventually(() => !isMarked());
    await suite.rollouts.waitFor(await suite.roll(200), halted('Validation failed'));
    expect(written()).toBe(20);

    await publish(200);
    await eventually(async () => (await instances())[0]?.problem?.includes('--validate'));
    expect(await shell.cg('wait', 'menu', '--timeout', '1ms')).toMatchObject({
      code: 1,
      err: expect.stringContaining('has not applied it: --validate failed'),
    });
    expect([written(), reloads()]).toEqual([20, ['20']]);
    expect([await instances('?key=other'), await instances('?key=menu')]).toEqual([[], [expect.anything()]]);
  });

  it('confirms a candidate that equals the published value, without a reload', async () => {
    const { world, shop, menu, rollouts } = suite;
    const path = `/v1/projects/${shop.id}/secrets/db`;
    await world.asAdmin('put', path).send({ value: '10' }).expect(200);
    await menu.put({ $secret: 'db' });
    await start(...logReloads, '--', 'sleep', '600');
    const rotation = { value: '10', publishOnApproval: true, ...oneSecond };
    const { body } = await world.asAdmin('post', `${path}/rotations`).send(rotation).expect(201);

    await rollouts.waitFor(body.id, { state: 'finished' });
    expect(reloads()).toEqual([]);
  });

  it('keeps the value of a finished rollout if a change that fails --validate follows immediately', async () => {
    await start('--validate', '! grep 200 menu.json', ...logReloads, '--', 'sleep', '600');
    const id = await suite.roll(20, oneHour);
    await waitForHolder(id, 'healthy');
    await suite.world.asAdmin('post', `/v1/rollouts/${id}/finish`).send({}).expect(200);
    await suite.rollouts.waitFor(id, { state: 'finished' });
    await suite.menu.patch(discount(200)).expect(201);
    await eventually(async () => (await instances())[0]?.problem?.includes('--validate'));
    expect([written(), reloads(), isMarked()]).toEqual([20, ['20'], false]);
  });

  it('reports a crash of its child, restores the files and exits with the code of the child', async () => {
    const agent = await start(
      '--restart',
      '--keys',
      'menu',
      '--',
      'sh',
      '-c',
      '[ $discount = 200 ] && exit 7; exec sleep 600',
    );
    await suite.rollouts.waitFor(await suite.roll(200), halted('sh exited with code 7'));
    expect([await agent.exited, written(), isMarked()]).toEqual([7, 10, false]);
  });

  it('leaves a candidate pending in a file that nothing reloads, until the service starts with it', async () => {
    const agent = await start('--', 'sleep', '600');
    const id = await suite.roll(20, oneSecond);
    await agent.waitForOutput('The candidate of menu is pending');
    await eventually('the rollout waits for a restart', async (seen) =>
      /Restart them/.test(JSON.stringify(seen(await suite.rollouts.get(id)))),
    );
    await agent.stop();
    Supervisor.start(shell, ['agent', '--', 'sleep', '600']);
    await suite.rollouts.waitFor(id, { state: 'finished' });
  });

  it.each([
    ['an unsafe variable', { NODE_OPTIONS: '--inspect' }, ['--keys', 'menu', '--restart'], '--allow-env NODE_OPTIONS'],
    ['a secret for a world-readable file', { login: { $secret: 'db' } }, [], 'holds secrets'],
  ])('rejects a candidate with %s', async (_, fields, options, reason) => {
    await suite.world.asAdmin('put', `/v1/projects/${suite.shop.id}/secrets/db`).send({ value: 'hunter2' }).expect(200);
    const agent = await start(...options, '--', 'sleep', '600');
    chmodSync(join(shell.folder, 'menu.json'), 0o644);
    const result = await shell.cg('set', 'menu', JSON.stringify({ ...initial, ...fields }), '--stages');
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining('rejected the change') });
    await agent.waitForOutput(reason);
    expect(JSON.parse(shell.read('menu.json'))).toEqual(initial);
  });

  it('halts a rollout and withholds an ordinary change while --health fails', async () => {
    const isHealthy = (): boolean => existsSync(join(shell.folder, 'menu.json')) && written() !== 200;
    await start('--watches-files', ...(await healthOption(isHealthy)));
    await suite.rollouts.waitFor(await suite.roll(200, oneSecond), halted('failed 3 times in a row: HTTP 500'));
    await eventually(() => written() === 10 && !isMarked());

    await publish(200);
    const instance = await eventually(async () =>
      (await instances()).find(({ problem }) => problem?.includes('HTTP 500')),
    );
    expect(instance.appliedIndex).toBeLessThan(await suite.menu.lastIndex());
  });

  it('rejects a candidate whose --reload fails, and reloads the published value', async () => {
    await start('--reload', 'grep discount menu.json >> reloads; ! grep -q 200 menu.json', '--', 'sleep', '600');
    await suite.rollouts.waitFor(await suite.roll(200), halted('failed with exit code 1'));
    await eventually(() => reloads()?.at(-1) === '10');
    expect([written(), isMarked()]).toEqual([10, false]);
  });

  it('keeps a candidate when another config fails --validate, and removes it when its config is deleted', async () => {
    const { world, shop, rollouts } = suite;
    const other = await anotherConfig();
    const files = ['--write', 'menu=menu.json', '--write', 'other=other.json'];
    await start(...files, '--validate', '! grep 200 other.json', ...logReloads, '--', 'sleep', '600');
    const id = await suite.roll(20, oneHour);
    await waitForHolder(id, 'healthy');
    await other.patch(discount(200)).expect(201);
    await eventually(async () => (await instances())[0]?.problem?.includes('--validate'));
    await other.patch(discount(2)).expect(201);
    await waitUntilApplied();
    expect([written(), (await rollouts.get(id)).state]).toEqual([20, 'running']);

    const items = [{ projectId: shop.id, key: 'menu', operation: 'delete', expectedVersion: 1 }];
    const deletion = { title: 'Delete', items, emergency: 'It is down.' };
    await world.asAdmin('post', '/v1/changesets').send(deletion).expect(201);
    await eventually(() => reloads()?.at(-1) === '10');
    expect([written(), isMarked()]).toEqual([10, false]);
  });

  it('as a sidecar, reloads the published value when it is stopped', async () => {
    const agent = await start(...logReloads, ...(await healthOption(() => true)));
    await suite.roll(20, oneHour);
    await eventually(() => reloads()?.at(-1) === '20');
    expect([await agent.stop(), reloads()?.at(-1), isMarked()]).toEqual([0, '10', false]);
  });

  it('without files, reloads a service that reads its port: at the start, for a candidate, and when it stops', async () => {
    const address = `127.0.0.1:${await freePort()}`;
    const options = ['--listen', address, '--reload', `curl -fsS http://${address}/configs/menu >> reloads`];
    const args = ['agent', ...options, ...(await healthOption(() => true))];
    const agent = Supervisor.start(shell, args, ['env', '-u', 'CG_AGENT_WRITE']);
    await waitUntilApplied();
    await waitForHolder(await suite.roll(20, oneHour), 'healthy');
    expect(reloads()).toEqual(['10', '20']);
    expect([await agent.stop(), reloads()]).toEqual([0, ['10', '20', '10']]);
  });

  it('rejects the candidate that it starts with if the service never comes up', async () => {
    await suite.rollouts.connect({ instance: 'other' });
    const id = await suite.roll(200, oneHour);
    const health = ['--health', `http://127.0.0.1:${await freePort()}/`, '--health-timeout', '1s'];
    Supervisor.start(shell, ['agent', ...health, '--signal', `HUP:absent-${process.pid}`]);
    await suite.rollouts.waitFor(id, halted('not healthy within'));
    await eventually(() => !isMarked());
    expect(written()).toBe(10);
  });

  it('takes no part in rollouts that start before its service has ever been healthy', async () => {
    const { rollouts, menu } = suite;
    let isHealthy = false;
    Supervisor.start(shell, ['agent', ...(await healthOption(() => isHealthy)), '--health-timeout', '1ms']);
    await eventually(async () => (await instances())[0]?.problem);
    const refusal = await rollouts.start(await menu.open(discount(15), oneSecond));
    expect(refusal.body.detail).toContain('has never been healthy: --health fails with HTTP 500.');

    await rollouts.connect({ instance: 'other' });
    const id = await suite.roll(20, { stages: [{ percent: 50, seconds: 1 }, ...oneHour.stages] });
    await rollouts.waitFor(id, { stage: 2, bystanderCount: 1 });
    isHealthy = true;
    await waitUntilApplied();
    expect(written()).toBe(10);
    await rollouts.control(id, 'halt').expect(200);

    await suite.roll(30, oneHour);
    await eventually(() => written() === 30);
  });

  it('takes part with only --metrics, and gets no advice about counting or Spring', async () => {
    service = createServer((_, response) => response.end('http_requests_total{code="200"} 1')).listen(0, '127.0.0.1');
    await once(service, 'listening');
    const url = `http://127.0.0.1:${(service.address() as AddressInfo).port}/metrics`;
    await start('--metrics', url, '--validate', '! grep extra menu.json');
    // The agent's first report can precede its first scrape, and the node knows no better until the next report.
    await eventually(async () => (await previewMenu()).countsWork);
    const result = await shell.cg('set', 'menu', JSON.stringify({ ...initial, discount: 20, extra: 1 }), '--stages');
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining('halted in stage 1') });
    expect(result.err).not.toMatch(/Warning|Spring/);
  });

  it('whose --metrics page has no request metric is named in the preview and the result', async () => {
    service = createServer((_, response) => response.end('queue_length 1')).listen(0, '127.0.0.1');
    await once(service, 'listening');
    await start('--watches-files', '--metrics', `http://127.0.0.1:${(service.address() as AddressInfo).port}/metrics`);
    await eventually(async (seen) => seen((await previewMenu()).warnings[0]?.code) === 'no-request-metric');

    const { code, err } = await shell.cg('set', 'menu#/discount', '20', '--stages', '100%/1s');

    expect(code).toBe(0);
    expect(err).toMatch(/has no request metric[^]*Published untested.*has no request metric/);
    expect(err).not.toContain('--count-requests');
  });

  it('that counts no requests is named before the start, unless an SDK beside it counts them', async () => {
    const { world, shop, rollouts } = suite;
    await start('--watches-files', '--app', 'web', ...(await healthOption(() => true)));
    const { err } = await shell.cg('set', 'menu#/discount', '20', '--stages', '100%/1s');
    expect(err).toMatch(/Warning: No instance of web counts requests.*--count-requests[^]*Started rollout/);

    const options = { urls: [world.url], apiKey: shop.apiKey, warn: () => undefined };
    const clients = [await connect({ ...options, app: 'web', instance: 'beside' })];
    try {
      clients[0]?.record('job', true);
      expect(await previewMenu()).toMatchObject({ instanceCount: 2, countsWork: true, warnings: [] });
      clients.push(await connect({ ...options, app: 'mailer', signals: false }));
      await rollouts.connect({ app: 'custom', instance: 'only' });
      expect(await previewMenu()).toMatchObject({
        countsWork: false,
        warnings: [
          { code: 'requests-not-counted', apps: ['mailer'] },
          { code: 'counting-unknown', apps: ['custom'] },
        ],
      });
    } finally {
      await Promise.all(clients.map((client) => client.close()));
    }
  });

  it('takes no part without a child, --health or --metrics', async () => {
    await start();
    const response = await suite.rollouts.start(await suite.menu.open(discount(20), oneSecond));
    expect(response.body).toMatchObject({ type: expect.stringContaining('no-participants') });
  });
});
