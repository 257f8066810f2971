import { accessSync, chmodSync, constants, mkdtempSync, rmSync, statfsSync } from 'node:fs';
import { readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Client } from 'pg';
import { inspectProcess } from '../../../apps/server/src/storage/database/embedded-postgres/running-process';

export const isRoot = process.geteuid?.() === 0;

const minFreeBytes = 2 * 1024 ** 3;

/** A RAM-backed directory if it is large enough: a container's /dev/shm often has only 64 MB. */
export function fastDirectory(): string {
  try {
    accessSync('/dev/shm', constants.W_OK);
    const { bavail, bsize } = statfsSync('/dev/shm');
    return bavail * bsize >= minFreeBytes ? '/dev/shm' : tmpdir();
  } catch {
    return tmpdir();
  }
}

/**
 * A temporary directory for a suite. It is created on first use, so a suite without tests creates none. Other OS users
 * can enter it, because the server does not run as root.
 */
export function temporaryDirectory(parent = fastDirectory()): { readonly path: string; remove(): void } {
  let created: string | undefined;
  return {
    get path() {
      if (created === undefined) {
        created = mkdtempSync(join(parent, 'embedded-postgres-'));
        chmodSync(created, 0o711);
      }
      return created;
    },
    remove: () => {
      if (created !== undefined) rmSync(created, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

/**
 * Removes the directories with this prefix whose owning process has exited. The servers of a killed test run stop on
 * their own.
 */
export async function removeAbandoned(parent: string, prefix: string): Promise<void> {
  for (const name of await readdir(parent)) {
    const [, owner] = name.startsWith(prefix) ? (/^(\d+)(?:-|$)/.exec(name.slice(prefix.length)) ?? []) : [];
    if (owner === undefined || inspectProcess(Number(owner)) !== undefined) continue;
    await rm(join(parent, name), { recursive: true, force: true }).catch((error: unknown) => {
      console.error(`${join(parent, name)} was left by an earlier test run and cannot be removed: ${String(error)}`);
    });
  }
}

export async function queryOnce(url: string, text: string): Promise<Record<string, unknown>[]> {
  const client = new Client({ connectionString: url });
  client.on('error', () => undefined); // the query in progress rejects with the same error
  await client.connect();
  try {
    return (await client.query<Record<string, unknown>>(text)).rows;
  } finally {
    await client.end();
  }
}
