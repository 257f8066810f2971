import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { CommandLine, waitForExit, like } from '../../../support/cli/command-line';
import { describeUnless, withoutTools } from '../../../support/runner/skip-reasons';
import { sharedWorld } from '../../../support/runner/shared-node';
import { unique, type World } from '../../../support/node/world';

let world: World;
let schema: string;

beforeAll(async () => {
  world = await sharedWorld();
  schema = unique('service');
  await world.aSchema(undefined, schema);
});

/** Command lines with their exit codes. Later steps depend on earlier ones; `file:` writes a file. */
const steps: readonly (readonly [code: number, line: string])[] = [
  [0, 'list'],
  [0, 'set app {"port":1} --schema SCHEMA'],
  [1, 'set app#/port x'],
  [0, 'edit app'],
  [0, 'history app'],
  [0, 'pull configs'],
  [0, 'file:configs/app.json {"port":5}'],
  [1, 'diff configs'],
  [0, 'apply configs'],
  [0, 'env create production -o json'],
  [0, 'promote production'],
  [7, 'run app -- sh -c exit\\ $((port+2))'],
  [2, 'delete app'],
];

const variables = { EDITOR: 'sed -i s/1/3/', NO_COLOR: '1' };

/** Masks everything that differs between projects and runs. */
const normalize = (text: string, project: string): readonly string[] =>
  text
    .replaceAll(project, 'PROJECT')
    .replace(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
    .replace(/\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'ID')
    .replace(/cfg_[\w-]{43}|…[\w-]{4}(?![\w-])|(?<="apiKeyHint": ")[\w-]{4}|\b\d{12,}\b/g, 'OTHER')
    .split('\n')
    .filter((line) => !line.includes('has just started'))
    .sort();

async function runSteps(isOnTerminal: boolean): Promise<readonly object[]> {
  const project = await world.aProject();
  const shell = CommandLine.in(world, project);
  const results: object[] = [];
  try {
    for (const [, line] of steps) {
      const words = line.split(/(?<!\\) /).map((word) => word.replaceAll('\\ ', ' ').replace('SCHEMA', schema));
      const [first = '', ...rest] = words;
      if (first.startsWith('file:')) {
        writeFileSync(join(shell.folder, first.slice('file:'.length)), rest.join(' '));
        continue;
      }
      const result = isOnTerminal
        ? await shell.onTerminal(words, [], variables)
        : await shell.with(variables, '', ...words);
      results.push({ line, code: result.code, lines: normalize(result.out + result.err, project.name) });
    }
  } finally {
    shell.remove();
  }
  return results;
}

describeUnless(withoutTools('script'), 'on a terminal', () => {
  it('commands have the same output and exit code as in a pipe', async () => {
    const [piped, onTerminal] = await Promise.all([runSteps(false), runSteps(true)]);
    const expected = steps.filter(([, line]) => !line.startsWith('file:')).map(([code, line]) => ({ code, line }));
    expect(piped).toMatchObject(expected);
    expect(onTerminal).toEqual(piped);
  });

  it('watch runs until Ctrl-C and exits with 130, as it does on a signal in a pipe', async () => {
    const project = await world.aProject();
    const shell = CommandLine.in(world, project);
    try {
      const watched = await shell.onTerminal(['watch'], [['Press Ctrl-C to stop.', '\x03']]);
      expect(watched).toMatchObject({ code: 130, out: like(/^Watching 0 configs in /) });
      const child = shell.start(['watch']);
      child.stderr?.once('data', () => child.kill('SIGINT'));
      expect(await waitForExit(child)).toMatchObject({ code: 130, out: '' });
    } finally {
      shell.remove();
    }
  });

  it('shows progress, which a pipe does not get', async () => {
    const project = await world.aProject();
    const shell = CommandLine.in(world, project);
    try {
      await shell.cg('set', 'app', '{"port": 1}', '--schema', schema);
      const wait = ['wait', 'app', '--timeout', '3s'];
      const [piped, onTerminal] = await Promise.all([shell.cg(...wait), shell.onTerminal(wait)]);
      expect(onTerminal).toMatchObject({
        code: 1,
        written: like(/\r\x1b\[KWaiting for all instances to apply version 1 of app …/),
      });
      expect(piped).toMatchObject({ code: 1, out: '', err: like(/^Timed out waiting for version 1 of app:\n/) });
    } finally {
      shell.remove();
    }
  });
});
