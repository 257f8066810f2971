import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { runWorkflowJob } from '../../../support/cli/gitops-workflow';
import { eventually } from '../../../support/common/eventually';
import { sharedWorld } from '../../../support/runner/shared-node';
import { type TestProject, unique, type World } from '../../../support/node/world';

let world: World;
let project: TestProject;
let shell: CommandLine;

beforeAll(async () => void (world = await sharedWorld()));
/** Each test starts with a new repository that holds the pulled configs of a project. */
beforeEach(async () => {
  project = await world.aProject();
  const schema = await world.aSchema(undefined, unique('service'));
  for (const key of ['web', 'mail', 'old']) await world.aConfig(project, schema, key, { port: 1 });
  shell = CommandLine.in(world, project);
  expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
  await shell.git('init', '--quiet');
});
afterEach(() => shell.remove());

const portOf = async (key: string): Promise<string> => (await shell.cg('get', `${key}#/port`)).out.trim();

async function commit(): Promise<string> {
  await shell.git('add', '.');
  await shell.git('commit', '--quiet', '-m', 'configs');
  return shell.git('rev-parse', 'HEAD');
}
const applyWith = (...flags: readonly string[]) => shell.cg('apply', 'configs', '--prune', ...flags);

describe('apply, in a working copy', () => {
  it('refuses to revert a pull that git has stashed, and accepts a revert once the pull is committed', async () => {
    await commit();
    await shell.cg('set', 'web#/port', '2');
    await shell.cg('pull', 'configs');
    await shell.git('stash');
    shell.write('configs/mail.json', '{"port": 3}');
    expect(await applyWith()).toMatchObject({ code: 2, err: like(/web#\/port.*--base HEAD/s) });
    expect(await applyWith('--yes', '--dry-run')).toMatchObject({ code: 0, out: like(/2 → 1/) });
    expect(await applyWith('--base', 'HEAD')).toMatchObject({ code: 0, out: '~ mail\n    /port 1 → 3\n' });
    await shell.cg('pull', 'configs', '--force');
    await commit();
    shell.write('configs/web.json', '{"port": 1}');
    await commit();
    expect(await applyWith()).toMatchObject({ code: 0, out: '~ web\n    /port 2 → 1\n' });
    // Reverting one's own apply is a risk too.
    await shell.git('reset', '--hard', 'HEAD~1');
    expect(await applyWith()).toMatchObject({ code: 2, err: like(/^Warning: .*web#\/port/) });
  });

  it('warns if an edit or a rename discards a pulled value that only another branch has', async () => {
    const old = await commit();
    await shell.cg('set', 'web#/port', '2');
    await shell.cg('pull', 'configs');
    const check = () => applyWith('--infer-schema', '--dry-run');
    shell.write('configs/web.json', '{"port": 3}');
    expect(await check()).toMatchObject({ code: 0 });
    shell.write('configs/web.json', '{"port": 2, "host": "a"}');
    await commit();
    await shell.git('switch', '-c', 'older', old);
    const warning = { code: 2, err: like(/discards a change to web#\/port/) };
    shell.write('configs/web.json', '{"port": 3}');
    expect(await check()).toMatchObject(warning);
    await shell.git('mv', 'configs/web.json', 'configs/site.json');
    await commit();
    expect(await check()).toMatchObject(warning);
  });

  it.each([[[]], [['--base', 'HEAD']]])(
    'sends the reversal of an edit that --base HEAD applied (%j)',
    async (flags) => {
      await commit();
      await shell.cg('set', 'web#/host', 'theirs');
      shell.write('configs/web.json', '{"port": 3}');
      rmSync(join(shell.folder, 'configs/old.json'));
      await applyWith('--base', 'HEAD');
      await shell.git('restore', 'configs');
      expect(await applyWith(...flags, '--accept', 'uncommitted-change-reverted')).toEqual({
        code: 0,
        out: like(/^\+ old\n.*~ web\n +\/port 3 → 1\n$/s),
        err: like(/discards a change to web#\/port/),
      });
    },
  );

  it('refuses in strict mode if git cannot open the checkout, and otherwise warns', async () => {
    await commit();
    shell.write('configs/web.json', '{"port": 2}');
    const apply = (...flags: string[]) =>
      shell.with({ GIT_TEST_ASSUME_DIFFERENT_OWNER: '1' }, '', 'apply', 'configs', ...flags);
    expect(await apply('--strict')).toMatchObject({ code: 2, err: like(/safe\.directory/) });
    expect(await apply()).toMatchObject({ code: 0, err: like(/^Warning: Could not check/) });
  });

  it('refuses to skip a named key', async () => {
    rmSync(join(shell.folder, 'configs/old.json'));
    expect(await shell.cg('apply', 'configs', 'old')).toMatchObject({
      code: 2,
      err: like(/old is not applied/),
    });
    expect(await applyWith('old')).toMatchObject({ code: 0 });
  });

  it('refuses to ignore an edit of .schemas.yaml', async () => {
    const name = unique('other');
    await world.aSchema(true, name);
    await commit();
    // This leaves an outdated entry, which is not an edit.
    await shell.cg('set', 'mail#/port', '1', '--schema', name);
    shell.write('configs/.schemas.yaml', shell.read('configs/.schemas.yaml').replace(/^web: .*/m, `web: ${name}`));
    for (const flags of [[], ['--base', 'HEAD']])
      expect(await applyWith(...flags)).toMatchObject({
        code: 2,
        err: like(/^Warning: web keeps the schema/),
      });
    await shell.cg('set', 'web', '-f', 'configs/web.json', '--schema', name);
    expect(await applyWith()).toMatchObject({ code: 0 });
  });

  it('refuses an --until that moves no expiry', async () => {
    shell.write('configs/web.json', '{"port": 2}');
    expect(await applyWith('--until', '+1h')).toMatchObject({ code: 0 });
    expect(await applyWith('--until', '+2h')).toMatchObject({ code: 2, err: like(/web keeps its expiry/) });
  });

  it('refuses to end the expiry of a value that the file does not change', async () => {
    await world.aConfig(project, await world.aSchema(true), 'app', {});
    await shell.cg('pull', 'configs');
    shell.write('configs/app.json', '{"limits": {"acme": 1}}');
    await applyWith('--until', '+1h');
    shell.write('configs/app.json', '{"limits": {"acme": 1, "beta": 2}}');
    for (const flags of [['--dry-run'], []])
      expect(await applyWith(...flags)).toMatchObject({ code: 2, err: like(/also ends the expiry/) });
  });

  it('requests a further uncommitted edit with --base HEAD', async () => {
    await world.asAdmin('put', `/v1/projects/${project.id}/protection`).send({ approvals: 1 }).expect(200);
    await commit();
    for (const port of [2, 3]) {
      shell.write('configs/web.json', JSON.stringify({ port }));
      expect(await applyWith('--base', 'HEAD', '--request')).toMatchObject({
        code: 0,
        out: like(new RegExp(`1 → ${port}`)),
      });
    }
  });

  it('refuses a file that is unmerged or has gained conflict markers', async () => {
    shell.write('configs/.files.yaml', 'db.properties:\n');
    const commitPool = (size: number) => {
      shell.write('configs/db.properties', `host=a\r\npool=${size}\r\n`);
      return commit();
    };
    for (const size of [1, 2, 3]) await commitPool(size);
    await expect(shell.git('revert', 'HEAD~1')).rejects.toThrow();
    expect(await applyWith()).toMatchObject({ code: 1, err: like(/db.properties is unmerged/) });
    await commit();
    expect(await applyWith()).toMatchObject({ code: 1, err: like(/db.properties:2: .*conflict marker/) });
  });
});

describe('apply --base, in a pipeline', () => {
  it('names the values that differ from git, and the overrides of a renamed config', async () => {
    const flags = ['--base', await commit(), '--infer-schema', '--accept', 'schema-lost'];
    await shell.cg('env', 'create', 'live');
    await shell.cg('promote', 'live');
    await shell.cg('set', 'old#/port', '9', '-p', `${project.name}/live`);
    for (const key of ['web', 'mail']) await shell.cg('set', `${key}#/host`, `${key}-fix`);
    await world.aConfig(project, await world.aSchema(), 'extra', { port: 1 });
    await shell.git('mv', 'configs/old.json', 'configs/new.json');
    shell.write('configs/web.json', '{"port": 2}');
    expect(await applyWith(...flags)).toMatchObject({
      code: 0,
      err: like(/"mail-fix".*"web-fix".*without a file: extra\..*live overrides old#\/port\./s),
    });
    shell.write('configs/mail.json', '{"port": 1, "host": "b"}');
    expect(await applyWith(...flags)).toMatchObject({ code: 1, err: like(/neither the base nor.* in a local clone/) });
  });

  it('warns if a new file recreates a config that was deleted outside git, and rejects an unknown base', async () => {
    await commit();
    await world.asAdmin('delete', `/v1/projects/${project.id}/configs/old`).expect(204);
    expect(await applyWith('--base', '0'.repeat(40))).toMatchObject({
      code: 2,
      err: like(/discards a change to old/),
    });
    expect(await applyWith('--base', '0123456')).toMatchObject({ code: 2, err: like(/fetch-depth: 0/) });
  });

  it('fails on a skipped file, and infers its schema once it is mapped', async () => {
    const flags = ['--base', await commit(), '--infer-schema'];
    shell.write('configs/db.properties', 'port=5\n');
    expect(await applyWith(...flags)).toMatchObject({ code: 2, err: like(/^Warning: Skipped configs\/db.properties/) });
    shell.write('configs/.files.yaml', 'db.properties:\n');
    shell.write('configs/.schemas.yaml', `db: ${project.name}.db\n`);
    expect(await applyWith(...flags, '--dry-run', '--stages')).toMatchObject({
      code: 0,
      out: like(/new, not validated/),
    });
    expect(await applyWith(...flags)).toMatchObject({ code: 0, err: like(/^Created 1 schema/) });
    expect(await portOf('db')).toBe('5');
  });

  it('fails the dry run of a new file, like the apply, if the token may not create its schema', async () => {
    const flags = ['apply', 'configs', '--base', await commit(), '--infer-schema'];
    shell.write('configs/db.json', '{"port": 5}');
    const asEditor = { CG_TOKEN: await aToken('editor') };
    const failure = { code: 2, err: like(/needs the role admin/) };
    expect(await shell.with(asEditor, '', ...flags, '--dry-run')).toMatchObject(failure);
    expect(await shell.with(asEditor, '', ...flags)).toMatchObject(failure);
    expect(await shell.with({ CG_TOKEN: await aToken() }, '', ...flags, '--dry-run')).toMatchObject({ code: 0 });
  });

  it('previews a pull request and applies the merge with the workflow of examples/gitops', async () => {
    const largeConfig = (value: number) =>
      JSON.stringify(Object.fromEntries(Array.from({ length: 2_000 }, (_, index) => [`member-${index}`, value])));
    await world.aConfig(project, await world.aSchema(true), 'many', JSON.parse(largeConfig(1)));
    expect(await shell.cg('pull', 'configs')).toMatchObject({ code: 0 });
    const first = await commit();
    const token = await aToken();
    const run = { GITHUB_SERVER_URL: 'https://example.com', GITHUB_REPOSITORY: 'shop/configs', GITHUB_RUN_ID: '5' };
    const summary = { GITHUB_WORKFLOW: 'configs', GITHUB_STEP_SUMMARY: join(shell.folder, 'summary') };
    const show = () => runWorkflowJob(shell, 'show', { ...run, ...summary, CG_TOKEN: token, PULL_REQUEST: '1' });
    const apply = () => runWorkflowJob(shell, 'apply', { CG_TOKEN: token, FIRST_COMMIT: first });

    shell.write('configs/web.json', '{"port": 2}');
    const second = await commit();
    const diff = `~~~diff\n~ web\n    /port 1 → 2\nDry run: the changes are valid for ${project.name}.\n\n~~~\n`;
    const link = '[Full diff](https://example.com/shop/configs/actions/runs/5)\n';
    expect(await show()).toEqual({ code: 0, out: `<!-- configs -->\n${diff}${link}`, err: '' });
    expect(shell.read('summary')).toBe(diff);
    expect(await portOf('web')).toBe('1');
    expect(await apply()).toMatchObject({ code: 0, out: '~ web\n    /port 1 → 2\n' });
    expect((await shell.cg('history', 'web')).out).toContain(`Commit ${second}`);

    shell.write('configs/web.json', '{"port": 0}');
    await commit();
    expect(await show()).toMatchObject({ code: 1, out: 'edited\n' });
    expect(shell.read('comment.md')).toMatch(/web\.json:1: \/port/);
    expect(await apply()).toMatchObject({ code: 1, err: like(/web\.json:1: \/port/) });
    // The next merge fixes the value, and also applies what the failed run skipped.
    shell.write('configs/web.json', '{"port": 3}');
    shell.write('configs/mail.json', '{"port": 3}');
    rmSync(join(shell.folder, 'configs', 'old.json'));
    await commit();
    const all = '~ mail\n    /port 1 → 3\n- old  (file removed)\n    - {"port":1}\n~ web\n    /port 2 → 3\n';
    expect(await apply()).toMatchObject({ code: 0, out: all });
    // A diff that is too long for a comment is complete in the job summary.
    shell.write('configs/many.json', largeConfig(2));
    await commit();
    expect(await show()).toEqual({ code: 0, out: 'edited\n', err: '' });
    expect(shell.read('comment.md').length).toBeLessThan(65_536);
    expect(shell.read('summary')).toMatch(/\/member-1999 1 → 2\n/);
  });

  it('promotes a merge to staging with the workflow, and to protected production after an approval', async () => {
    for (const name of ['staging', 'production']) {
      await shell.cg('env', 'create', name);
      await shell.cg('promote', name);
    }
    await shell.cg('protect', `${project.name}/production`);
    const owner = await world.aMember(project, 'editor');
    await shell.cg('role', 'give', owner.email, 'editor', '--all-environments');
    const request = { name: 'merges', projectId: project.id, role: 'editor' };
    const { body } = await world.as(owner, 'post', `/v1/users/${owner.userId}/tokens`).send(request).expect(201);
    const variables = { CG_TOKEN: body.token, FIRST_COMMIT: await commit(), GITHUB_ACTOR: 'ada' };
    const portIn = async (environment: string): Promise<string> =>
      (await shell.cg('get', 'web#/port', '-p', `${project.name}/${environment}`)).out.trim();

    shell.write('configs/web.json', '{"port": 2}');
    await commit();
    expect(await runWorkflowJob(shell, 'apply', variables)).toMatchObject({ code: 0 });
    expect(await runWorkflowJob(shell, 'staging', variables)).toMatchObject({ code: 0 });
    const requested = await runWorkflowJob(shell, 'production', variables);
    expect([requested.code, await portIn('staging'), await portIn('production')]).toEqual([0, '2', '1']);

    const [, requestId = ''] = /cg approve (\w+)/.exec(requested.err) ?? [];
    expect(await shell.cg('approve', requestId, '--yes')).toMatchObject({ code: 0 });
    await eventually(async (seen) => seen(await portIn('production')) === '2');
  });

  it('loses no merge if the first run of the workflow fails, or if earlier runs are no longer listed', async () => {
    const first = await commit();
    const merge = async (key: string, port: number, variables = {}) => {
      shell.write(`configs/${key}.json`, JSON.stringify({ port }));
      await commit();
      return runWorkflowJob(shell, 'apply', { FIRST_COMMIT: first, BEFORE: 'HEAD~1', ...variables });
    };
    expect(await merge('web', 2, { CG_TOKEN: 'cgt_wrong' })).toMatchObject({ code: 4 });
    expect(await merge('mail', 2)).toMatchObject({ code: 0 });
    expect([await portOf('web'), await portOf('mail')]).toEqual(['2', '2']);

    rmSync(join(shell.folder, 'succeeded'));
    await shell.cg('set', 'web#/port', '9');
    expect(await merge('old', 2, { FIRST_COMMIT: '' })).toMatchObject({ code: 1, err: like(/FIRST_COMMIT/) });
    expect(await merge('mail', 1)).toMatchObject({ code: 0 });
    expect([await portOf('web'), await portOf('mail'), await portOf('old')]).toEqual(['9', '1', '2']);
  });

  it('refuses to infer a schema for a renamed config, and prints the entry that keeps its own', async () => {
    const flags = ['--base', await commit(), '--infer-schema'];
    await shell.git('mv', 'configs/old.json', 'configs/new.json');
    shell.write('configs/new.json', '{"port": 2}');
    const refused = await applyWith(...flags);
    expect(refused).toMatchObject({ code: 2, err: like(/old seems to be renamed to new/) });
    shell.write('configs/.schemas.yaml', /^new: .*\n/m.exec(refused.err)?.[0] ?? '');
    expect(await applyWith(...flags)).toMatchObject({ code: 0 });
    expect(await shell.cg('set', 'new#/port', '0')).toMatchObject({ code: 1 });
  });

  it.each([
    ['a value', 'web', '{"port": 2}', '{"port": 2}'],
    ['a value next to another edit', 'web', '{"port": 2}', '{"port": 2, "host": "a"}'],
    ['a line', 'text', '"x\\nb\\nc\\n"', '"x\\nb\\nc\\n"'],
    ['a line next to another edit', 'text', '"x\\nb\\nc\\n"', '"x\\nb\\nz\\n"'],
    ['a new config', 'sale', '{"on": true}', '{"on": true}'],
  ])(
    'refuses to commit %s that still expires, until the advised command keeps it',
    async (_name, key, hotfix, file) => {
      await world.aConfig(project, await world.aSchema(true), 'text', 'a\nb\nc\n');
      await shell.cg('pull', 'configs');
      const base = await commit();
      await shell.cg('set', key, hotfix, '--until', '+1h', '--infer-schema');
      shell.write(`configs/${key}.json`, file);
      await commit();
      const refused = await applyWith('--base', base);
      expect(refused).toMatchObject({ code: 2, err: like(/still expires/) });
      expect(await applyWith('--base', 'HEAD')).toMatchObject({ code: 0 });
      expect(await shell.bash(/run: (.*)/.exec(refused.err)?.[1] ?? 'false', {})).toMatchObject({ code: 0 });
      expect(await applyWith('--base', base)).toMatchObject({
        code: 0,
        err: expect.not.stringMatching(/expire/),
      });
    },
  );

  /** Creates the token that the guide asks for: owned by a project admin, and limited to that project. */
  const aToken = async (role: 'admin' | 'editor' = 'admin'): Promise<string> => {
    const ada = await world.aMember(project, 'admin');
    const request = { name: 'merges', projectId: project.id, role };
    const { body } = await world.as(ada, 'post', `/v1/users/${ada.userId}/tokens`).send(request).expect(201);
    expect(body.token).toMatch(/^cgt_/);
    return body.token;
  };
});
