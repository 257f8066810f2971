import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine } from '../../support/cli/command-line';
import { recordRequests } from '../../support/cli/recorded-requests';
import { type Company, type Project, contentOf, keyOf, sequence } from './company';
import type { GrowthCase } from './growth-case';

type Arguments = readonly string[];

interface CommandCase {
  readonly variant?: string;
  readonly exitCode?: number;
  /** Finds the number of items in the summary of a command that does not print them. */
  readonly count?: RegExp;
  /** Holds the result, in place of the output. */
  readonly outputFile?: string;
  /** Returns the arguments that follow the command's name. */
  readonly prepare: (company: Company, shell: CommandLine) => Arguments | Promise<Arguments>;
}

/** The working directory of the latest run. */
let latestShell: CommandLine | undefined;

export const removeFiles = (): void => latestShell?.remove();

function defineCase(command: string, { variant, exitCode = 0, count, outputFile, prepare }: CommandCase): GrowthCase {
  return {
    subject: `cg ${command}`,
    variant,
    async prepare(company) {
      removeFiles();
      const shell = new CommandLine({ CG_URL: company.client.url, CG_TOKEN: company.client.token });
      latestShell = shell;
      const args = [...command.split(' '), ...(await prepare(company, shell))];
      return async () => {
        const { code, out, err, requests } = await recordRequests(shell, ...args);
        if (code !== exitCode) throw new Error(`cg ${command} exited with ${code}: ${err.slice(-1_000)}`);
        const text = outputFile ? shell.read(outputFile) : out + err;
        const amount = count ? Number(count.exec(text)?.[1]) : text.length;
        return { amount, requestCount: requests.length };
      };
    },
  };
}

/** Loads `cg`, and sends no request. */
export const startUp = defineCase('--version', { prepare: () => [] });

const list = (command: string, args = '', variant?: string): GrowthCase =>
  defineCase(command, { ...(variant && { variant }), prepare: () => args.match(/\S+/g) ?? [] });

const all = '--limit 1000000';

export const cgLists: readonly GrowthCase[] = [
  list('list', '-p shop'),
  list('list', '-p shop --search internal', '--search'),
  list('list', '-p emptied --deleted', '--deleted'),
  list('history', `app -p versions ${all}`),
  list('activity', `--everywhere ${all}`),
  defineCase('compare', { exitCode: 1, prepare: () => ['production', '-p', 'shop'] }),
  defineCase('compare', {
    variant: '--as-of',
    exitCode: 1,
    prepare: ({ earlier }) => ['--as-of', earlier, '-p', 'shop'],
  }),
  defineCase('types', { outputFile: 'configs.ts', prepare: () => ['-p', 'shop'] }),
  list('secret list', '-p vault'),
  list('requests', '-p reviews'),
  list('rollout list', '-p fleet --limit 200'),
  list('safeguards', '--list', '--list'),
  list('protect', '--list', '--list'),
  list('env list', '-p regions'),
  list('share list', '-p platform'),
  list('link list', '-p consumer'),
  list('project list'),
  list('schema list'),
  list('user list'),
  list('user leftovers', 'admin@example.com'),
  list('team list'),
  list('team list', 'everyone', 'TEAM'),
  list('role list', '-p access'),
  list('api-key list', '-p access'),
  list('token list', '--user user-1@example.com'),
  list('webhook list', '-p access'),
  list('whoami', '-o json'),
  list('access', '-o csv'),
  list('audit list', `${all} -o csv`),
  list('audit list', `--production ${all} -o csv`, '--production'),
  defineCase('audit verify', { count: /(\d+) record/, prepare: () => [] }),
];

const changedCount = /Changed (\d+) /;

async function addFullProject(company: Company): Promise<Project> {
  const project = await company.addProject();
  await company.writeConfigs(project);
  return project;
}

async function runOrThrow(shell: CommandLine, ...args: Arguments): Promise<void> {
  const { code, err } = await recordRequests(shell, ...args);
  if (code !== 0) throw new Error(`cg ${args.join(' ')}: ${err.slice(-1_000)}`);
}

function writeFiles(shell: CommandLine, count: number, host: string): void {
  mkdirSync(join(shell.folder, 'configs'), { recursive: true });
  for (const n of sequence(count)) shell.write(`configs/${keyOf(n)}.json`, JSON.stringify(contentOf(n, host)));
}

