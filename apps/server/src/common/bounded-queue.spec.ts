import { Deadline } from './deadline';
import { BoundedQueue } from './bounded-queue';

const detail = 'Too many tasks are queued.';
const longDeadline = () => Deadline.after(60_000);
const nextTick = () => new Promise((resolve) => setImmediate(resolve));

/** Runs tasks that finish only when the test ends them. */
function controlledTasks(queue: BoundedQueue) {
  const started: string[] = [];
  const resolvers = new Map<string, () => void>();
  const run = (name: string, deadline = longDeadline()) =>
    queue.run(() => {
      started.push(name);
      return new Promise<string>((resolve) => resolvers.set(name, () => resolve(name)));
    }, deadline);
  return { started, run, end: (name: string) => resolvers.get(name)?.() };
}

describe('BoundedQueue', () => {
  it('limits concurrency and starts waiting tasks in order of arrival', async () => {
    const { started, run, end } = controlledTasks(new BoundedQueue({ running: 2, waiting: 5, detail }));
    const all = ['a', 'b', 'c', 'd'].map((name) => run(name));
    await nextTick();
    expect(started).toEqual(['a', 'b']);
    end('b');
    await nextTick();
    expect(started).toEqual(['a', 'b', 'c']);
    for (const name of ['a', 'c']) end(name);
    await nextTick();
    end('d');
    await expect(Promise.all(all)).resolves.toEqual(['a', 'b', 'c', 'd']);
  });

  it('rejects a task immediately when the queue is full', async () => {
    const { run, end } = controlledTasks(new BoundedQueue({ running: 1, waiting: 1, detail }));
    const running = run('a');
    const waiting = run('b');
    await expect(run('c')).rejects.toMatchObject({ code: 'overloaded' });
    end('a');
    await running;
    await nextTick();
    end('b');
    await expect(waiting).resolves.toBe('b');
  });

  it('skips a task whose deadline passed while it was waiting', async () => {
    const { started, run, end } = controlledTasks(new BoundedQueue({ running: 1, waiting: 5, detail }));
    const running = run('a');
    const late = run('late', Deadline.after(1));
    const waiting = run('patient');
    await expect(late).rejects.toMatchObject({ code: 'overloaded' });
    end('a');
    await running;
    await nextTick();
    expect(started).toEqual(['a', 'patient']);
    end('patient');
    await waiting;
  });

  it('releases the slot of a task that fails', async () => {
    const queue = new BoundedQueue({ running: 1, waiting: 0, detail });
    await expect(queue.run(() => Promise.reject(new Error('no')), longDeadline())).rejects.toThrow('no');
    await expect(queue.run(() => Promise.resolve('yes'), longDeadline())).resolves.toBe('yes');
  });
});
