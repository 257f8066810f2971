import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import type { Socket } from 'node:net';
import { sampleUnlessNightly } from '../../support/runner/cases';

const entry = join(
  __dirname,
  '..',
  '..',
  '..',
  'dist',
  'apps',
  'server',
  'src',
  'delivery',
  'read',
  'workers',
  'read-worker.js',
);
/** Sends the signal when the worker first requires a Node module, before most of its code has loaded. */
const signalWhileLoading = join(__dirname, '..', '..', 'support', 'preloads', 'signal-while-loading.cjs');

describe('a read worker', () => {
  const signals = ['SIGTERM', 'SIGUSR1', 'SIGINT', 'SIGHUP', 'SIGUSR2'] as const;

  it.each(sampleUnlessNightly(signals, (_signal, index) => index < 2))(
    'survives %s while loading, opens no inspector, and exits when its channel closes',
    async (signal) => {
      const worker = fork(entry, [], {
        serialization: 'advanced',
        stdio: ['ignore', 'ignore', 'pipe', 'ipc', 'pipe'],
        execArgv: ['--require', signalWhileLoading],
        env: { ...process.env, SIGNAL_WHILE_LOADING: signal },
      });
      let errors = '';
      worker.stderr?.setEncoding('utf8').on('data', (text: string) => (errors += text));
      const end = once(worker, 'exit');
      const channel = worker.stdio[4] as Socket;
      // Wait for its first counts, which it sends once loaded, or for it to exit.
      await Promise.race([once(channel, 'data'), end]);
      channel.destroy();
      expect(await end).toEqual([0, null]);
      expect(errors).toBe(`${signal} is sent\n`);
    },
  );
});
