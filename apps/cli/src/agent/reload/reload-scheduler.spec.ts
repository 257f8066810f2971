import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../../../../test/support/common/eventually';
import { AgentLog } from '../agent-log';
import { findProcesses } from './processes';
import { type ReloadAction, ReloadScheduler } from './reload-scheduler';

const folder = mkdtempSync(join(tmpdir(), 'agent-reload-'));
const shutdown = new AbortController();
afterAll(() => {
  shutdown.abort();
  rmSync(folder, { recursive: true, force: true });
});
const { signal } = shutdown;

describe('ReloadScheduler', () => {
  /** An action that the test completes manually. */
  class ManualAction implements ReloadAction {
    readonly runs: ((reason?: string) => void)[] = [];

    run(): Promise<string> {
      return new Promise((resolve, reject) => {
        this.runs.push((reason) => (reason === undefined ? resolve('Done.') : reject(new Error(reason))));
      });
    }
  }

  it('batches changes, reruns for changes made during a run, and retries failed actions', async () => {
    const [first, second] = [new ManualAction(), new ManualAction()];
    const logged: string[] = [];
    const log = new AgentLog('text', (line) => void logged.push(line.replace(/^\S+ /, '').trimEnd()));
    const done: number[] = [];
    const onDone = async (sequence: number): Promise<void> => void done.push(sequence);
    const reloads = new ReloadScheduler([first, second], { log, spreadMs: 0, random: () => 0, onDone });
    void reloads.run(signal);
    reloads.schedule();
    reloads.schedule();
    await eventually('the first run', () => first.runs.length === 1);
    reloads.schedule();
    first.runs[0]?.();
    await eventually('the second action', () => second.runs.length === 1);
    second.runs[0]?.('It failed.');
    await eventually('the run for the later change', () => first.runs.length === 2);
    expect([reloads.isDone(2), reloads.isDone()]).toEqual([false, false]);
    first.runs[1]?.();
    await eventually('the second action again', () => second.runs.length === 2);
    second.runs[1]?.('It failed again.');
    await eventually('the third attempt', () => second.runs.length === 3);
    // Actions that succeeded are not repeated.
    expect(first.runs).toHaveLength(2);
    second.runs[2]?.();
    await eventually('all is done', () => reloads.isDone());
    expect(done).toEqual([3]);
    expect(logged).toEqual([
      'Done.',
      expect.stringMatching(/^warning: It failed\. Retrying in /),
      'Done.',
      expect.stringMatching(/^warning: It failed again\. Retrying in /),
      'Done.',
    ]);
  });
});

describe('findProcesses', () => {
  it('advises --reload on a system without /proc', async () => {
    await expect(findProcesses('nginx', join(__dirname, 'no-proc'))).rejects.toThrow('Use --reload');
  });

  it('matches only the topmost process of a tree, and matches truncated names', async () => {
    const proc = join(folder, 'proc');
    const add = (pid: number, parent: number, name: string, command: string, state = 'S'): void => {
      mkdirSync(join(proc, String(pid)), { recursive: true });
      const rest = [state, parent, ...Array.from({ length: 17 }, () => 0), 100, 0].join(' ');
      writeFileSync(join(proc, String(pid), 'stat'), `${pid} (${name}) ${rest}\n`);
      writeFileSync(join(proc, String(pid), 'cmdline'), command);
    };
    add(10, 1, 'nginx', 'nginx: master process /usr/sbin/nginx');
    add(11, 10, 'nginx', 'nginx: worker process');
    add(12, 1, 'a ) b (c', '/srv/shop\0--port\0');
    add(13, 1, 'long-name-of-a-', '/srv/long-name-of-a-service\0');
    add(14, 1, 'nginx', '', 'Z');
    add(15, 1, 'MainThread', '/usr/bin/node\0server.js\0');
    add(16, 1, 'python3', '/usr/bin/python3\0/srv/shop.py\0');
    add(17, 1, 'vi', 'vi\0shop.py\0');
    mkdirSync(join(proc, 'sys'), { recursive: true });
    const pids = async (name: string): Promise<readonly number[]> =>
      (await findProcesses(name, proc)).map(({ pid }) => pid);
    expect(await pids('nginx')).toEqual([10]);
    expect([await pids('shop'), await pids('a ) b (c')]).toEqual([[12], [12]]);
    expect(await pids('shop.py')).toEqual([16]);
    expect([await pids('long-name-of-a-service'), await pids('node'), await pids('apache')]).toEqual([[13], [15], []]);
  });
});
