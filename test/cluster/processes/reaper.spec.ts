import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { eventually } from '../../support/eventually';
import { temporaryDirectory } from '../../support/postgres-directory';

const reaperProgram = join(__dirname, 'reaper-program.cjs');

/** A mock test run that leaves two nodes behind, one of them stopped. It prints their PIDs. */
const run = `
  const { spawn } = require('node:child_process');
  const [, reaperProgram, directory] = process.argv;
  const reaper = spawn(process.execPath, [reaperProgram], { detached: true, stdio: ['pipe', 'ignore', 'inherit'] });
  const nodes = [1, 2, 3].map(() => spawn(process.execPath, ['-e', 'setInterval(() => undefined, 1000)']));
  reaper.stdin.write('! ' + directory + '\\n' + nodes.map(({ pid }) => '+' + pid + '\\n').join(''));
  nodes[1].kill('SIGSTOP');
  nodes[2].once('exit', () => {
    reaper.stdin.write('-' + nodes[2].pid + '\\n');
    console.log(JSON.stringify(nodes.map(({ pid }) => pid)));
    if (process.argv[3] === 'end') process.exit(0);
  });
  nodes[2].kill('SIGKILL');`;

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

describe('the reaper', () => {
  const directory = temporaryDirectory();
  const started: ChildProcess[] = [];
  afterAll(() => {
    for (const child of started) child.kill('SIGKILL');
    directory.remove();
  });

  it.each(['killed', 'interrupted', 'end'])('removes all nodes and files after a run ends (%s)', async (ending) => {
    const data = join(directory.path, ending);
    mkdirSync(data);
    const child = spawn(process.execPath, ['-e', run, '--', reaperProgram, data, ending], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    started.push(child);
    const [line] = (await once(createInterface(child.stdout), 'line')) as [string];
    const nodes = JSON.parse(line) as number[];
    if (ending !== 'end') {
      expect(nodes.map(isAlive)).toEqual([true, true, false]);
      child.kill(ending === 'killed' ? 'SIGKILL' : 'SIGINT');
    }
    await eventually('all nodes have exited', () => !nodes.some(isAlive));
    await eventually('its files are deleted', () => !existsSync(data));
  });
});