async function commitFiles(shell: CommandLine): Promise<void> {
  await shell.git('add', 'configs');
  await shell.git('commit', '--quiet', '--message', 'Change the configs');
}

/** Pulls a new project into a repository, and commits an edit of every file. Returns the common arguments. */
async function commitEdits(company: Company, shell: CommandLine): Promise<{ project: Project; target: Arguments }> {
  const project = await addFullProject(company);
  const target = ['configs', '-p', project.name];
  await shell.git('init', '--quiet');
  await shell.git('commit', '--allow-empty', '--message', 'Start');
  await runOrThrow(shell, 'pull', ...target, '--format', 'json');
  await commitFiles(shell);
  writeFiles(shell, company.sizes.configs, 'db-1.internal');
  await commitFiles(shell);
  return { project, target };
}

/** CI has applied the last commit, and the server has changed again since. */
async function applyAndDrift(company: Company, shell: CommandLine): Promise<Arguments> {
  const { project, target } = await commitEdits(company, shell);
  await runOrThrow(shell, 'apply', ...target, '--base', 'HEAD~1', '--in-parts');
  await company.writeConfigs(project, (n) => contentOf(n, 'db-2.internal'));
  return target;
}

const productionsOf = ({ sizes }: Company): Arguments => sequence(sizes.services).map((n) => `service-${n}/production`);

const emailsOf = ({ sizes }: Company): Arguments => sequence(sizes.users).map((n) => `user-${n}@example.com`);

/** Returns a new project with a config, whose key is the project's name. */
async function addOwner(company: Company): Promise<string> {
  const owner = await company.addProject();
  await company.addConfig(owner, owner.name, contentOf(0));
  return owner.name;
}

const importedCount = /(\d+) configs/;

