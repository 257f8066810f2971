import { stopChangeRequest } from '../../../apps/server/src/changes/change-requests/commands/stop-change-request.command';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import { type CommandLine, like } from '../../support/cli/command-line';
import { hosts, WebProject } from '../../support/cli/web-project';
import { eventually } from '../../support/common/eventually';
import { sharedWorld } from '../../support/runner/shared-node';
import { replace } from '../../support/changes/value-changes';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let web: WebProject;
let project: TestProject;
let shell: CommandLine;

const get = async (path: string) => (await world.asAdmin('get', path).expect(200)).body;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  web = await WebProject.create(world);
  ({ project, shell } = web);
});
afterEach(() => web.close());

describe('--stages', () => {
  it('waits for approval, prints each stage, names the instances that cannot take part, and exits with 0', async () => {
    await web.put('protection', { approvals: 1 });
    await web.anInstance({ instance: 'web-1' });
    await web.anInstance({ app: 'billing', instance: 'old-1', supportsRollouts: false });
    const { accessToken } = await world.aMember(project, 'editor');

    const author = web.start(['set', 'web#/port', '2', '--stages', '50%/1s,100%/1s', '-o', 'json']);
    const id = await author.printed(/needs 1 approval: cg approve (\w{8})/);
    const approval = await shell.with({ CG_TOKEN: accessToken }, '', 'approve', id, '--yes');
    const { code, out, err } = await author.exit;

    expect(approval).toMatchObject({
      code: 0,
      out: like(/in stages 50%\/1s,100%\/1s/),
      err: like(/^Approved\. .*cg rollout/m),
    });
    expect({ code, err }).toMatchObject({
      code: 0,
      err: like(
        /cannot take part.*billing\/old-1.*Stage 1 of 2: 50% for 1s.*Stage 2 of 2.*\nPublished untested\. Rollout \w+ finished\. Published web\. No app .* Could not take part: 1 of billing\.[^\n]*\n$/s,
      ),
    });
    expect(JSON.parse(out)).toMatchObject({ state: 'finished', keys: ['web'] });
    expect(await web.contentOf()).toMatchObject({ port: 2 });
  });

  it('withdraws its change request if the start is refused, and publishes with --unstaged', async () => {
    const change = ['replace', 'host-0', 'spare', '--stages'];

    expect(await shell.cg(...change)).toMatchObject({
      code: 2,
      err: like(/start it with --unstaged\.\nThe rollout did not start, and change request \w{8} was withdrawn/),
    });
    expect((await get(`/v1/requests?projectId=${project.id}`)).items).toMatchObject([{ state: 'withdrawn' }]);
    expect(await shell.cg(...change, '--unstaged')).toMatchObject({
      code: 0,
      err: like(/Published web without stages/),
    });
    expect((await web.contentOf()).hosts).toContain('spare');
  });

  it('repeats a halted change with --ignore, also with --strict, and shows the ignored signals', async () => {
    await web.anInstance({ instance: 'web-1' });
    const change = ['set', 'web#/port', '2', '--strict', '--stages', '--detach', '-o', 'json'];
    const halted = JSON.parse((await shell.cg(...change)).out);
    await shell.cg('rollout', 'halt', halted.id);

    const repeated = await shell.cg(...change, '--ignore', 'latency,refusals');

    expect(repeated).toMatchObject({ code: 0, err: like(/Started rollout.*\nIgnored signals: refusals, latency\./) });
    const { id } = JSON.parse(repeated.out);
    expect((await shell.cg('requests', 'show', id)).out).toContain('ignores these signals: refusals, latency');
    expect((await shell.cg('rollout', 'status', id)).out).toContain('Ignored signals: refusals, latency.');
  });

  it('leaves the start to the server with --at and --publish-on-approval', async () => {
    await web.anInstance({ instance: 'web-1' });
    const change = ['set', 'web#/port', '2', '--stages', '--detach', '-o', 'json'];

    const scheduled = await shell.cg(...change, '--at', '+2h', '--check', 'errors: rate(errors[1m]) <= 0.05');
    const started = await shell.cg(...change, '--publish-on-approval');

    expect(scheduled).toMatchObject({ code: 0, err: like(/The server starts its rollout/) });
    expect(JSON.parse(scheduled.out).checks).toEqual([{ name: 'errors', query: 'rate(errors[1m])', max: 0.05 }]);
    expect(JSON.parse(scheduled.out)).not.toHaveProperty('rollout');
    expect(JSON.parse(started.out)).toMatchObject({ rollout: { state: 'running' } });
  });
});

it('rollout status reports why a rollout has not started', async () => {
  const items = [{ projectId: project.id, key: 'web', operation: 'patch', patch: [replace('/port', 2)] }];
  const { body } = await world
    .asAdmin('post', '/v1/requests')
    .send({ title: 'Port', items, publishAt: '2099-01-01T00:00:00Z', stages: [{ percent: 100, seconds: 60 }] })
    .expect(201);
  expect(await shell.cg('rollout', 'status', body.id)).toMatchObject({
    code: 2,
    err: like(/has not started.*Scheduled for 2099/),
  });
});

