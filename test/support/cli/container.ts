import { spawn, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRoot } from '../postgres/postgres-directory';
import { machineLimit, type SkipReason, withoutTools } from '../runner/skip-reasons';
import { childrenOf, Supervisor } from './supervision';

/** OpenShift assigns IDs like this one, which no image lists. */
export const arbitraryUid = 1_000_670_000;

/** Root would pass every permission check, even when it is mapped to another user. */
const asUser = isRoot ? ['setpriv', `--reuid=${arbitraryUid}`, '--regid=0', '--clear-groups'] : [];
const isolation = ['--unshare-user', '--uid', String(arbitraryUid), '--unshare-pid', '--as-pid-1', '--die-with-parent'];

export function withoutContainers(): SkipReason {
  const [name = '', ...args] = [...asUser, 'bwrap', ...isolation, '--ro-bind', '/', '/', '--proc', '/proc', 'true'];
  if (spawnSync(name, args).status === 0) return undefined;
  return withoutTools('bwrap') ?? machineLimit('bubblewrap cannot create namespaces here');
}

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly readOnly?: boolean | undefined;
}

export interface ContainerSpec {
  /** The directory that becomes the read-only root. */
  readonly image: string;
  readonly mounts: readonly Mount[];
  readonly command: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** A command that runs under bubblewrap as PID 1 and an arbitrary user. It shares this machine's network. */
export class Container extends Supervisor {
  static run({ image, mounts, command, env = {} }: ContainerSpec): Container {
    for (const path of ['/proc', '/dev', ...mounts.map(({ target }) => target)])
      mkdirSync(join(image, path), { recursive: true });
    const flags = [
      isolation,
      ['--ro-bind', image, '/', '--proc', '/proc', '--dev', '/dev', '--chdir', '/', '--clearenv'],
      mounts.flatMap(({ source, target, readOnly }) => [readOnly ? '--ro-bind' : '--bind', source, target]),
      Object.entries(env).flatMap((variable) => ['--setenv', ...variable]),
    ];
    const [name = '', ...args] = [...asUser, 'bwrap', ...flags.flat(), ...command];
    return new Container(spawn(name, args, { detached: true }));
  }

  /** Lists the processes from PID 1 down, with their IDs outside the container. A zombie's command is empty. */
  processes(parent = this.child.pid): readonly { readonly pid: number; readonly command: string }[] {
    return childrenOf(parent).flatMap((pid) => [{ pid, command: commandOf(pid) }, ...this.processes(pid)]);
  }

  /** Signals PID 1, as a container runtime does. bubblewrap forwards no signals. */
  override stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<number | NodeJS.Signals> {
    const [init] = childrenOf(this.child.pid);
    if (init !== undefined) process.kill(init, signal);
    return this.exited;
  }
}

function commandOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ');
  } catch {
    return '';
  }
}