/** Each measurement writes to a new project, team or directory, or reverses the previous one first. */
export const cgWrites: readonly GrowthCase[] = [
  defineCase('pull', { count: /Wrote (\d+)/, prepare: () => ['configs', '-p', 'shop'] }),
  defineCase('pull', { variant: 'after apply --base', count: /Wrote (\d+)/, prepare: applyAndDrift }),
  defineCase('diff', { exitCode: 1, prepare: async (company, shell) => (await commitEdits(company, shell)).target }),
  defineCase('diff', { variant: 'after apply --base', exitCode: 1, prepare: applyAndDrift }),
  defineCase('apply', {
    variant: '--base',
    count: changedCount,
    prepare: async (company, shell) => [
      ...(await commitEdits(company, shell)).target,
      '--base',
      'HEAD~1',
      '--in-parts',
    ],
  }),
  defineCase('apply', {
    variant: 'new files',
    count: changedCount,
    async prepare(company, shell) {
      writeFiles(shell, company.sizes.configs, 'db-0.internal');
      shell.write(
        'configs/.schemas.yaml',
        sequence(company.sizes.configs)
          .map((n) => `${keyOf(n)}: any\n`)
          .join(''),
      );
      return ['configs', '-p', (await company.addProject()).name, '--in-parts'];
    },
  }),
  defineCase('apply', {
    variant: '--prune',
    count: changedCount,
    async prepare(company, shell) {
      const project = await addFullProject(company);
      await company.addEnvironment(project, 'staging');
      await runOrThrow(shell, 'pull', 'configs', '-p', project.name, '--format', 'json');
      for (const n of sequence(company.sizes.configs - 1)) rmSync(join(shell.folder, `configs/${keyOf(n)}.json`));
      return ['configs', '-p', project.name, '--prune', '--in-parts'];
    },
  }),
  defineCase('rollback', {
    variant: '--as-of',
    count: changedCount,
    async prepare(company) {
      const project = await addFullProject(company);
      const time = await company.markTime(project);
      await company.writeConfigs(project, (n) => contentOf(n, 'db-1.internal'));
      return ['--as-of', time, '--yes', '-p', project.name];
    },
  }),
  defineCase('undo', {
    count: changedCount,
    async prepare(company) {
      const project = await company.addProject();
      await company.writeConfigs(project, contentOf, company.sizes.services);
      await company.writeConfigs(project, (n) => contentOf(n, 'db-1.internal'), company.sizes.services);
      const { modIndex } = await company.client.get<{ modIndex: number }>(`${project.path}/configs/${keyOf(0)}`);
      return [String(modIndex), '--yes', '-p', project.name];
    },
  }),
  defineCase('replace', {
    count: changedCount,
    prepare: async (company) => ['db-0.internal', 'db-1.internal', '--yes', '-p', (await addFullProject(company)).name],
  }),
  defineCase('promote', {
    async prepare(company) {
      const base = await addFullProject(company);
      await company.addEnvironment(base, 'staging');
      return ['staging', '-p', base.name];
    },
  }),
  defineCase('erase', {
    variant: '--dry-run',
    prepare: ({ sizes }) => [
      'app',
      ...sequence(sizes.deletions).map((n) => String(n + 1)),
      '--dry-run',
      '-p',
      'versions',
      '-o',
      'json',
    ],
  }),
  defineCase('share add', {
    count: /linked in (\d+)/,
    async prepare(company) {
      const owner = await addOwner(company);
      await company.addEnvironment(company.project(owner), 'production');
      await company.client.post(`${company.project(`${owner}/production`).path}/promotions`);
      return [
        owner,
        ...sequence(company.sizes.services).map((n) => `service-${n}`),
        '-p',
        `${owner}/production`,
        '--yes',
      ];
    },
  }),
  defineCase('link add', {
    count: /linked in (\d+)/,
    async prepare(company) {
      const owner = await addOwner(company);
      await company.addEnvironment(company.project(owner), 'production');
      await company.client.post(`${company.project(`${owner}/production`).path}/promotions`);
      return [owner, owner, '-p', 'service-*/production', '--yes'];
    },
  }),
  defineCase('share remove', {
    async prepare(company) {
      const owner = await company.addProject();
      await company.share(owner, owner.name);
      return [owner.name, ...productionsOf(company), '-p', owner.name, '--yes'];
    },
  }),
  defineCase('protect', {
    variant: 'PATTERN',
    count: changedCount,
    async prepare(_company, shell) {
      await runOrThrow(shell, 'protect', 'service-*/staging', '--lift', '--yes');
      return ['service-*/staging', '--yes'];
    },
  }),
  defineCase('safeguards', {
    variant: 'PATTERN',
    count: changedCount,
    async prepare(_company, shell) {
      await runOrThrow(shell, 'safeguards', 'service-*/staging', '--no-size-guard', '--yes');
      return ['service-*/staging', '--size-guard', '--yes'];
    },
  }),
  defineCase('team add', {
    async prepare(company) {
      const name = crypto.randomUUID().slice(-12);
      await company.addTeam(name, []);
      return [name, ...emailsOf(company)];
    },
  }),
  defineCase('team remove', {
    async prepare(company) {
      const name = crypto.randomUUID().slice(-12);
      await company.addTeam(name, company.userIds);
      return [name, ...emailsOf(company)];
    },
  }),
  defineCase('init', {
    count: /(\d+) secrets/,
    prepare({ sizes }, shell) {
      shell.write(
        '.env',
        sequence(sizes.users)
          .map((n) => `DB${n}_PASSWORD=hunter${n}\n`)
          .join(''),
      );
      return [`app-${crypto.randomUUID()}`, '.env', '--yes'];
    },
  }),
  defineCase('import spring', {
    count: importedCount,
    prepare({ sizes }, shell) {
      mkdirSync(join(shell.folder, 'repository'));
      for (const n of sequence(sizes.configs)) shell.write(`repository/app${n}.yml`, `server:\n  port: ${1_000 + n}\n`);
      return ['repository', '--out', 'configs'];
    },
  }),
  defineCase('import consul', {
    count: importedCount,
    prepare({ sizes }, shell) {
      const entries = sequence(sizes.configs).map((n) => ({ key: `config/app${n}/port`, flags: 0, value: btoa('80') }));
      shell.write('export.json', JSON.stringify(entries));
      return ['export.json', '--depth', '2', '--out', 'configs'];
    },
  }),
  defineCase('import configmap', {
    count: importedCount,
    prepare({ sizes }, shell) {
      const manifestOf = (n: number) =>
        `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: app${n}\ndata:\n  PORT: "80"\n`;
      shell.write('maps.yaml', sequence(sizes.configs).map(manifestOf).join('---\n'));
      return ['maps.yaml', '--out', 'configs'];
    },
  }),
];
