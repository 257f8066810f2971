// Imports config repositories, and compares a real node with the real Spring Cloud Config Server.
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { indentJson, jsonText, parseStored } from '@config-guardian/values';
import type { SpringEnvironment } from '@config-guardian/protocols';
import { loadAsBoot } from '../../apps/cli/src/commands/import/spring/boot-client';
import { convertRepository } from '../../apps/cli/src/commands/import/spring/convert-repository';
import { listRequests } from '../../apps/cli/src/commands/import/spring/requests';
import { CommandLine, like } from '../support/cli/command-line';
import { hardCases, readRecording, recordingPath, type SpringRecording } from '../support/cli/recorded-spring-server';
import { describeUnless, machineLimit, type SkipReason } from '../support/runner/skip-reasons';
import { aWorld, type TestProject, type World } from '../support/node/world';
import { type SpringConfigServer, startSpringConfigServer, withoutJava } from './tools/spring-config-server';

const { basicAuth, encryptKey, searchPaths } = hardCases;
const credentials = { SPRING_CLOUD_CONFIG_USERNAME: basicAuth.user, SPRING_CLOUD_CONFIG_PASSWORD: basicAuth.password };

let world: World;
let project: TestProject;
let shell: CommandLine;

async function startProject(): Promise<void> {
  project = await world.aProject();
  shell = CommandLine.in(world, project);
  shell.write('api-key', project.apiKey);
}

const cg = (...args: readonly string[]) => shell.with(credentials, '', ...args);

const get = (url: string, password: string = basicAuth.password): Promise<Response> =>
  fetch(url, { headers: { Authorization: `Basic ${btoa(`${basicAuth.user}:${password}`)}` } });

async function sourcesOf(url: string): Promise<SpringEnvironment['propertySources']> {
  const response = await get(url);
  if (!response.ok) throw new Error(`${url} returned ${response.status}`);
  return (parseStored(await response.text()) as unknown as SpringEnvironment).propertySources;
}

const requestPaths = (directory: string): readonly string[] =>
  listRequests(convertRepository(directory), []).map((each) => `${each.application}/${each.profiles.join()}`);

async function record(real: SpringConfigServer, checkout: string): Promise<SpringRecording> {
  const recording: SpringRecording = { sources: {}, environments: {}, resources: {} };
  const recordResponse = async (path: string): Promise<SpringEnvironment['propertySources']> => {
    const sources = await sourcesOf(`${real.url}/${path}`);
    const positions = sources.map(({ name, source }) => {
      const portableName = name.replaceAll(checkout, '/repository');
      recording.sources[portableName] = source;
      return Object.keys(recording.sources).indexOf(portableName);
    });
    recording.environments[path] = positions.join(' ');
    return sources;
  };
  const result = convertRepository(checkout, searchPaths.split(','));
  for (const { application, profiles } of listRequests(result, []))
    await loadAsBoot((list) => recordResponse(`${application}/${list.join()}`), profiles);
  // --put-secrets asks for a profile's file by its name.
  await recordResponse('vault-docker/default');
  for (const { path } of result.resources) {
    const response = await get(`${real.url}/application/default/main/${path}?resolvePlaceholders=false`);
    expect(response.status).toBe(200);
    recording.resources[path] = await response.text();
  }
  return recording;
}

/** Set SPRING_REPOSITORIES to a folder with checkouts that have these names, or to `clone` to get them from GitHub. */
const publicRepositories = [
  {
    name: 'spring-petclinic/spring-petclinic-microservices-config',
    commit: '323993ce2519c6d02df63e08bf4458d123d3b611',
  },
  {
    name: 'spring-cloud-samples/config-repo',
    commit: '9223983ee48b453a0f8b49b77e94cab598806bb7',
    // stores.yml uses `spring.profiles`, which the current server rejects.
    rejectedApplication: 'stores',
  },
  {
    name: 'sqshq/piggymetrics',
    commit: '6bb2cf9ddbca980b664d3edbb6ff775d75369278',
    folder: 'config/src/main/resources/shared',
  },
];

