import { execFileSync } from 'node:child_process';
import { appendFileSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { replace, ValueChanges } from '../../../support/changes/value-changes';
import type { TestSchema, World } from '../../../support/node/world';

let world: World;
let schema: TestSchema;
let menu: ValueChanges;
let shell: CommandLine;

const initial = { host: 'db.old', allow: ['a'] };
const restoring = ['--accept', 'temporary-value-restored'];
const inAnHour = (): string => new Date(Date.now() + 3_600_000).toISOString();
const setTemporarily = (host: string) => menu.open([replace('/host', host)], { until: inAnHour() });

/** Runs a command that must succeed, and returns its messages. */
async function cg(...args: readonly string[]): Promise<string> {
  const { code, err } = await shell.cg(...args);
  expect({ code, err }).toEqual({ code: 0, err });
  return err;
}

beforeAll(async () => {
  world = await sharedWorld();
  schema = await world.aSchema({});
});
beforeEach(async () => {
  menu = new ValueChanges(world, await world.aProject());
  await menu.create(initial, schema.id);
  shell = CommandLine.in(world, menu.project);
});
afterEach(() => shell.remove());

it('extends a temporary list entry instead of adding a copy', async () => {
  await menu.open([{ op: 'add', path: '/allow/-', value: 'b' }], { until: inAnHour() });
  expect(await cg('set', 'menu#/allow/-', 'b', '--until', '+2h')).toContain('Extended');
  expect(await menu.content()).toEqual({ ...initial, allow: ['a', 'b'] });
});

it('shows an extended change as replaced, and names its successor', async () => {
  const [first, second] = [await setTemporarily('db.spare'), await setTemporarily('db.spare')];
  expect((await shell.cg('requests', 'show', first)).out).toContain(`replaced by change request ${second.slice(0, 8)}`);
});

it('warns that a deletion and a restore lose an expiry, and restores only once', async () => {
  await setTemporarily('db.spare');
  expect(await cg('delete', 'menu', '--yes')).toContain('Deleting menu ends the temporary change');
  const deletion = await menu.lastIndex();
  expect(await cg('restore', 'menu')).toMatch(new RegExp(`\\[temporary-value-restored\\]\\n.*cg undo ${deletion}\\b`));
  expect(await shell.cg('restore', 'menu')).toMatchObject({ code: 2, err: like(/^menu is not deleted/) });
});

it('warns once that a replacement ends an expiry, and names the change that brings the text back', async () => {
  await setTemporarily('db.old-failover');
  await menu.open([{ op: 'add', path: '/spare', value: 'db.old' }], { publishAt: inAnHour() });
  const messages = await cg('replace', 'db.old', 'db.new', '--no-whole', '--yes', '--accept', 'replaced-text-returns');
  expect(messages.match(/ends the expiry of menu#\/host/g)).toHaveLength(1);
  expect(messages).toMatch(/text returns to menu when .* is published/);
});

it('names the change requests that cg apply withdraws or leaves as they are', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'cg-apply-'));
  const apply = (host: string, ...flags: readonly string[]): Promise<string> => {
    writeFileSync(join(directory, 'menu.json'), JSON.stringify({ ...initial, host }));
    return cg('apply', directory, ...flags);
  };
  try {
    await setTemporarily('db.spare');
    await cg('pull', directory);
    expect(await apply('db.one', '--at', '+30m')).toContain('ends the expiry of menu#/host');
    expect(await apply('db.two', '--at', '+2h')).toMatch(
      /Withdrew change request \w+ \(Apply menu\), which was scheduled/,
    );
    expect(await apply('db.spare', '--until', '+5h', '--accept', 'expiry-kept')).toMatch(
      /is still scheduled for[^]*still expires on/,
    );
  } finally {
    rmSync(directory, { recursive: true });
  }
});

it('prints no expiry that a promotion did not set', async () => {
  const path = `/v1/projects/${menu.project.id}/environments`;
  const { body } = await world.asAdmin('post', path).send({ name: 'staging' }).expect(201);
  const request = { title: 'Try', promotion: { projectId: body.id }, until: inAnHour() };
  await world.asAdmin('post', '/v1/requests').send(request).expect(201);
  expect(await cg('promote', 'staging', '--until', '+3h')).toMatch(
    /^staging is already up to date\.\n.*still expires on/,
  );
});

