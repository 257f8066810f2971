import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { documentedUrl } from '../support/docs/documented-session';
import { InstalledPackage } from '../support/node/installed-package';
import { describeUnless, withoutTools } from '../support/runner/skip-reasons';
import { WatchFixture } from '../support/delivery/watch-fixture';
import { aWorld } from '../support/node/world';

const root = join(__dirname, '..', '..');
const guide = readFileSync(join(root, 'docs', 'clients', 'node.md'), 'utf8');
const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

/** The peer dependencies that an application brings, installed in the versions that this repository tests with. */
const frameworks: Readonly<Record<string, readonly string[]>> = {
  nestjs: ['@nestjs/common', '@nestjs/core', 'reflect-metadata', 'rxjs'],
  openfeature: ['@openfeature/core', '@openfeature/server-sdk'],
};

const compilerOptions = {
  strict: true,
  skipLibCheck: true,
  target: 'es2022',
  module: 'nodenext',
  experimentalDecorators: true,
  emitDecoratorMetadata: true,
  useDefineForClassFields: false,
  types: ['node'],
  typeRoots: [join(root, 'node_modules', '@types')],
};
const tsconfig = JSON.stringify({ compilerOptions, include: ['*.ts', '*.mts'] });

describeUnless(withoutTools('bash', 'npm'), 'the adapter packages, each installed in an empty folder', () => {
  const folders: InstalledPackage[] = [];
  let fixture: WatchFixture;

  beforeAll(async () => {
    fixture = await WatchFixture.forWorld(await aWorld());
    await fixture.create('checkout', { currencies: ['EUR'] });
  });
  afterAll(async () => {
    for (const folder of folders) folder.remove();
    await fixture.world.close();
  });

  /**
   * Installs an adapter and the client from the node. Returns functions to run a command there, and a program on each
   * supported Node release.
   */
  async function installAdapter(name: string, programs: Readonly<Record<string, string>>) {
    const folder = new InstalledPackage();
    folders.push(folder);
    for (const [file, text] of Object.entries(programs))
      writeFileSync(join(folder.folder, file), text.replaceAll(documentedUrl, fixture.world.url));
    const versions = { ...dependencies, ...devDependencies };
    const peers = frameworks[name]?.map((dependency) => `${dependency}@${versions[dependency]}`) ?? [];
    await folder.run(
      `npm install --no-audit --no-fund --ignore-scripts ${fixture.world.url}/downloads/config-guardian-{client,${name}}.tgz ${peers.join(' ')}`,
    );
    expect(await folder.run(`ls node_modules/@config-guardian/${name}`)).toBe(
      'LICENSE\nREADME.md\npackage.json\nsrc\n',
    );
    const type = (command: string): Promise<string> =>
      folder.run(`export API_KEY=${fixture.project.apiKey}\n${command}`);
    const run = (program: string): Promise<string> => type(`timeout 250 node ${program}`);
    return { type, run };
  }

  it('nestjs: the example from the guide compiles, runs, and exits when it is closed', async () => {
    const [, example = ''] = /^```ts nest\n(.*?)^```/ms.exec(guide) ?? [];
    const { type, run } = await installAdapter('nestjs', {
      'tsconfig.json': tsconfig,
      'app.module.ts': example,
      'main.ts': `import 'reflect-metadata';
        import { NestFactory } from '@nestjs/core';
        import type { ConfigHandle } from '@config-guardian/nestjs';
        import { AppModule, Checkout } from './app.module.js';

        // @ts-expect-error: values are frozen
        export const add = (config: ConfigHandle<{ currencies: string[] }>) => config.value.currencies.push('USD');

        async function main(): Promise<void> {
          const app = await NestFactory.createApplicationContext(AppModule, { logger: ['error', 'warn'] });
          console.log(app.get(Checkout).accepts('EUR'), app.get(Checkout).accepts('USD'));
          await app.close();
        }
        void main();`,
      'module.mts': `import 'reflect-metadata';
        import { LiveConfigs } from '@config-guardian/client';
        import { ConfigGuardianModule } from '@config-guardian/nestjs';
        import { NestFactory } from '@nestjs/core';

        const module = ConfigGuardianModule.forRoot({ urls: '${documentedUrl}', apiKey: process.env.API_KEY ?? '', app: 'nest' });
        const app = await NestFactory.createApplicationContext(module, { logger: ['error', 'warn'] });
        console.log(app.get<LiveConfigs>(LiveConfigs).get('checkout'));
        await app.close();`,
    });
    expect(await type(`node ${root}/node_modules/typescript-7/bin/tsc -p .`)).toBe('');
    expect(await run('main.js')).toBe('true false\n');
    const moduleOutput = "{ currencies: [ 'EUR' ] }\n";
    expect(await run('module.mjs')).toBe(moduleOutput);
  });

  it('openfeature: evaluates flags from ES modules and CommonJS, and lets the process exit', async () => {
    const program = `
      import { ConfigGuardianProvider } from '@config-guardian/openfeature';
      import { OpenFeature } from '@openfeature/server-sdk';

      const main = async () => {
        const options = { urls: '${documentedUrl}', apiKey: process.env.API_KEY ?? '', app: 'flags', waitMs: 60_000 };
        await OpenFeature.setProviderAndWait(new ConfigGuardianProvider(options));
        const { value, variant, reason } = await OpenFeature.getClient().getStringDetails('checkout#/currencies/0', '');
        console.log(value, variant, reason);
        await OpenFeature.close();
      };
      void main();`;
    const { type, run } = await installAdapter('openfeature', {
      'tsconfig.json': tsconfig,
      'module.mts': program,
      'common.ts': program,
    });
    expect(await type(`node ${root}/node_modules/typescript-7/bin/tsc -p .`)).toBe('');
    expect(await type('cat common.js')).toContain('require("@config-guardian/openfeature")');
    for (const program of ['module.mjs', 'common.js']) expect(await run(program)).toBe('EUR 1 STATIC\n');
  });
});