it('warns about a shared name, and rollout status prints the evidence', async () => {
  const options = { instance: 'host', failures: { with: 5, without: 0, after: 0 } };
  await Promise.all([web.anInstance(options), web.anInstance(options)]);
  const started = await shell.cg('set', 'web#/port', '2', '--stages', '--detach', '-o', 'json');
  expect(started.err).toContain('Warning: All processes of shop share one instance name');
  const { id } = JSON.parse(started.out);
  await eventually(async () => (await get(`/v1/rollouts/${id}`)).assessments[0].code === 'worse');
  expect((await shell.cg('rollout', 'status', id)).out).toMatch(
    /^shop +responses +50% \([\d,]+ of [\d,]+\) +- +0% \(0 of \d+\) +worse$/m,
  );
});

describe('safeguards', () => {
  it('decide whether --no-require-work is allowed', async () => {
    const waive = (...flags: string[]) => shell.cg('set', 'web#/port', '2', '--no-require-work', ...flags);
    expect(await waive()).toMatchObject({ code: 2, err: like(/--no-require-work needs --stages/) });
    const { out } = await waive('--stages', '--at', '+1h', '--detach', '-o', 'json');
    expect(JSON.parse(out)).toMatchObject({ requireWork: false, ignore: [] });

    await web.put('safeguards', { requireWork: true });
    expect(await waive('--stages')).toMatchObject({ code: 2, err: like(/safeguards require work/) });
  });

  it('keep their other settings when one changes, and reach environments only with --all-environments', async () => {
    const staging = await web.anEnvironment('staging');
    const safeguards = (...args: string[]) => shell.cg('safeguards', ...args, project.name);

    expect(await safeguards('--check', 'up: min(up) >= 1', '--stages', '--base-only')).toMatchObject({
      code: 0,
      err: like(/staging has NO safeguards/),
    });
    await safeguards('--require-work', '--base-only');
    expect((await safeguards('--size-guard', '--all-environments')).out).toMatch(
      /stages: 10%\/10m,50%\/10m,100%\/10m\n {2}Work in each stage: required\n {2}Size guard: on\n {2}Checks:\n {4}up: min\(up\) >= 1\n$/,
    );
    expect(await get(`/v1/projects/${staging.id}/safeguards`)).toMatchObject({
      stages: null,
      checks: [],
      sizeGuard: true,
    });
    expect(
      JSON.parse((await safeguards('--no-stages', '--remove-check', 'up', '--base-only', '-o', 'json')).out),
    ).toMatchObject({
      stages: null,
      checks: [],
      sizeGuard: true,
    });
  });

  it('name the scheduled changes that they will reject, which then get no advice to publish', async () => {
    const open = async (fields: object): Promise<string> => {
      const items = [{ projectId: project.id, key: 'web', operation: 'patch', patch: [replace('/port', 2)] }];
      return (
        await world
          .asAdmin('post', '/v1/requests')
          .send({ title: 'Port', items, ...fields })
          .expect(201)
      ).body.id;
    };
    const [publishAt, stages] = ['2099-01-01T00:00:00Z', [{ percent: 100, seconds: 60 }]];
    const [scheduled] = [await open({ publishAt }), await open({ publishAt, stages })];

    const { err } = await shell.cg('safeguards', project.name, '--stages', '100%/1m');
    expect(err.match(/"Port" will fail .*/g)).toEqual([like(new RegExp(`cg requests show ${scheduled.slice(0, 8)}$`))]);

    // The scheduler's command, without waiting for the time.
    const { hash } = await get(`/v1/requests/${scheduled}`);
    const failure = { requestId: scheduled, hash, as: 'failed', problem: 'It needs stages.' } as const;
    await world.app.get(ConsensusService).executeAsSystem(stopChangeRequest, failure);
    const { out } = await shell.cg('requests', 'show', scheduled);
    expect(out).toMatch(/failed.*\n {2}The safeguards reject it\. .*cg withdraw/);
    expect(out).not.toContain('cg publish');
  });

  it('name --stages in writes and previews, and let an emergency through', async () => {
    await web.put('safeguards', { stages: [{ percent: 100, seconds: 60 }] });
    const hint = like(/at least as cautious as 100%\/1m\. Use --stages .*\(--until\) are not possible/);
    const change = ['replace', 'host-0', 'spare'];

    expect(await shell.cg(...change)).toMatchObject({ code: 0, out: like(/"spare"\n$/), err: hint });
    expect(await shell.cg(...change, '--yes')).toMatchObject({ code: 2, err: hint });
    expect(await shell.cg(...change, '--yes', '--emergency', 'It is down.')).toMatchObject({ code: 0 });
    expect((await web.contentOf()).hosts).toContain('spare');
  });

  it('reject a suspicious change until it has --confirm', async () => {
    await web.put('safeguards', { sizeGuard: true });
    const hint = like(/would go from \d+ to \d+ entries\. If that is intended, repeat the change with --confirm\./);
    await shell.cg('pull', 'configs');
    shell.write('configs/web.json', JSON.stringify({ port: 1, hosts: [...hosts, ...hosts] }));

    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject({ code: 1, err: hint });
    expect(await shell.cg('apply', 'configs', '--confirm')).toMatchObject({ code: 0 });
    const { createdAt } = await get(`/v1/projects/${project.id}/configs/web/revisions/2`);
    expect(
      await shell.cg('set', 'web#/hosts', JSON.stringify(hosts.slice(1)), '--publish-on-approval', '--confirm'),
    ).toMatchObject({ code: 0 });
    const rollback = ['rollback', 'web', '--as-of', createdAt];
    expect(await shell.cg(...rollback)).toMatchObject({ code: 2, err: hint });
    expect(await shell.cg(...rollback, '--confirm')).toMatchObject({ code: 0 });
    expect((await web.contentOf()).hosts).toHaveLength(24);
  });
});
