// Random git histories, while a colleague writes on the server. Every written value is unique, so the test knows who wrote it.
// To repeat seeds, set GIT_SEED to the first and GIT_SEEDS to their number.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Random } from '../../../sim/random';
import { isNightly } from '../../../support/runner/cases';
import { type CommandOutput, CommandLine } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import type { TestProject, TestSchema, World } from '../../../support/node/world';

/** An object, or a text with a line `FIELD=VALUE` for each field. */
type Content = string | Readonly<Record<string, string>>;
type Configs = ReadonlyMap<string, Content>;

const fields = ['a', 'b', 'c'];
const absent = 'absent';

const valueOf = (content: Content, field: string): string =>
  (typeof content === 'string' ? new RegExp(`${field}=(.*)`).exec(content)?.[1] : content[field]) ?? absent;
const withValue = (content: Content, field: string, value: string): Content =>
  typeof content === 'string'
    ? content.replace(new RegExp(`${field}=.*`), `${field}=${value}`)
    : { ...content, [field]: value };

/** Lists what `after` changes, as `KEY created`, `KEY deleted` and `KEY FIELD VALUE`. */
const changesBetween = (before: Configs, after: Configs): readonly string[] =>
  [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    const [old, current] = [before.get(key), after.get(key)];
    if (!old || !current) return `${key} ${current ? 'created' : 'deleted'}`;
    return fields
      .filter((field) => valueOf(old, field) !== valueOf(current, field))
      .map((field) => `${key} ${field} ${valueOf(current, field)}`);
  });

class History {
  readonly log: string[] = [];
  readonly shell: CommandLine;
  /** The user's edits that have never been on the server. */
  readonly #edits = new Set<string>();
  readonly #branches = ['main', 'old'];
  #appliedCommit = '';
  #counter = 0;

  constructor(
    private readonly world: World,
    private readonly project: TestProject,
    private readonly schema: TestSchema,
    private readonly random: Random,
  ) {
    this.shell = CommandLine.in(world, project);
  }

  async start(): Promise<void> {
    const { world, project, schema } = this;
    for (const key of ['web', 'mail']) await world.aConfig(project, schema, key, { a: 'first', b: 'first' });
    await world.aConfig(project, schema, 'text', fields.map((field) => `# ${field}\n${field}=first\n`).join(''));
    await this.#cg('pull', 'configs');
    await this.#git('init', 'add configs', 'commit -m start', 'branch old', 'clone . ci', '-C ci switch --detach');
    expect(this.log).not.toContain('(rejected)');
    this.#appliedCommit = await this.shell.git('rev-parse', 'HEAD');
  }

  async playRound(): Promise<void> {
    const { random } = this;
    if (random.happens(0.8)) await this.#writeAsColleague();
    if (random.happens(0.7)) await this.#cg('pull', 'configs');
    for (let count = random.between(0, 3); count > 0; count--) await this.#moveInGit();
    if (random.happens(0.8)) this.#edit();
    if (random.happens(0.4)) await this.#commit();
    if (random.happens(0.25)) await this.#forcePush();
    if (random.happens(0.2)) return;
    const { code } = await this.#apply('configs');
    if (code !== 0 && random.happens(0.7)) await this.#cg('pull', 'configs', '--force');
  }

