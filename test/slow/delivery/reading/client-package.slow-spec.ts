import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../../../support/common/free-port';
import { InstalledPackage } from '../../../support/node/installed-package';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { WatchFixture } from '../../../support/delivery/watch-fixture';

const root = join(__dirname, '..', '..', '..', '..');
const guide = readFileSync(join(root, 'docs', 'clients', 'node.md'), 'utf8');

/** Fails the test if the process does not exit on its own. */
const withTimeout = 'timeout 250';
const sharedSource = `
const options = { urls: process.env.URL, apiKey: process.env.API_KEY, app: 'packed', waitMs: 60_000 };
const print = (config) => console.log(config.get('app').port, config.status.source);`;

describeUnless(withoutTools('bash', 'npm'), 'the client package, installed alone in an empty folder', () => {
  const installed = new InstalledPackage();
  let type: (command: string) => Promise<string>;

  beforeAll(async () => {
    const fixture = await WatchFixture.forWorld(await sharedWorld());
    await fixture.create('app', { port: 80 });
    const variables = `export URL=${fixture.world.url} API_KEY=${fixture.project.apiKey}`;
    type = (command) => installed.run(`${variables}\n${command}`);
    await installed.run(`npm install --no-audit --no-fund ${fixture.world.url}/downloads/config-guardian-client.tgz`);
  });
  afterAll(() => installed.remove());

  const writeProgram = (name: string, text: string): void => writeFileSync(join(installed.folder, name), text);

  it('contains only its code, types and licence, and has no dependencies', async () => {
    const listed = await type('find node_modules -type f | grep -v package-lock');
    const allowedFile =
      /^node_modules\/@config-guardian\/client\/(LICENSE|README\.md|package\.json|src(\/[\w-]+)+(\.d\.ts|\.js))$/;
    expect(
      listed
        .trim()
        .split('\n')
        .filter((path) => !allowedFile.test(path)),
    ).toEqual([]);
    const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    expect(await type(`node -p "require('@config-guardian/client/package.json').version"`)).toBe(`${version}\n`);
  });

  it('works from ES modules and CommonJS, and lets the process exit after close()', async () => {
    writeProgram(
      'module.mjs',
      `import { connect } from '@config-guardian/client';${sharedSource}
      const config = await connect(options); print(config); await config.close();`,
    );
    writeProgram(
      'common.cjs',
      `const { connect } = require('@config-guardian/client');${sharedSource}
      connect(options).then(async (config) => { print(config); await config.close(); });`,
    );
    expect(await type(`${withTimeout} node module.mjs; ${withTimeout} node common.cjs`)).toBe('80 live\n80 live\n');
  });

  it('does not keep an idle process alive, whether or not a node is reachable', async () => {
    writeProgram(
      'left.mjs',
      `import { connect } from '@config-guardian/client';${sharedSource}
      const config = await connect({ ...options, defaults: { app: { port: 1 } }, warn: () => {} }); print(config);`,
    );
    expect(await type(`${withTimeout} node left.mjs`)).toBe('80 live\n');
    const unreachableUrl = `http://127.0.0.1:${await freePort()}`;
    const offlineCommand = `sed 's/60_000/300/' left.mjs > away.mjs\nURL=${unreachableUrl} ${withTimeout} node away.mjs`;
    expect(await type(offlineCommand)).toBe('1 defaults\n');
  });

  it('has types that accept the example from the guide, and reject misuse', async () => {
    const [, example = ''] = /^```ts\n(.*?)^```/ms.exec(guide) ?? [];
    expect(example).toContain('connect<Configs>');
    const options = {
      strict: true,
      exactOptionalPropertyTypes: true,
      noEmit: true,
      target: 'es2022',
      module: 'nodenext',
    };
    const compilerOptions = { ...options, types: ['node'], typeRoots: [join(root, 'node_modules', '@types')] };
    writeProgram('tsconfig.json', JSON.stringify({ compilerOptions, include: ['*.mts', '*.cts'] }));
    writeProgram('guide.mts', example);
    writeProgram(
      'common.cts',
      `import client = require('@config-guardian/client');\nvoid client.fromValues({ a: 1 }).get('a');`,
    );
    writeProgram(
      'wrong.mts',
      `${example}
      // @ts-expect-error: there is no such config
      config.get('chekout');
      // @ts-expect-error: values are frozen
      config.get('checkout').port = 1;
      // @ts-expect-error: no default of another type
      void connect<Configs>({ urls: '', apiKey: '', app: '', defaults: { 'payments-stopped': 1 } });
      config.on('checkout', ({ after }) => after?.currencies.length);`,
    );
    expect(await type(`node ${root}/node_modules/typescript-7/bin/tsc -p .`)).toBe('');
  });
});
