import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Flags } from './merge-options';
import { parseSettings } from './parse-settings';

const folder = mkdtempSync(join(tmpdir(), 'agent-settings-'));
const config = join(folder, 'agent.yaml');
afterAll(() => rmSync(folder, { recursive: true }));

const valid = { url: 'http://127.0.0.1:8080', apiKeyFile: '/run/key', app: 'shop', write: ['app=/etc/shop/app.json'] };

function parseFile(
  text: string,
  flags: Flags = {},
  variables: NodeJS.ProcessEnv = {},
): ReturnType<typeof parseSettings> {
  writeFileSync(config, text);
  return parseSettings({ config, ...flags }, variables, undefined);
}

describe('parseSettings', () => {
  it('reads pointers and formats from a config file, also for a directory', () => {
    const text = 'allowEnv: [JAVA_OPTS]\nwriteDir: /etc/shop\nwrite:\n  tls#/a~1b: tls.key\n  db: /etc/db.env:sh\n';
    const { files, folder: directory } = parseFile(text, { ...valid, write: undefined });
    expect(files).toEqual([{ key: 'db', path: '/etc/db.env', format: 'sh', allowedNames: ['JAVA_OPTS'] }]);
    expect(directory?.files).toEqual([{ key: 'tls', tokens: ['a/b'], path: 'tls.key', format: 'text' }]);
  });

  it('gives the same result for flags, environment variables and a config file', () => {
    const flags = { ...valid, keys: 'app,mail', signal: ['HUP:nginx'], spread: '2s', mode: '0640', reload: ['a, b'] };
    const fromFlags = parseSettings(flags, {}, undefined);
    expect(fromFlags).toMatchObject({
      projects: [{ urls: ['http://127.0.0.1:8080'], apiKeyFile: '/run/key', keys: ['app', 'mail'] }],
      files: [{ key: 'app', path: '/etc/shop/app.json', format: 'json' }],
      signals: [{ signal: 'SIGHUP', process: 'nginx' }],
      reloadCommands: ['a, b'],
      spreadMs: 2_000,
      fileMode: 0o640,
      reloadTimeoutMs: 60_000,
      log: 'text',
    });
    const variables = {
      CG_URL: valid.url,
      CG_AGENT_API_KEY_FILE: '/run/key',
      CG_AGENT_APP: 'shop',
      CG_AGENT_KEYS: 'app, mail',
      CG_AGENT_WRITE: 'app=/etc/shop/app.json',
      CG_AGENT_SIGNAL: 'SIGHUP:nginx',
      CG_AGENT_SPREAD: '2s',
      CG_AGENT_MODE: '640',
      CG_AGENT_RELOAD: 'a, b',
    };
    expect(parseSettings({}, variables, undefined)).toEqual(fromFlags);
    const text = `url: http://127.0.0.1:8080
apiKeyFile: /run/key
app: shop
keys: [app, mail]
write:
  app: /etc/shop/app.json
signal: HUP:nginx
reload: a, b
spread: 2s
mode: "0640"
`;
    expect(parseFile(text)).toEqual(fromFlags);
    expect(parseFile(text, { spread: '1s' }, { CG_AGENT_SPREAD: '3s', CG_AGENT_MODE: '0600' })).toEqual({
      ...fromFlags,
      spreadMs: 1_000,
      fileMode: 0o600,
    });
  });

  it('rejects two configs for one file, whichever paths lead to it', () => {
    symlinkSync('a.json', join(folder, 'link.json'));
    symlinkSync('.', join(folder, 'here'));
    const parse = (second: string) => () =>
      parseSettings({ ...valid, writeDir: folder, write: [`a=${folder}/a.json`, second] }, {}, undefined);
    for (const path of [`${folder}/link.json`, `${folder}/here/a.json`, 'a.json'])
      expect(parse(`b=${path}`)).toThrow('Each file can hold only one config');
    expect(parse(`a=${folder}/link.json`)).not.toThrow();
  });

  it('reads the Consul port, its upstream and its map', () => {
    const text = 'consul: 127.0.0.1:8500\nconsulKeys:\n  - {path: "config/a,b", config: a-b}\n';
    const { consul } = parseFile(text, { ...valid, write: undefined, consulUpstream: 'http://127.0.0.1:8501/' });
    expect(consul).toEqual({
      listen: '127.0.0.1:8500',
      allowRemote: false,
      upstream: 'http://127.0.0.1:8501',
      map: [{ path: 'config/a,b/', config: 'a-b', form: 'leaves' }],
    });
  });

  it.each([
    ['consul: 0.0.0.0:8500', 'Use --allow-remote'],
    ['consulUpstream: http://127.0.0.1:8501', 'consulUpstream requires --consul ADDRESS.'],
    ['consul: 127.0.0.1:8500\nconsulUpstream: http://localhost:8500', "is the agent's own address"],
    ['consul: 127.0.0.1:8500\nconsulUpstream: http://a:b@127.0.0.1:8501', /^(?!.*a:b).*without a path or credentials/],
    ['consul: 127.0.0.1:8500\nconsulKeys: {}', ':2: consulKeys: Expected a list'],
    [
      'consul: 127.0.0.1:8500\nconsulKeys:\n  - {path: a, config: a}\n  - {path: b, config: b/c}',
      ':4: consulKeys: "b/c" is not a valid config key.',
    ],
    ['consul: 127.0.0.1:8500\nconsulKeys:\n  - {path: a,b/, config: a}', 'quote a path that contains a comma'],
  ])('rejects the Consul options %j', (text, message) => {
    expect(() => parseFile(text, valid)).toThrow(message);
  });

  it('accepts several projects in a config file, each with its own API key', () => {
    const text = `app: shop
url: [http://127.0.0.1:1, http://127.0.0.1:2]
writeDir: /etc/shop
write: [mail=mail.env, other=/etc/other.yaml]
projects:
  - apiKeyFile: /run/shop
  - apiKeyFile: /run/shared
    url: http://127.0.0.1:3
    keys: [mail]
`;
    expect(parseFile(text)).toMatchObject({
      projects: [
        { urls: ['http://127.0.0.1:1', 'http://127.0.0.1:2'], apiKeyFile: '/run/shop', keys: undefined },
        { urls: ['http://127.0.0.1:3'], apiKeyFile: '/run/shared', keys: ['mail'] },
      ],
      folder: { path: '/etc/shop', files: [{ key: 'mail', path: 'mail.env', format: 'env' }] },
      files: [{ key: 'other', path: '/etc/other.yaml', format: 'yaml' }],
    });
  });

  it.each<[Flags, string]>([
    [{ url: undefined }, 'Specify the server with --url https://cg-1.example.com'],
    [{ url: 'cg-1:8080' }, '--url must be a URL such as https://cg-1.example.com:8080, not "cg-1:8080".'],
    [{ apiKeyFile: undefined }, "Specify the file with the project's API key with --api-key-file FILE"],
    [{ app: undefined }, 'Specify the name of the service with --app NAME'],
    [
      { write: ['app'] },
      '--write must be KEY or KEY#/POINTER, then = and PATH or PATH:FORMAT (json, yaml, toml, env, sh, dotenv, docker, properties, spring, text), not "app".',
    ],
    [{ write: ['app=/etc/app.env:bash'] }, 'text), not "app=/etc/app.env:bash".'],
    [{ write: ['tls#key=/etc/tls.key'] }, 'text), not "tls#key=/etc/tls.key".'],
    [{ write: ['a=/x.json', 'b=/x.json'] }, '--write lists /x.json twice. Each file can hold only one config.'],
    [{ mode: 'rw' }, '--mode must be an octal mode such as 0640, not "rw".'],
    [{ signal: ['HUB:nginx'] }, '--signal must be a signal and a process name, such as HUP:nginx, not "HUB:nginx".'],
    [{ spread: '5' }, '--spread must be a duration, such as 500ms, 60s or 5m, not "5".'],
    [{ log: 'xml' }, '--log must be text or json, not "xml".'],
    [{ keys: 'a b' }, '--keys must be a list of config keys, not "a b".'],
    [
      { write: undefined },
      'Nothing to do. Specify --write KEY=PATH, --write-dir FOLDER, --listen ADDRESS, --consul ADDRESS or -- COMMAND.',
    ],
    [
      { write: undefined, reload: ['x'] },
      '--signal and --reload require --write KEY=PATH, --listen ADDRESS or --consul ADDRESS.',
    ],
    [{ listen: '8016' }, '--listen must look like 127.0.0.1:8016, [::1]:8016 or unix:/run/cg/agent.sock, not "8016".'],
    [
      { listen: '0.0.0.0:8016' },
      '--listen: anyone who can reach 0.0.0.0:8016 could read all configs without authentication.',
    ],
    [{ keys: 'mail' }, 'Cannot write app to /etc/shop/app.json: --keys only includes mail.'],
    [{ restart: true }, '--restart requires a command after --.'],
    [{ maxUnavailable: '25%', reload: ['x'] }, '--max-unavailable requires --health URL, --ready URL, or a command'],
    [{ maxUnavailable: '25%', health: valid.url }, 'so it requires --restart, --signal or --reload.'],
    [{ maxUnavailable: '0' }, '--max-unavailable must be a number of instances from 1 to 9999, a percentage'],
    [{ maxUnavailable: '101%' }, '--max-unavailable must be a number of instances'],
    [{ readyListen: '0.0.0.0:8017' }, '--ready-listen requires --health URL or --ready URL.'],
    [{ ready: '/ready' }, '--ready must be a URL such as http://127.0.0.1:3000/ready'],
    [{ readyListen: '8017' }, '--ready-listen must look like'],
    [{ unreadyFor: '5s' }, '--unready-for requires --ready-listen ADDRESS.'],
    [{ ca: '/no/such.pem' }, '--ca: cannot read /no/such.pem: no such file or directory.'],
  ])('rejects %j with a helpful message', (overrides, message) => {
    expect(() => parseSettings({ ...valid, ...overrides }, {}, undefined)).toThrow(message);
  });

  it('drains only with --ready-listen, which may have any address', () => {
    const flags = { ...valid, reload: ['x'], health: valid.url };
    expect(parseFile('maxUnavailable: 2\n', flags).turns).toEqual({ maxUnavailable: '2', drainMs: 0 });
    const readyListen = '0.0.0.0:8017';
    expect(parseSettings({ ...flags, readyListen }, {}, undefined).turns).toMatchObject({
      readyListen,
      drainMs: 10_000,
    });
  });

  it('takes turns with --ready alone, which can be set in the file', () => {
    const flags = { ...valid, reload: ['x'], readyListen: '0.0.0.0:8017', healthTimeout: '2m' };
    expect(parseFile('ready: http://127.0.0.1:3000/ready\n', flags)).toMatchObject({
      health: { url: undefined, readyUrl: 'http://127.0.0.1:3000/ready', timeoutMs: 120_000 },
      turns: { maxUnavailable: '25%' },
    });
  });

  it('accepts comma-separated files and expands ~ in paths', () => {
    const flags = { ...valid, write: ['app=~/app.json,mail=/etc/mail.env'], cacheDir: '~/cache' };
    expect(parseSettings(flags, {}, undefined)).toMatchObject({
      files: [{ path: join(homedir(), 'app.json') }, { path: '/etc/mail.env' }],
      cacheDir: join(homedir(), 'cache'),
    });
  });

  it('does not print an API key that was passed instead of a path', () => {
    expect(() => parseSettings({ ...valid, apiKeyFile: 'cfg_secret' }, {}, undefined)).toThrow(
      new Error('--api-key-file must be the path of a file, not the API key itself.'),
    );
  });

  it.each([
    ['app: shop\nwirte:\n  a: b\n', ':2: unknown option wirte. Valid options: url, apiKeyFile, app, '],
    [
      'app: shop\nprojects:\n  - key: x\n',
      ':3: unknown option key. Valid options: url, apiKeyFile, keys, optionalKeys, fallback.',
    ],
    ['app: shop\nprojects: []\n', ':2: projects must be a list of projects, each with an apiKeyFile, not [].'],
    [
      'app: shop\nurl: http://a\nprojects: [{}]\n',
      ":3: projects: entry 1: Specify the file with the project's API key",
    ],
    [
      'apiKeyFile: /k\napp: shop\nurl: http://a\nprojects: [{apiKeyFile: /l}]\n',
      ':1: apiKeyFile must be set for each project',
    ],
    ['app: [shop\n', ':'],
    ['- 1\n', ' must contain a mapping of options, such as "app: checkout".'],
    ['app: shop\nonce: maybe\nurl: http://a\napiKeyFile: /k\n', ':2: once must be true or false, not "maybe".'],
  ])('reports the line of the error in the config file %j', (text, message) => {
    expect(() => parseFile(text)).toThrow(config + message);
  });

  it('accepts the config file of a long-running agent with --once', () => {
    const text = 'url: http://a\napiKeyFile: /k\napp: shop\nwriteDir: /etc/shop\nreload: x\nrestart: true\n';
    expect(parseFile(text, { once: true })).toMatchObject({ once: true, restart: true });
  });

  it('reports a missing config file', () => {
    expect(() => parseSettings({ config: '/no/agent.yaml' }, {}, undefined)).toThrow(
      'Cannot read /no/agent.yaml: no such file or directory.',
    );
  });
});

