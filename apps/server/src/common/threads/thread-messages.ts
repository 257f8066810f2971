import { parentPort } from 'node:worker_threads';
import { systemThreadId } from './thread-clock';

/** Messages from a `WorkerPool` thread. */
export type ThreadMessage<Reply> =
  | { readonly kind: 'ready'; readonly threadId: number | null }
  /** The job enters its next phase, which has its own time limit. */
  | { readonly kind: 'next-phase' }
  | { readonly kind: 'reply'; readonly reply: Reply };

/** Runs in the worker thread and handles requests one at a time. An error terminates the thread and fails the job. */
export function handleJobs<Request, Reply>(
  handler: (request: Request, nextPhase: () => void) => Promise<Reply> | Reply,
): void {
  const post = (message: ThreadMessage<Reply>): void => parentPort?.postMessage(message);
  parentPort?.on('message', (request: Request) => {
    void Promise.resolve(handler(request, () => post({ kind: 'next-phase' }))).then((reply) =>
      post({ kind: 'reply', reply }),
    );
  });
  post({ kind: 'ready', threadId: systemThreadId() });
}
