import { CommandLine } from '../../../support/cli/command-line';
import { sharedWorld } from '../../../support/runner/shared-node';
import { unique, type World } from '../../../support/node/world';

/** Starts a line, clears the screen (as 7-bit and 8-bit CSI), and reverses the text direction. */
const hostile = '\nFORGED\r\x1b[2J\x9b2J\u202e\u200f\u2028';
const controlCharacter = /[^\P{Cc}\n\t]|[\p{Bidi_Control}\u2028]/u;

let world: World;
let shell: CommandLine;
let project: string;
let schema: string;

beforeAll(async () => {
  world = await sharedWorld();
  [project, schema] = [`${unique('shop')}${hostile}x`, `${unique('schema')}${hostile}x`];
  shell = new CommandLine({ CG_URL: world.url, CG_TOKEN: world.admin.accessToken, CG_PROJECT: project });
  shell.write('schema.json', '{"additionalProperties": {"type": "string"}}');
});
afterAll(() => shell.remove());

it('names, notes, fields and values cannot forge a line or control the terminal', async () => {
  const content = (value: unknown): string => JSON.stringify({ [hostile]: value });
  const unsafe: string[] = [];
  const run = async (code: number, ...words: readonly string[]): Promise<string> => {
    const result = await shell.cg(...words);
    const printed = result.out + result.err;
    expect({ words, ...result }).toMatchObject({ code });
    // Proves that the command printed the text at all.
    expect(printed).toContain('FORGED');
    if (/^\s*FORGED/m.test(printed) || controlCharacter.test(printed)) unsafe.push(words.slice(0, 2).join(' '));
    return printed;
  };
  await run(0, 'project', 'create', project);
  await run(0, 'schema', 'create', schema, '-f', 'schema.json');
  await run(2, 'set', 'app', '{}');
  await shell.cg('set', 'app', content('a'), '--schema', schema, '--note', `first${hostile}`);
  await run(0, 'set', 'app', content(hostile));
  await run(1, 'set', 'app', content(1));
  await run(0, 'history', 'app');
  await run(0, 'activity');
  await run(2, 'get', 'missing');
  await run(2, 'delete', 'app');
  const scheduled = await run(0, 'set', 'app', content('b'), '--at', '+1w', '--note', `later${hostile}`);
  const [, id = ''] = /cg withdraw (\w+)/.exec(scheduled) ?? [];
  await run(0, 'requests', 'show', id);
  await run(0, 'complete', '--', 'project', 'delete', '');
  await run(2, 'project', 'delete', project);
  expect(unsafe).toEqual([]);

  expect((await shell.cg('get', `app#/${hostile}`, '--raw')).out).toBe(`${hostile}\n`);
  expect((await shell.cg('get', 'app', '--raw')).out).toBe(`${content(hostile)}\n`);
  expect((await shell.cg('project', 'list', '-o', 'json')).out).toContain(JSON.stringify(project));

  // JSON allows C1 and bidirectional controls in strings. A terminal gets the equivalent JSON escapes.
  const { out } = await shell.onTerminal(['get', 'app']);
  expect(out).not.toMatch(controlCharacter);
  expect(JSON.parse(out)).toEqual({ [hostile]: hostile });
});