it('warns that a later promotion makes a temporary promotion permanent', async () => {
  await cg('env', 'create', 'staging');
  await cg('promote', 'staging');
  await cg('set', 'menu#/host', 'db.new');
  expect(await cg('promote', 'staging', '--until', '+1h')).not.toContain('Warning');
  await cg('set', 'menu#/other', '1');
  expect(await cg('promote', 'staging')).toMatch(
    /Warning: This also promotes .* to menu, so they will no longer expire/,
  );
  await cg('set', 'menu#/other', '2');
  expect(await cg('promote', 'staging')).not.toContain('Warning');
});

it('names the scheduled change that protection blocks, and a new environment without protection', async () => {
  await menu.open([replace('/host', 'db.new')], { publishAt: inAnHour() });
  expect(await cg('protect', menu.project.name)).toMatch(/is scheduled for .*One more approval is needed/);
  expect(await cg('env', 'create', 'eu')).toContain('It is protected from the start');
});

it('names the scheduled change that needs a deleted secret', async () => {
  const secrets = `/v1/projects/${menu.project.id}/secrets`;
  for (const name of ['host', 'other']) await world.asAdmin('put', `${secrets}/${name}`).send({ value: 'db.secret' });
  await menu.open([replace('/host', { $secret: 'host' })], { publishAt: inAnHour() });
  expect((await shell.cg('secret', 'delete', 'host')).err).toMatch(/is scheduled for .*, and needs it for menu\./);
  expect((await shell.cg('secret', 'delete', 'other')).err).not.toContain('Warning');
  expect(await cg('secret', 'delete', 'host', '--yes')).toContain('no longer passes validation');
});

it('warns when a rollback replaces a secret reference with plain text', async () => {
  await world.asAdmin('put', `/v1/projects/${menu.project.id}/secrets/host`).send({ value: 'db.secret' });
  await menu.patch([replace('/host', { $secret: 'host' })]).expect(201);
  expect(await cg('rollback', 'menu')).toContain('with plain text');
});

