import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { CommandLine, like } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { ValueChanges } from '../../../support/changes/value-changes';

let menu: ValueChanges;
let shell: CommandLine;
let directory: string;

const addition = [{ op: 'add', path: '/delivery', value: { city: 'Oslo' } }];
const inAnHour = (): string => new Date(Date.now() + 3_600_000).toISOString();

function applyOwnObject() {
  writeFileSync(join(directory, 'menu.json'), JSON.stringify({ n: 1, delivery: { fee: 2 } }));
  return shell.cg('apply', directory);
}

beforeEach(async () => {
  const world = await sharedWorld();
  menu = new ValueChanges(world, await world.aProject());
  await menu.create({ n: 1 }, (await world.aSchema({})).id);
  shell = CommandLine.in(world, menu.project);
  directory = mkdtempSync(join(tmpdir(), 'cg-apply-'));
  expect(await shell.cg('pull', directory)).toMatchObject({ code: 0 });
});
afterEach(() => {
  rmSync(directory, { recursive: true });
  return shell.remove();
});

describe('cg apply of an object that was also added on the server', () => {
  it('merges their fields', async () => {
    await menu.patch(addition).expect(201);
    expect(await applyOwnObject()).toMatchObject({ code: 0 });
    expect(await menu.content()).toEqual({ n: 1, delivery: { city: 'Oslo', fee: 2 } });
  });

  it('reports a conflict if that object is temporary', async () => {
    await menu.open(addition, { until: inAnHour() });
    expect(await applyOwnObject()).toMatchObject({ code: 1, err: like(/Conflict in menu/) });
    expect(await menu.content()).toEqual({ n: 1, delivery: { city: 'Oslo' } });
  });

  it('replaces a temporary object that a pull has reported', async () => {
    await menu.open(addition, { until: inAnHour() });
    expect(await shell.cg('pull', directory)).toMatchObject({ code: 0 });
    expect(await applyOwnObject()).toMatchObject({ code: 0, err: like(/ends the expiry of menu#\/delivery/) });
    expect(await menu.content()).toEqual({ n: 1, delivery: { fee: 2 } });
  });
});

describe('cg edit of an object that is also added while the editor is open', () => {
  function editOwnObject(options = '') {
    const editor = `cg set 'menu#/delivery' '{"city":"Oslo"}' ${options}; echo '{"n":1,"delivery":{"fee":2}}' > "$1"`;
    return shell.bash('cg edit menu', { EDITOR: 'editor' }, { editor });
  }

  it('merges their fields', async () => {
    expect(await editOwnObject()).toMatchObject({ code: 0 });
    expect(await menu.content()).toEqual({ n: 1, delivery: { city: 'Oslo', fee: 2 } });
  });

  it('reports a conflict if that object is temporary', async () => {
    expect(await editOwnObject('--until +1h')).toMatchObject({ code: 1, err: like(/also changed menu#\/delivery\./) });
    const { content, until } = await menu.read();
    expect([content, until]).toEqual([{ n: 1, delivery: { city: 'Oslo' } }, expect.any(String)]);
  });
});

it.each([
  ['merges concurrent additions to a list', '', 0, [{ id: 1 }, { id: 2 }, { id: 3 }]],
  ['does not merge into a temporary list', '--until +1h', 1, [{ id: 1 }, { id: 2 }]],
])('cg edit %s', async (_name, options, code, teas) => {
  await menu.patch([{ op: 'add', path: '/teas', value: [{ id: 1 }] }]).expect(201);
  const editor = `cg set 'menu#/teas' '[{"id":1},{"id":2}]' ${options}; echo '{"n":1,"teas":[{"id":1},{"id":3}]}' > "$1"`;
  expect(await shell.bash('cg edit menu', { EDITOR: 'editor' }, { editor })).toMatchObject({ code });
  expect(await menu.content()).toEqual({ n: 1, teas });
});
