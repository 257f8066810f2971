import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { CommandLine, like } from '../support/cli/command-line';
import { parseSessionSteps } from '../support/docs/documented-session';
import { freePort } from '../support/common/free-port';
import { GuideReader, readGuide, shellStep } from '../support/docs/guide-reader';
import { NodeProcess } from '../support/node/node-process';
import { Program, tryGet } from '../support/processes/program';
import { describeUnless } from '../support/runner/skip-reasons';
import { type Consul, startConsul, withoutConsul } from './tools/consul';

/** Served with the same bytes. */
const exactValues: Readonly<Record<string, string>> = {
  'odd/': '',
  'odd/empty/': '',
  'odd/version': '7',
  'odd/app/': '',
  'odd/app/dir/': 'a folder with a value',
  'odd/app/both': 'value',
  'odd/app/both/child': 'child',
  'odd/app/list/0': 'a',
  'odd/app/list/1/name': 'b',
  'odd/app/sparse/1': 'b',
  'odd/app/__proto__/x': '1',
  'odd/app/ref/$secret': 'not-a-reference',
  'odd/app/with space/a+b%20c?d#e': 'é 🙂',
  'odd/app/header': '{"a":1}',
  'odd/app/cert.pem': '\ufeff-----BEGIN-----\r\nabc  \r\n-----END-----',
  'odd/app/template': 'a {{secret db}}\nb ${C}\n',
  'odd/app/switches.yaml': 'cache: off\nmode: 0644\n',
  'odd/app/profiles/data': 'a: 1\n---\nspring.profiles: dev\na: 2\n',
  'odd/App/x': 'differs in case',
  'odd/app,dev/x': 'comma',
  'odd/app-dev/x': 'dash',
  'odd/日本語/キー': '値',
  ...Object.fromEntries(
    [
      '',
      ' ',
      '0',
      '-0',
      '007',
      '1.10',
      '1e3',
      '0.5',
      '9007199254740993',
      'true',
      'True',
      'off',
      'null',
      '~',
      'a\n',
      '\u2028',
      '\x1b[0m',
      '2026-01-31',
    ].map((value, index) => [`odd/app/scalars/v${index}`, value]),
  ),
};

/** Served with the same values. */
const documents: Readonly<Record<string, string>> = {
  'docs/billing/data': '# Billing\nbase: &base\n    hosts: [a, "off"]\nprod:\n    <<: *base\n    rate: 1.50\n',
  'docs/billing/app.json': '{"id":12345678901234567890,"list":[],"none":null}',
};

describeUnless(withoutConsul, 'a migration from a real Consul', () => {
  const directory = mkdtempSync(join(tmpdir(), 'config-guardian-consul-import-'));
  const login = parseSessionSteps(readGuide('docs/quickstart.md')).slice(0, 1);
  let consul: Consul;
  let node: NodeProcess;
  let reader: GuideReader;

  beforeAll(async () => {
    consul = await startConsul();
    node = await NodeProcess.onTestServer(join(directory, 'data'), {});
    await node.start();
    reader = new GuideReader(directory, node.url);
    reader.installCli();
  });
  afterAll(async () => {
    await Program.stopAll();
    await node.stop();
    rmSync(directory, { recursive: true, force: true });
  });

  const pathOf = (key: string): string => `/v1/kv/${key.split('/').map(encodeURIComponent).join('/')}`;

  async function put(path: string, body: string | Uint8Array<ArrayBuffer>): Promise<string> {
    const response = await fetch(consul.url + path, { method: 'PUT', body });
    expect(response.status).toBe(200);
    return response.text();
  }

  it('shows the actual output in docs/migrate/consul.md (update it with UPDATE_SESSIONS=true)', async () => {
    const { actual, documented } = await reader.follow('docs/migrate/consul.md', {
      before: [...login, shellStep(`PATH="${dirname(consul.executable)}:$PATH"\n`)],
      ports: { 8500: Number(new URL(consul.url).port), 8510: await freePort() },
    });

    expect(documented).not.toEqual([]);
    expect(actual).toEqual(documented);
  });

  it("serves awkward data from Consul's export as Consul does", async () => {
    for (const [key, value] of Object.entries({ ...exactValues, ...documents })) await put(pathOf(key), value);
    await put('/v1/kv/left/logo', new Uint8Array([0x89, 0x50, 0]));
    await put('/v1/kv/left/marked?flags=18446744073709551615', 'a');
    const run = (...args: readonly string[]) =>
      promisify(execFile)(consul.executable, args, { env: { CONSUL_HTTP_ADDR: consul.url } });
    const holder = new Program(consul.executable, ['lock', 'locks/job', 'echo held; sleep 600'], {
      env: { CONSUL_HTTP_ADDR: consul.url },
    });
    await holder.untilPrinted('held');
    const [, output = ''] = await reader.run([
      ...login,
      shellStep('{ cg project create odd; cg token create odd --everywhere; } 2> /dev/null\n'),
    ]);
    const [apiKey = '', token = ''] = output.split('\n');
    const shell = new CommandLine({ CG_URL: node.url, CG_TOKEN: token, CG_PROJECT: 'odd' });
    try {
      shell.write('key', apiKey);
      shell.write('export.json', (await run('kv', 'export')).stdout);
      const command = ['import', 'consul', 'export.json', '--out', 'configs', '--depth', '2', '--yes'];
      expect(await shell.cg(...command)).toMatchObject({
        code: 0,
        err: like(/^Warning: Skipped left\/logo: .*binary.*\nWarning: Skipped locks\/job\/.lock: .*lock/),
      });
      // Some of the odd values look like references and placeholders.
      expect(await shell.cg('apply', 'configs', '--yes')).toMatchObject({ code: 0 });
      expect(await shell.cg(...command, '--verify', consul.url, '--api-key-file', 'key')).toMatchObject({
        code: 1,
        out: '- left/logo: missing in the project of key\n- left/marked (flags): missing in the project of key\n',
        err: like(/Nothing to change in configs/),
      });

      const address = `127.0.0.1:${await freePort()}`;
      const {
        command: [program = '', ...args],
        options,
      } = shell.invocation([
        'agent',
        '--config',
        'configs/.import/agent.yaml',
        '--api-key-file',
        'key',
        '--app',
        'odd',
        '--consul',
        address,
      ]);
      const agent = new Program(program, args, { cwd: shell.folder, env: { ...options.env } });
      await agent.until('it serves the keys', () => tryGet(`http://${address}/v1/kv/odd/version`));
      const answers = (path: string) =>
        Promise.all(
          [consul.url, `http://${address}`].map(async (url) => {
            const response = await fetch(url + path);
            const body = Buffer.from(await response.arrayBuffer()).toString();
            return {
              path,
              status: response.status,
              body: path.endsWith('?raw') || !response.ok ? body : withoutIndexes(body),
            };
          }),
        );
      for (const key of [...Object.keys(exactValues), 'odd/app', 'odd/missing'])
        for (const query of ['', '?raw', '?recurse', '?keys&separator=/']) {
          const [theirs, ours] = await answers(pathOf(key) + query);
          expect(ours).toEqual(theirs);
        }
      for (const [key, text] of Object.entries(documents)) {
        const read = (source = ''): unknown => parse(source, { version: '1.1', intAsBigInt: true });
        const served = await tryGet(`http://${address}${pathOf(key)}?raw`);
        expect(served).not.toBe(text);
        expect(read(served)).toEqual(read(text));
      }
    } finally {
      shell.remove();
    }
  });
});

const withoutIndexes = (body: string): unknown =>
  JSON.parse(body, (name, value: unknown) => (name.endsWith('Index') ? undefined : value));
