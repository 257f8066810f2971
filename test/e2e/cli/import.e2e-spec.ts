import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { CommandLine, like, waitForExit } from '../../support/cli/command-line';
import { eventually } from '../../support/common/eventually';
import { freePort } from '../../support/common/free-port';
import { sharedWorld } from '../../support/runner/shared-node';
import type { TestProject, World } from '../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;
let oldServer: Server | undefined;

beforeAll(async () => void (world = await sharedWorld()));
beforeEach(async () => {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  shell.write('key', `${project.apiKey}\n`);
});
afterEach(() => {
  oldServer?.close();
  shell.remove();
});

async function serve(listener: RequestListener): Promise<string> {
  oldServer = createServer(listener).listen(0, '127.0.0.1');
  await once(oldServer, 'listening');
  return `http://127.0.0.1:${(oldServer.address() as AddressInfo).port}`;
}

const base64 = (text: string): string => Buffer.from(text).toString('base64');

describe('cg import consul', () => {
  const command = ['import', 'consul', 'export.json', '--out', 'configs', '--depth', '2'];

  it('writes nothing if it would skip a key, unless that is accepted', async () => {
    const binary = { key: 'config/bill/logo', value: '//79' };
    shell.write('export.json', JSON.stringify([{ key: 'config/bill/port', value: base64('80') }, binary]));
    const run = (...flags: string[]) => shell.cg(...command, ...flags);
    expect(await run()).toMatchObject({ code: 2, err: like(/Skipped config\/bill\/logo/) });
    expect(existsSync(join(shell.folder, 'configs'))).toBe(false);
    expect(await run('--accept', 'import-incomplete')).toMatchObject({ code: 0 });
  });

  it('turns a document with fields into text only on request', async () => {
    const importText = (text: string, ...args: readonly string[]) => {
      shell.write('export.json', JSON.stringify([{ key: 'config/bill/data', value: base64(text) }]));
      return shell.cg(...command, ...args);
    };
    const ambiguous = '# Billing\ncurrency: EUR\ncache: off\nport: 80\n';
    await importText('currency: EUR\n');
    await shell.cg('apply', 'configs');

    expect(await importText(ambiguous, '--force')).toMatchObject({
      code: 1,
      err: like(/config\/bill\/data was imported as yaml.*line 3.*\nNothing was written/),
    });
    shell.write('configs/.import/forms.json', '{"config/bill/data": "text"}');
    expect(await importText(ambiguous)).toMatchObject({ code: 0, err: like(/restart the agents/) });
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 1,
      err: like(/The text must be object.*\n.*cg schema change/),
    });
  });

  it('imports keys that the agent serves again, and verifies them against Consul', async () => {
    const values = new Map([
      ['config/', ''],
      ['config/billing/data', 'currency: EUR\n'],
      ['config/orders,docker/db/password', 'hunter2'],
      ['config/orders,docker/db/port', '5432'],
      ['config/proxy/nginx.conf', 'a;\r\nb;\r\n'],
    ]);
    const pairs = () =>
      [...values].map(([Key, value]) => ({ Key, Flags: 0, Value: value === '' ? null : base64(value) }));
    const url = await serve((request, response) => {
      if (request.headers['x-consul-token'] !== 'reader') response.writeHead(403).end('ACL not found');
      else response.writeHead(200, { 'X-Consul-Index': 7 }).end(JSON.stringify(pairs()));
    });
    const verify = (...args: readonly string[]) =>
      shell.with({ CONSUL_HTTP_TOKEN: 'reader' }, '', ...command, '--verify', url, ...args);
    shell.write(
      'export.json',
      JSON.stringify([...values].map(([key, value]) => ({ key, flags: 0, value: base64(value) }))),
    );

    const imported = await shell.cg(...command, '--accept', 'plain-password');
    expect(imported).toMatchObject({
      code: 0,
      err: like(/config.orders-docker#\/db\/password: Looks like a password/),
    });
    expect(imported.err + shell.read('configs/.import/report.md')).not.toContain('hunter2');
    shell.write('configs/config.orders-docker.yaml', 'db: {password: {$secret: db}, port: 5432}\n');
    expect(await shell.with({}, 'hunter2', 'secret', 'set', 'db')).toMatchObject({ code: 0 });
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 0,
      err: like(/^Created 4 schemas.*\nChanged 4 configs/),
    });

    const address = `127.0.0.1:${await freePort()}`;
    const agent = shell.start([
      'agent',
      '--config',
      'configs/.import/agent.yaml',
      '--api-key-file',
      'key',
      '--app',
      'orders',
      '--consul',
      address,
    ]);
    const exited = waitForExit(agent);
    try {
      const served = await eventually('the agent serves the keys', async () => {
        if (agent.exitCode !== null) throw new Error((await exited).err);
        const response = await fetch(`http://${address}/v1/kv/?recurse`).catch(() => undefined);
        return response?.ok === true && response.json();
      });
      expect(served).toMatchObject(pairs());
    } finally {
      agent.kill('SIGKILL');
      await exited;
    }

    expect(await verify('--api-key-file', 'key')).toMatchObject({
      code: 0,
      out: '',
      err: like(/^Kept your change.*\nNothing to change.*\nVerified 5 values/),
    });
    values.set('config/orders,docker/db/port', '6432').set('config/new/a', '1').delete('config/proxy/nginx.conf');
    expect(await verify()).toMatchObject({
      code: 1,
      out:
        `- config/new/a: missing in the project ${project.name}\n` +
        '! config/orders,docker/db/password: not compared, because it uses a secret. Add --api-key-file\n' +
        '~ config/orders,docker/db/port: the values differ\n' +
        `+ config/proxy/nginx.conf: only in the project ${project.name}\n`,
    });
    expect(await shell.cg(...command, '--verify', url)).toMatchObject({ code: 2, err: like(/Set CONSUL_HTTP_TOKEN/) });
  });

  it('names the line of an error in the export, and writes nothing', async () => {
    shell.write('export.json', '[\n{"key": "a/b", "value": "YQ=="},\n{"key": "a/c", "value": "plain text"}\n]');

    expect(await shell.cg(...command)).toMatchObject({
      code: 1,
      err: like(/^export.json:3: Entry 2 \(a\/c\) .*Base64/),
    });
    expect(existsSync(join(shell.folder, 'configs'))).toBe(false);
  });
});