describe('--metrics and --outcome', () => {
  const metrics = 'http://127.0.0.1:3000/metrics';

  it('are the same in flags, variables and the config file', () => {
    const outcome = ['jobs_total{result="a,b",queue!=""}', 'mails_total{code=~"5.."}'];
    const fromFlags = parseSettings({ ...valid, metrics, outcome }, {}, undefined);
    expect(fromFlags.metrics).toMatchObject({
      url: metrics,
      outcomes: [{ metric: 'jobs_total' }, { metric: 'mails_total' }],
    });
    expect(parseSettings(valid, { CG_AGENT_METRICS: metrics, CG_AGENT_OUTCOME: outcome.join() }, undefined)).toEqual(
      fromFlags,
    );
    expect(parseFile(`metrics: ${metrics}\noutcome:\n- ${outcome.join('\n- ')}\n`, valid)).toEqual(fromFlags);
  });

  it.each<[Flags, string]>([
    [{ metrics: 'localhost:3000' }, '--metrics must be a URL'],
    [{ metrics: undefined, outcome: 'a{b="c"}' }, '--outcome requires --metrics'],
    [{ outcome: 'jobs' }, 'the labels of the bad series at position 5'],
    [{ outcome: 'jobs{}' }, 'a label name at position 6'],
    [{ outcome: 'jobs{result=error}' }, 'double quotes at position 13'],
    [{ outcome: 'a{b="c"' }, 'a comma or } at position 8'],
    [{ outcome: 'a{b=~"("}' }, 'regular expression at position 6'],
    [{ outcome: 'a{b=~"[[:^digit:]]"}' }, 'without [:^digit:] at position 6'],
    [{ outcome: 'a{b=~"\\\\pL+"}' }, 'without \\p at position 6'],
    [{ outcome: 'a{b="c"} > 1' }, 'the end at position 10'],
    [{ outcome: 'a{b="c"},a{b="d"}' }, 'names a twice'],
    [{ outcome: `${'a'.repeat(65)}{b="c"}` }, 'up to 64 characters'],
    [{ outcome: Array.from({ length: 11 }, (_, n) => `a${n}{b="c"}`) }, 'at most 10'],
  ])('reject %j', (flags, message) => {
    expect(() => parseSettings({ ...valid, metrics, ...flags }, {}, undefined)).toThrow(message);
  });
});

it.each<[Flags, string[] | undefined, string | undefined]>([
  [{ restart: true }, ['shop'], '25%'],
  [{ signal: ['HUP:shop'] }, ['shop'], '25%'],
  [{ reload: ['x'], health: 'http://127.0.0.1:3000' }, undefined, '25%'],
  [{ reload: ['x'] }, undefined, undefined],
  [{}, ['shop'], undefined],
  [{ restart: true, maxUnavailable: 'off' }, ['shop'], undefined],
  [{ restart: true, maxUnavailable: '2' }, ['shop'], '2'],
])('with %j and the command %j, limits the turns to %s', (flags, command, limit) => {
  const required = { url: 'http://a', apiKeyFile: '/k', app: 'shop', write: ['a=/a.json'] };
  expect(parseSettings({ ...required, ...flags }, {}, command).turns?.maxUnavailable).toBe(limit);
});