describe('a directory of config files', () => {
  let directory: string;
  const read = (): string => readFileSync(join(directory, 'menu.json'), 'utf8');
  const edit = (from: string, to: string): void =>
    writeFileSync(join(directory, 'menu.json'), read().replace(from, to));

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), 'cg-apply-'));
  });
  afterEach(() => rmSync(directory, { recursive: true }));

  it('gets no temporary value from cg apply, so that a later edit to that value is applied', async () => {
    await cg('pull', directory);
    const id = await setTemporarily('db.spare');
    edit('"a"', '"b"');
    expect(await cg('apply', directory)).toContain('menu has temporary values');
    expect(JSON.parse(read())).toEqual({ host: 'db.old', allow: ['b'] });
    await cg('apply', directory);
    expect(await menu.content()).toEqual({ host: 'db.spare', allow: ['b'] });
    await cg('requests', 'expire', id);
    edit('db.old', 'db.spare');
    await cg('apply', directory);
    expect(await menu.content()).toEqual({ host: 'db.spare', allow: ['b'] });
  });

  it('gets no temporary value from cg pull, and keeps an edit to that value until it can be applied', async () => {
    const id = await setTemporarily('db.spare');
    await cg('pull', directory);
    expect(JSON.parse(read())).toEqual(initial);
    expect((await shell.cg('diff', directory)).out).toContain('(temporary change on the server)');
    edit('db.old', 'db.spare');
    await cg('apply', directory);
    await cg('set', 'menu#/allow/0', 'b');
    await cg('pull', directory);
    await cg('requests', 'expire', id);
    await cg('apply', directory);
    expect(await menu.content()).toEqual({ host: 'db.spare', allow: ['b'] });
  });

  it('does not repeat its own temporary change after the expiry', async () => {
    await cg('pull', directory);
    edit('db.old', 'db.spare');
    const { out } = await shell.cg('apply', directory, '--until', '+1h', '-o', 'json');
    await cg('pull', directory);
    await cg('requests', 'expire', (JSON.parse(out) as { id: string }).id);
    await cg('apply', directory);
    expect(await menu.content()).toEqual(initial);
  });

  const open = async (until: string, ...args: readonly string[]): Promise<string> =>
    (JSON.parse((await shell.cg(...args, '--until', until, '-o', 'json')).out) as { id: string }).id;
  const forAnHour = (...args: readonly string[]): Promise<string> => open('+1h', ...args);

  it('gets no file for a temporarily created config', async () => {
    await forAnHour('set', 'sale', '{"on":true}', '--schema', schema.id);
    expect(await cg('pull', directory)).toContain('sale exists only temporarily');
    expect(existsSync(join(directory, 'sale.json'))).toBe(false);
    expect(readFileSync(join(directory, '.schemas.yaml'), 'utf8')).not.toContain('sale');
    expect(await cg('apply', directory, '--prune')).toContain('Nothing to change');
  });

  it('keeps the file of a config until its deletion is permanent', async () => {
    await cg('pull', directory);
    const id = await forAnHour('delete', 'menu');
    expect(await cg('pull', directory, '--force')).toContain('Kept the file for menu');
    expect(JSON.parse(read())).toEqual(initial);
    expect((await shell.cg('diff', directory)).out).toContain('(temporary change on the server)');
    expect(await cg('apply', directory)).toContain('Nothing to change');
    await menu.expire(id);
    await setTemporarily('db.spare');
    await world.asAdmin('delete', menu.path).expect(204);
    expect(await cg('pull', directory)).toContain('Removed');
  });

  it.each(['pull', 'apply', 'diff'])('does not repeat its own temporary deletion after cg %s', async (command) => {
    await cg('pull', directory);
    rmSync(join(directory, 'menu.json'));
    const id = await forAnHour('apply', directory, 'menu', '--prune');
    expect(await cg(command, directory)).not.toContain('Warning');
    await menu.expire(id);
    expect(await cg('apply', directory, '--prune')).toContain('Nothing to change');
    await cg('pull', directory);
    expect(JSON.parse(read())).toEqual(initial);
  });

  function addSaleFile(): void {
    writeFileSync(join(directory, 'sale.json'), '{"on":true}');
    appendFileSync(join(directory, '.schemas.yaml'), `sale: ${schema.id}\n`);
  }

  /** Creates sale and deletes menu, both in the directory and temporarily on the server. */
  async function matchTemporaryChanges(): Promise<readonly string[]> {
    addSaleFile();
    rmSync(join(directory, 'menu.json'));
    return [await forAnHour('set', 'sale', '{"on":true}', '--schema', schema.id), await forAnHour('delete', 'menu')];
  }

  it('applies a new and a removed file that match temporary changes after the expiry', async () => {
    await cg('pull', directory);
    const ids = await matchTemporaryChanges();
    const messages = await cg('apply', directory, '--prune');
    await cg('pull', directory);
    for (const id of ids) await menu.expire(id).expect(200);
    await cg('pull', directory);
    expect(['sale.json', 'menu.json'].filter((name) => existsSync(join(directory, name)))).toEqual(['sale.json']);
    expect(await cg('apply', directory, '--prune', ...restoring)).toMatch(/Changed 2 configs.*\nDeleted menu/);
    expect(messages).toMatch(/sale matches .*cg apply after.*\n.*menu matches .*cg apply --prune after/);
  });

  it('keeps a new file when the temporary config that it matched changes', async () => {
    addSaleFile();
    await forAnHour('set', 'sale', '{"on":true}', '--schema', schema.id);
    await cg('pull', directory);
    await cg('set', 'sale#/on', 'false');
    expect(await shell.cg('pull', directory)).toMatchObject({ code: 1, err: like(/Skipped sale/) });
    expect(readFileSync(join(directory, 'sale.json'), 'utf8')).toBe('{"on":true}');
  });

  it('warns that --base does not send files that match temporary changes', async () => {
    await cg('pull', directory);
    for (const args of [['init'], ['add', '.'], ['commit', '-m', 'Pull']])
      execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.com', ...args], {
        cwd: directory,
        stdio: 'ignore',
      });
    await matchTemporaryChanges();
    expect(await cg('apply', directory, '--base', 'HEAD', '--prune', '--accept', 'expiry-kept')).toMatch(
      /deletion of menu is temporary.*change to sale is temporary/s,
    );
  });

  it.each(['pull', 'diff'])('does not repeat its own temporary creation after cg %s', async (command) => {
    addSaleFile();
    const id = await forAnHour('apply', directory);
    await cg(command, directory);
    await menu.expire(id).expect(200);
    expect(await cg('apply', directory)).toContain('Nothing to change');
  });

  it('creates the config of a new file whose key has existed temporarily, but not of one that was deleted', async () => {
    await cg('pull', directory);
    await menu.waitForState(await open('+3s', 'set', 'sale', '{"on":true}', '--schema', schema.id), 'ended');
    addSaleFile();
    expect(await cg('apply', directory, ...restoring)).toContain('Changed 1 config');
    rmSync(join(directory, '.cg'), { recursive: true });
    const conflict = { code: 1, err: like(/Conflict in sale/) };
    const id = await forAnHour('delete', 'sale');
    expect(await shell.cg('apply', directory)).toMatchObject(conflict);
    await menu.expire(id).expect(200);
    await cg('delete', 'sale', '--publish-on-approval');
    expect(await shell.cg('apply', directory)).toMatchObject(conflict);
  });

  it.each([
    ['cg pull', false],
    ['hand', true],
  ])('creates its own expired config again after the file was removed by %s', async (_description, removesFile) => {
    addSaleFile();
    await menu.expire(await forAnHour('apply', directory)).expect(200);
    if (removesFile) rmSync(join(directory, 'sale.json'));
    await cg('pull', directory);
    writeFileSync(join(directory, 'sale.json'), '{"on":true}');
    writeFileSync(join(directory, '.schemas.yaml'), `sale: ${schema.id}\n`);
    expect(await cg('apply', directory, ...restoring)).toContain('Changed 1 config');
  });

  it('does not repeat the temporary creation of another checkout', async () => {
    addSaleFile();
    await menu.expire(await forAnHour('apply', directory)).expect(200);
    rmSync(join(directory, '.cg'), { recursive: true });
    expect(await shell.cg('apply', directory)).toMatchObject({ code: 1, err: like(/Conflict in sale/) });
  });

  it('warns that an edited list replaces its temporary entries', async () => {
    await menu.open([{ op: 'add', path: '/allow/-', value: 'b' }], { until: inAnHour() });
    await cg('pull', directory);
    edit('"a"', '"a", "c"');
    expect(await cg('apply', directory, '--yes')).toMatch(/menu#\/allow has a temporary change.*"b"\] with .*"c"\]/);
  });

  it('does not suggest recreating a temporarily deleted config', async () => {
    await cg('pull', directory);
    await forAnHour('delete', 'menu');
    edit('db.old', 'db.new');
    expect(await shell.cg('apply', directory)).toMatchObject({
      code: 1,
      err: like(/menu is only temporarily deleted/),
    });
  });

  it('replaces only the temporary line of a text that was edited after a pull', async () => {
    await cg('set', 'menu', JSON.stringify('a=1\nb=1\nc=1\n'));
    await cg('set', 'menu', JSON.stringify('a=9\nb=1\nc=9\n'), '--until', '+1h');
    await cg('pull', directory);
    edit('a=1', 'a=2');
    await cg('apply', directory);
    expect([JSON.parse(read()), await menu.content()]).toEqual(['a=2\nb=1\nc=1\n', 'a=2\nb=1\nc=9\n']);
  });
});

it('warns that undoing an expiry makes the value permanent, also after other values have changed', async () => {
  await menu.expire(await setTemporarily('db.spare')).expect(200);
  const expiry = await menu.lastIndex();
  await menu.patch([replace('/allow', [])]).expect(201);
  expect((await menu.planUndo(await menu.lastIndex())).preview[0].expiryWarnings).toBeUndefined();
  expect(await cg('undo', String(expiry))).toMatch(/brings back the value of menu#\/host.*without its expiry/);
});