  /** Refusing everything would be safe too, so an edit after a committed pull must still be applied. */
  async finish(): Promise<void> {
    // A pull keeps local edits, and one of them may hide a colleague's value.
    rmSync(join(this.shell.folder, 'configs/web.json'));
    await this.#cg('pull', 'configs', '--force');
    await this.#commit();
    this.shell.write(
      'configs/web.json',
      JSON.stringify(withValue((await this.#readServer()).get('web') ?? {}, 'a', 'last')),
    );
    expect(await this.#cg('apply', 'configs', 'web')).toMatchObject({ code: 0 });
    expect((await this.#readServer()).get('web')).toMatchObject({ a: 'last' });
  }

  /** A risk stops the command, so only the user's edits may reach the server. */
  async #apply(directory: string, ...flags: readonly string[]): Promise<CommandOutput> {
    const before = await this.#readServer();
    const result = await this.#cg('apply', directory, '--prune', '--infer-schema', ...flags);
    const changes = changesBetween(before, await this.#readServer());
    if (result.code !== 0) expect([changes, result.err]).toEqual([[], expect.stringContaining('Nothing was changed')]);
    expect(changes.filter((change) => !this.#edits.delete(change))).toEqual([]);
    return result;
  }

  /** Makes HEAD the main branch of the CI clone, and runs the job, which must name all that still differs. */
  async #forcePush(): Promise<void> {
    expect(await this.#git('push --force ./ci HEAD:main', '-C ci switch --detach main')).toBe(true);
    const base = await this.shell.git('merge-base', this.#appliedCommit, 'HEAD');
    const { code, err } = await this.#apply('ci/configs', '--base', base);
    if (code !== 0) return;
    this.#appliedCommit = await this.shell.git('rev-parse', 'HEAD');
    for (const change of changesBetween(this.#readFiles('ci/configs'), await this.#readServer())) {
      const [key, field, value = key] = change.split(' ');
      expect(err).toContain(value === absent ? `/${field} -` : value);
    }
  }

  async #moveInGit(): Promise<void> {
    const branch = this.random.pick(this.#branches);
    const newBranch = this.#unique('branch');
    const moves = [
      () => this.#commit(),
      () => this.#git(`switch -c ${newBranch}`).then(() => this.#branches.push(newBranch)),
      () => this.#git(`switch ${branch}`),
      () => this.#commit().then(() => this.#git(`switch ${branch}`)),
      () => this.#git('stash --include-untracked -- configs'),
      async () => (await this.#git('stash pop')) || this.#git('reset --hard'),
      async () => (await this.#commit().then(() => this.#git(`rebase ${branch}`))) || this.#git('rebase --abort'),
      async () => (await this.#git(`merge --no-edit ${branch}`)) || this.#git('merge --abort'),
      () => this.#git('reset --hard HEAD~1'),
    ];
    await this.random.pick<() => Promise<unknown>>(moves)?.();
  }

  #edit(): void {
    const before = this.#readFiles('configs');
    const { key, content } = this.#chooseChange(before, 'user');
    if (content) this.shell.write(`configs/${key}.json`, JSON.stringify(content, null, 2));
    else rmSync(join(this.shell.folder, `configs/${key}.json`));
    for (const change of changesBetween(before, this.#readFiles('configs'))) this.#edits.add(change);
  }

  async #writeAsColleague(): Promise<void> {
    const before = await this.#readServer();
    const { key, content } = this.#chooseChange(before, 'colleague');
    const path = `/v1/projects/${this.project.id}/configs/${key}`;
    if (!content) await this.world.asAdmin('delete', path).expect(204);
    else if (!before.has(key)) await this.world.aConfig(this.project, this.schema, key, content);
    else {
      const expectedVersion: number = (await this.world.asAdmin('get', path)).body.version;
      await this.world.asAdmin('put', path).send({ content, expectedVersion }).expect(200);
    }
  }

  #chooseChange(configs: Configs, author: string): { readonly key: string; readonly content?: Content } {
    const { random } = this;
    const value = this.#unique(author);
    const [key, old] = (random.happens(0.85) && random.pick([...configs])) || [value, {}];
    const deletes = configs.has(key) && key !== 'web' && random.happens(0.15);
    const content = deletes ? undefined : withValue(old, random.pick(fields) ?? '', value);
    this.log.push(`${author}: ${key} = ${JSON.stringify(content)}`);
    return { key, content };
  }

  #readFiles(directory: string): Configs {
    const names = readdirSync(join(this.shell.folder, directory)).filter((name) => name.endsWith('.json'));
    return new Map(
      names.map((name) => [name.replace('.json', ''), JSON.parse(this.shell.read(`${directory}/${name}`))]),
    );
  }

  async #readServer(): Promise<Configs> {
    const { body } = await this.world.asAdmin('get', `/v1/projects/${this.project.id}/configs?include=content`);
    return new Map((body.items as { key: string; content: Content }[]).map(({ key, content }) => [key, content]));
  }

  #unique(prefix: string): string {
    return `${prefix}-${String(++this.#counter).padStart(3, '0')}`;
  }

  #commit(): Promise<boolean> {
    return this.#git('add configs', `commit -m ${this.#unique('commit')}`);
  }

  /** Returns false if git rejects a command, for example because of a conflict. */
  async #git(...commands: readonly string[]): Promise<boolean> {
    try {
      for (const command of commands) {
        this.log.push(`git ${command}`);
        await this.shell.git(...command.split(' '));
      }
      return true;
    } catch {
      this.log.push('(rejected)');
      return false;
    }
  }

  async #cg(...args: readonly string[]): Promise<CommandOutput> {
    const result = await this.shell.cg(...args);
    this.log.push(`cg ${args.join(' ')}: exit ${result.code}\n${result.out}${result.err}`);
    return result;
  }
}

const firstSeed = Number(process.env['GIT_SEED'] ?? (isNightly ? Math.floor(Date.now() / 1_000) : 1));
// The nightly run sets CASES.
const seedCount = Number(process.env['GIT_SEEDS'] ?? (isNightly ? 50 : 2));
const roundCount = isNightly || process.env['GIT_SEED'] ? 10 : 4;

it.each(Array.from({ length: seedCount }, (_, index) => firstSeed + index))(
  'cg apply changes only what the user has edited, in the git history of seed %i',
  async (seed) => {
    const world = await sharedWorld();
    const history = new History(world, await world.aProject(), await world.aSchema(true), new Random(seed));
    try {
      await history.start();
      for (let round = 0; round < roundCount; round++) await history.playRound();
      await history.finish();
    } catch (error) {
      throw new Error(history.log.join('\n'), { cause: error });
    } finally {
      history.shell.remove();
    }
  },
);
