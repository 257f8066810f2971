import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ConnectOptions } from '../src';

export const builtLibrary = join(__dirname, '../../../dist/libs/client/src/index.js');

interface ReaderSetup {
  readonly library?: string;
  /** Every host name resolves to these addresses. */
  readonly addresses?: readonly string[];
  readonly clients?: number;
}

/** Starts `reader-program.cjs`, and resolves once it has read its config. */
export async function startReader(options: Partial<ConnectOptions>, setup: ReaderSetup = {}): Promise<ChildProcess> {
  const input = JSON.stringify({ library: builtLibrary, options, ...setup });
  const reader = fork(join(__dirname, 'reader-program.cjs'), [input], { silent: true });
  await once(reader, 'message');
  return reader;
}

/** Resolves with the exit code. */
export async function endReader(reader: ChildProcess, ending: string, code = 0): Promise<unknown> {
  reader.send({ ending, code });
  return (await once(reader, 'exit'))[0];
}