describe('cg import configmap', () => {
  it('imports variables and files, and verifies them against the cluster and a fresh export', async () => {
    const command = ['import', 'configmap', 'export.json', '--out', 'configs'];
    const items = [
      { metadata: { name: 'web', namespace: 'shop' }, data: { PORT: '80', 'limits.yaml': '# Per client\nburst: 5\n' } },
    ];
    const list = JSON.stringify({ kind: 'ConfigMapList', items });
    const url = await serve((request, response) =>
      response.writeHead(request.url === '/api/v1/namespaces/shop/configmaps' ? 200 : 404).end(list),
    );
    shell.write('export.json', list);

    expect(await shell.with({ CG_PROJECT: '' }, '', ...command, '--verify', url)).toMatchObject({
      code: 0,
      err: like(/Verified 2 values: the folder configs/),
    });
    expect(shell.read('configs/web.limits.yaml')).toContain('# Per client');
    expect(await shell.cg('apply', 'configs', '--dry-run')).toMatchObject({
      code: 2,
      err: like(/create 2 schemas first/),
    });
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, err: like(/^Created 2 schemas/) });
    expect(await shell.with({}, list.replace('burst: 5', 'burst: 6'), ...command, '--verify', '-')).toMatchObject({
      code: 1,
      out: '~ shop/web/limits.yaml: the values differ\n',
      err: like(/^Nothing to change in configs/),
    });

    shell.write('configs/web.yaml', 'PORT: http\n');
    shell.write('configs/web.limits.yaml', 'burst: many\n');
    expect(await shell.cg('apply', 'configs')).toMatchObject({
      code: 1,
      err: like(/burst must be number, is string\n.*list both in the schema/),
    });

    const exported = await world.asAdmin('get', `/v1/projects/${project.id}/export?prefix=web.`).buffer().expect(200);
    const schema = `${project.name}.web.limits`;
    expect(JSON.parse(exported.text)).toMatchObject({
      format: 1,
      project: project.name,
      schemas: { [schema]: { type: 'object', properties: { burst: { type: 'number' } } } },
      configs: { 'web.limits': { schema, content: { burst: 5 } } },
    });
  });
});

describe('cg apply of an imported folder', () => {
  it.each([
    ['rejects its config', '{"type": "string"}', 2],
    ['is not a valid schema', '{"type": "text"}', 1],
  ])('deletes its new schemas if a proposal %s, and then uses the corrected one', async (_, proposal, count) => {
    mkdirSync(join(shell.folder, 'repo'));
    shell.write('repo/a.yml', 'port: 1\n');
    shell.write('repo/b.yml', 'port: 2\n');
    await shell.cg('import', 'spring', 'repo', '--out', 'configs');
    shell.write('configs/.import/schemas/b.json', proposal);

    expect((await shell.cg('apply', 'configs')).err).toContain(`Deleted ${count} new schema`);
    shell.write('configs/.import/schemas/b.json', '{"type": "object"}');
    expect(await shell.cg('apply', 'configs')).toMatchObject({ code: 0, err: like(/^Created 2 schemas/) });
  });
});

it('keeps secrets in a forced import, and warns at each step when an edit turns them into plain text', async () => {
  const importRepository = () => shell.cg('import', 'spring', 'repo', '--out', 'configs', '--force', '--yes');
  const warnedPaths = async (...args: readonly string[]) => {
    const { code, err } = await shell.with({ EDITOR: 'cp plain.json', VISUAL: '' }, '', ...args);
    return [code, ...(err.match(/(?<=replaces the secret db in )\S+/g) ?? [])];
  };
  mkdirSync(join(shell.folder, 'repo'));
  shell.write('repo/a.yml', 'password: pw\nurl: u:pw@db\ntokens: [pw]\n');
  await importRepository();
  shell.write(
    'configs/a.yaml',
    'password: {$secret: db}\nurl: {$template: "u:{{secret db}}@db"}\ntokens: [{$secret: db}]\n',
  );
  await shell.cg('env', 'create', 'live');
  for (const name of [project.name, `${project.name}/live`])
    await shell.with({}, 'pw', 'secret', 'set', 'db', '-p', name);
  expect(await warnedPaths('apply', 'configs')).toEqual([0]);
  expect(await warnedPaths('promote', 'live')).toEqual([0]);

  await importRepository();
  expect(await warnedPaths('diff', 'configs')).toEqual([0]);
  shell.write('configs/a.yaml', 'password: {$secret: db}\nurl: u:pw@db\ntokens: [pw]\n');
  const paths = ['a#/url', 'a#/tokens/0'];
  expect(await warnedPaths('diff', 'configs')).toEqual([1, ...paths]);
  expect(await warnedPaths('apply', 'configs', '--yes')).toEqual([0, ...paths]);
  expect(await warnedPaths('promote', 'live')).toEqual([2, ...paths]);
  shell.write('plain.json', '{"password": "pw"}');
  expect(await warnedPaths('edit', 'a')).toEqual([2, 'a#/password']);
});
