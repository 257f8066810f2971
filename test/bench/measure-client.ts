import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { ClientFigures, ClientName } from './client-probe';

/** Measures a library that is installed in the folder, in a process of its own. */
export async function measureClient(name: ClientName, url: string, folder: string): Promise<ClientFigures> {
  const child = fork(join(__dirname, 'client-probe.js'), [name, url, folder], { execArgv: ['--expose-gc'] });
  const exited = once(child, 'exit').then(([code]) =>
    Promise.reject(new Error(`the probe of ${name} exited with ${code}`)),
  );
  const [figures] = (await Promise.race([once(child, 'message'), exited])) as [ClientFigures];
  exited.catch(() => undefined);
  child.kill();
  return figures;
}
