import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import type { NodeProcess } from '../node/node-process';

/** Returns the PIDs of the node's read workers. */
export function findWorkerPids(node: Pick<NodeProcess, 'pid'>): readonly number[] {
  return listWorkerProcesses()
    .filter(({ parent }) => parent === node.pid)
    .map(({ processId }) => processId);
}

export const isRunning = (processId: number): boolean =>
  listWorkerProcesses().some((worker) => worker.processId === processId);

/** Returns the path of the Unix socket on which the node serves its workers. */
export function findWorkerSocket(node: Pick<NodeProcess, 'pid'>): string {
  const inodes = new Set(
    readdirSync(`/proc/${node.pid}/fd`).map((fd) => {
      try {
        return /^socket:\[(\d+)\]$/.exec(readlinkSync(`/proc/${node.pid}/fd/${fd}`))?.[1];
      } catch {
        // The file descriptor was closed during the scan.
        return undefined;
      }
    }),
  );
  const sockets = readFileSync('/proc/net/unix', 'utf8').matchAll(/ (\d+) (\/\S*\/node)$/gm);
  const [, , path] = [...sockets].find(([, inode]) => inodes.has(inode)) ?? [];
  if (path === undefined) throw new Error('the node has no worker socket');
  return path;
}

function listWorkerProcesses(): readonly { readonly processId: number; readonly parent: number }[] {
  return readdirSync('/proc').flatMap((name) => {
    if (!/^\d+$/.test(name)) return [];
    try {
      if (!readFileSync(`/proc/${name}/cmdline`, 'utf8').includes('read-worker.js')) return [];
      const parent = Number(/^PPid:\s*(\d+)$/m.exec(readFileSync(`/proc/${name}/status`, 'utf8'))?.[1]);
      return [{ processId: Number(name), parent }];
    } catch {
      // The process exited during the scan.
      return [];
    }
  });
}
