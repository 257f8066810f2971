// Starts real Spring Boot services on generated repositories, with two Config Servers and with a node.
import { mkdirSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { convertRepository, type SpringImport } from '../../apps/cli/src/commands/import/spring/convert-repository';
import { readProfileGroups } from '../../apps/cli/src/commands/import/spring/profile-groups';
import { CommandLine, like } from '../support/cli/command-line';
import { Program } from '../support/processes/program';
import { describeUnless } from '../support/runner/skip-reasons';
import { aWorld, type TestProject, type World } from '../support/node/world';
import { SpringBootLauncher } from './clients/spring-boot-launcher';
import { springVersions } from './clients/spring-boot-service';
import {
  allSearchPaths,
  type GeneratedRepository,
  generateRepository,
} from './spring-repositories/generate-repository';
import { type SpringConfigServer, startSpringConfigServer, withoutJava } from './tools/spring-config-server';

const serverVersions = ['4.3.1', '5.1.1'] as const;
const [firstCheckout] = serverVersions;
const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index + 1);

describeUnless(withoutJava, 'a Spring Boot service', () => {
  let world: World;
  let shell: CommandLine;
  let schemaId: string;
  let servers: readonly SpringConfigServer[];
  let launchers: readonly SpringBootLauncher[];

  async function startServer(version: (typeof serverVersions)[number]): Promise<SpringConfigServer> {
    await shell.git('init', version);
    await shell.git('-C', version, 'commit', '--allow-empty', '--message', 'Start');
    const properties = { 'spring.cloud.config.server.git.search-paths': allSearchPaths.join() };
    return startSpringConfigServer({ version, directory: join(shell.folder, version), backend: 'git', properties });
  }

  beforeAll(async () => {
    world = await aWorld();
    shell = CommandLine.in(world);
    schemaId = (await world.aSchema({ type: 'object' })).id;
    servers = await Promise.all(serverVersions.map(startServer));
    launchers = await Promise.all(springVersions.map((version) => SpringBootLauncher.start(version, shell.folder)));
  });
  afterAll(async () => {
    await Program.stopAll();
    await world.close();
    shell.remove();
  });

  /** A server with a `file:` URI reads the working tree, so the files need no commit. */
  function replaceFiles(checkout: string, files: GeneratedRepository['files']): void {
    const root = join(shell.folder, checkout);
    for (const name of readdirSync(root)) if (name !== '.git') rmSync(join(root, name), { recursive: true });
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      shell.write(join(checkout, path), text);
    }
  }

  function convert({ files, searchPaths }: GeneratedRepository): SpringImport {
    for (const checkout of serverVersions) replaceFiles(checkout, files);
    return convertRepository(join(shell.folder, firstCheckout), searchPaths);
  }

  /** Finds a repository in which some service, or none, has an order of profiles that the import warns about. */
  function findRepository(number: number, hasWarning: boolean): GeneratedRepository {
    for (const attempt of upTo(20)) {
      const repository = generateRepository(number * 100 + attempt);
      const { configs, conflicts } = convert(repository);
      const isWarned = repository.services
        .map((profiles) => readProfileGroups(configs, 'orders').expand(profiles))
        .some((list) =>
          conflicts.some(({ winner, loser }) => list.includes(winner) && list.indexOf(winner) < list.indexOf(loser)),
        );
      if (isWarned === hasWarning) return repository;
    }
    throw new Error(`The import warned about ${hasWarning ? 'none' : 'all'} of 20 repositories.`);
  }

  async function serve(repository: GeneratedRepository): Promise<TestProject> {
    const project = await world.aProject();
    const creation = { operation: 'create', projectId: project.id, schemaId };
    const items = convert(repository).configs.map(({ key, content }) => ({ ...creation, key, content }));
    await world.asAdmin('post', '/v1/changesets').send({ title: 'Import', items }).expect(201);
    return project;
  }

  /** Returns `orders/PROFILES NAME` for each value that differs. The versions of Spring Boot take turns. */
  async function compareServices(
    number: number,
    { services, hasIncludes }: GeneratedRepository,
    project: TestProject,
  ): Promise<string[]> {
    const node = { url: `${world.url}/spring`, password: project.apiKey };
    const comparisons = services.map(async (profiles, index) => {
      const launcher = launchers[(number + index) % launchers.length]!;
      const [ours = [], old = [], newer] = await Promise.all(
        [node, ...servers].map((server) => launcher.bind(server, 'orders', profiles, hasIncludes)),
      );
      expect(old).not.toEqual([]);
      expect(newer).toEqual(old);
      const differing = [...old, ...ours].filter((line) => old.includes(line) !== ours.includes(line));
      return differing.map((line) => `orders/${profiles.join()} ${line.replace(/=.*/, '')}`);
    });
    return [...new Set((await Promise.all(comparisons)).flat())].sort();
  }

  function verify({ searchPaths, services }: GeneratedRepository, project: TestProject, { url }: SpringConfigServer) {
    const command = ['import', 'spring', firstCheckout, '--out', project.id, '--search-paths', searchPaths.join()];
    const profiles = services.flatMap((list) => ['--profiles', list.join()]);
    return shell.cg(...command, ...profiles, '--verify', url, '--project', project.name);
  }

  const on = '---\nspring.config.activate.on-profile:';

  it('and --verify agree on a default document, an empty map and a later search path', async () => {
    const files = {
      'orders.yml': `headers: {}\nshop.values.pool: 50\n${on} default\nshop.values.pool: 1\n${on} prod\nshop.values.host: prod-db`,
      'shared/application.yml': 'shop.values.host: localhost',
    };
    const repository = { files, searchPaths: ['shared'], hasIncludes: false, services: [['default'], ['prod']] };
    const project = await serve(repository);
    expect(await compareServices(0, repository, project)).toEqual([]);
    for (const server of servers) expect(await verify(repository, project, server)).toMatchObject({ code: 0, out: '' });
  });

  it('accepts an include only with one request, and --verify finds no difference', async () => {
    const files = { 'orders.yml': `spring.profiles.include: base\n${on} base\nshop.values.pool: 20` };
    const repository = { files, searchPaths: [], hasIncludes: true, services: [['dev'], ['prod']] };
    const project = await serve(repository);
    expect(await compareServices(0, repository, project)).toEqual([]);
    for (const server of servers) {
      expect(await verify(repository, project, server)).toMatchObject({ code: 0, out: '' });
      for (const launcher of launchers)
        await expect(launcher.bind(server, 'orders', ['prod'], false)).rejects.toThrow('invalid in a profile specific');
    }
  });

  it.each(upTo(200))('binds the same values from all servers for repository %i', async (number) => {
    const repository = findRepository(number, false);
    expect(await compareServices(number, repository, await serve(repository))).toEqual([]);
  });

  it.each(upTo(8))(
    'in an order with a warning differs exactly as --verify reports for repository %i',
    async (number) => {
      const repository = findRepository(number, true);
      const project = await serve(repository);
      const { out, err } = await verify(repository, project, servers[number % servers.length]!);
      expect(err).toEqual(like(/Compared \d+ combinations/));
      const reported = repository.services.flatMap(
        (profiles) => out.match(new RegExp(`orders/${profiles.join()} [^:]+`, 'g')) ?? [],
      );
      expect(reported.sort()).toEqual(await compareServices(number, repository, project));
    },
  );
});
