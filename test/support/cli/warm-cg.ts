import { type ChildProcess, fork } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { toShellExitCode } from '../../../apps/cli/src/terminal/signals';
import type { CommandOutput } from './command-line';

interface Invocation {
  readonly args: readonly string[];
  readonly input: string;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

/** Ends a command's stdout and stderr, followed by its exit code. */
const endMarker = `end-${randomUUID()}:`;
let idleProcesses: ChildProcess[] = [];

/**
 * Runs the built `cg` in a process that has run it before, at a tenth of the cost of a new one. The working directory
 * and the environment are global to a process, so concurrent commands cannot share the test's own.
 */
export async function runInWarmProcess(invocation: Invocation): Promise<CommandOutput> {
  idleProcesses = idleProcesses.filter(({ connected }) => connected);
  const child =
    idleProcesses.pop() ??
    fork(join(__dirname, 'warm-cg-process.cjs'), [endMarker], {
      stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
      execArgv: [],
    });
  const streams = [child.stdout, child.stderr] as Socket[];
  const handles = [child, child.channel, ...streams];
  for (const handle of handles) handle?.ref();
  child.send(invocation);
  const [stdout = '', stderr = ''] = await Promise.all(streams.map(readCommandOutput));
  const [out = '', code] = stdout.split(endMarker);
  const [err = ''] = stderr.split(endMarker);
  if (code === undefined) {
    // The command has ended the process.
    if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
    return { code: toShellExitCode(child.exitCode, child.signalCode), out, err };
  }
  // An idle process does not keep the tests running, and exits when they do.
  for (const handle of handles) handle?.unref();
  idleProcesses.push(child);
  return { code: Number(code), out, err };
}

function readCommandOutput(stream: Socket): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const finish = (): void => {
      stream.off('data', append).off('end', finish);
      resolve(text);
    };
    const append = (chunk: string): void => {
      text += chunk;
      if (text.endsWith('\n') && text.slice(-100).includes(endMarker)) finish();
    };
    stream.setEncoding('utf8').on('data', append).on('end', finish);
  });
}