function checkOut(name: string, commit: string): string {
  const source = process.env['SPRING_REPOSITORIES'] ?? '';
  const url = source === 'clone' ? `https://github.com/${name}.git` : join(source, name.replace(/.*\//, ''));
  const checkout = join(shell.folder, 'checkout');
  execFileSync('git', ['clone', '--quiet', '--no-checkout', url, checkout]);
  execFileSync('git', ['-C', checkout, 'checkout', '--quiet', '--detach', commit]);
  return checkout;
}

function withoutCheckout(name: string): SkipReason {
  const source = process.env['SPRING_REPOSITORIES'];
  if (!source)
    return machineLimit(
      'set SPRING_REPOSITORIES to a folder with a checkout, or to "clone" to download it from GitHub',
    );
  return source === 'clone' || existsSync(join(source, name.replace(/.*\//, '')))
    ? undefined
    : `not found in ${source}`;
}

describeUnless(withoutJava, 'cg import spring', () => {
  beforeAll(async () => void (world = await aWorld()));
  afterAll(() => world.close());

  describe('with the hard cases', () => {
    let real: SpringConfigServer;
    let checkout: string;
    const importWith = (...args: readonly string[]) =>
      cg('import', 'spring', checkout, '--out', 'configs', '--search-paths', searchPaths, '--yes', ...args);
    const commit = async (): Promise<void> => {
      await shell.git('-C', checkout, 'add', '--all');
      await shell.git('-C', checkout, 'commit', '--message', 'Change the configuration');
    };

    beforeAll(async () => {
      await startProject();
      checkout = join(shell.folder, 'checkout');
      cpSync(hardCases.directory, checkout, { recursive: true });
      await shell.git('-C', checkout, 'init', '--initial-branch', 'main');
      await commit();
      const properties = { 'spring.cloud.config.server.git.search-paths': searchPaths };
      real = await startSpringConfigServer({ directory: checkout, backend: 'git', encryptKey, basicAuth, properties });
    });
    afterAll(async () => {
      await real.stop();
      shell.remove();
    });

    it('has a current recording for the tests in CI (RECORD=1 updates it)', async () => {
      const recording = await record(real, checkout);
      if (process.env['RECORD']) writeFileSync(recordingPath, `${indentJson(jsonText(recording)).trimEnd()}\n`);
      expect(recording).toEqual(readRecording());
    });

    it('verifies the project after the import, including secrets', async () => {
      expect(await importWith('--put-secrets', real.url)).toMatchObject({ code: 0 });
      expect(await cg('apply', 'configs', '--in-parts', '--yes')).toMatchObject({ code: 0 });
      expect(await importWith('--verify', real.url, '--api-key-file', 'api-key')).toMatchObject({ code: 0, out: '' });
    });

    it.each(['default/main/logback.xml', 'docker/main/logback.xml', 'default/main/nginx/site.conf'])(
      'serves the same text for orders/%s',
      async (path) => {
        const ours = await get(`${world.url}/spring/orders/${path}`, project.apiKey);
        expect([ours.status, await ours.text()]).toEqual([200, await (await get(`${real.url}/orders/${path}`)).text()]);
      },
    );

    it('reports what it cannot import, and finds the differences that this causes', async () => {
      shell.write('checkout/extra.yml', 'spring.config.activate.on-profile: "docker & mysql"\nboth: true\n');
      shell.write('checkout/broken.yml', 'password: "{cipher}0123456789abcdef"\n');
      await commit();
      expect(await importWith('--put-secrets', real.url)).toMatchObject({
        code: 1,
        err: like(/Skipped extra.yml:1: .*"docker & mysql"[^]*broken.yml:1: password .*cannot decrypt it/),
      });
      const { code, out } = await importWith(
        '--verify',
        real.url,
        '--api-key-file',
        'api-key',
        '--profiles',
        'alpha,zeta',
      );
      expect(code).toBe(1);
      expect(out).toContain('- extra/docker,mysql both: missing');
      expect(out).toContain('- broken/default invalid.password: missing');
      expect(out).toContain('~ documents/alpha,zeta shared: the values differ');
    });
  });

  for (const { name, commit, folder = '', rejectedApplication } of publicRepositories)
    describeUnless(withoutCheckout(name), name, () => {
      it('gives the same values for every application and profile', async () => {
        await startProject();
        const directory = join(checkOut(name, commit), folder);
        const real = await startSpringConfigServer({ directory, basicAuth });
        try {
          const importArgs = ['import', 'spring', directory, '--out', 'configs', '--accept', 'plain-password'];
          expect(await cg(...importArgs)).toMatchObject({
            code: 0,
            err: expect.not.stringContaining('Skipped') as string,
          });
          // The keys for these values are not public.
          for (const { secretName } of convertRepository(directory).encryptedValues)
            expect(await shell.with({}, 'unknown', 'secret', 'set', secretName)).toMatchObject({ code: 0 });
          expect(await cg('apply', 'configs', '--in-parts', '--accept', 'plain-password')).toMatchObject({
            code: 0,
            err: like(/Changed/),
          });
          const rejected = requestPaths(directory).filter((path) => path.startsWith(`${rejectedApplication}/`));
          const { code, out } = await cg(...importArgs, '--verify', real.url);
          expect(out.split('\n').filter(Boolean)).toEqual(rejected.map((path) => like(new RegExp(`^\\+ ${path}: `))));
          expect(code).toBe(rejected.length > 0 ? 1 : 0);
        } finally {
          await real.stop();
          shell.remove();
        }
      });
    });
});
