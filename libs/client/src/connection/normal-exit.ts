// Decides whether the process is shutting down or crashing. After a shutdown, each client sends the nodes a last
// report, the goodbye. Without one, the instance is listed as lost, which counts against a recent change.
import { sendBlocking } from '../http/blocking-requests';
import type { PlainRequest } from '../http/outgoing-request';

interface ExitHandlers {
  /** Runs when the process is out of work. It may still continue, as AWS Lambda does after a callback handler. */
  readonly onIdle: () => void;
  /** Returns the client's goodbye to each of several nodes, or an empty list. */
  readonly prepareGoodbye: () => readonly PlainRequest[];
}

/** By convention, a program that has handled SIGINT or SIGTERM exits with 128 plus the signal's number. */
const normalExitCodes: readonly number[] = [0, 130, 143];

/** A crash handler may drain the service for this long before it ends the process. */
const maxCrashHandlingMs = 10_000;

const clients = new Set<ExitHandlers>();
let lastUncaughtExceptionAt = -Infinity;

/** A handler for uncaught exceptions may close the client, or let the process exit with 0. That is still a crash. */
export const hasJustCrashed = (): boolean => performance.now() - lastUncaughtExceptionAt < maxCrashHandlingMs;

/** Unlike a listener for `uncaughtException`, a monitor does not change how the process ends. */
function monitorUncaughtException(): void {
  lastUncaughtExceptionAt = performance.now();
}

function onBeforeExit(): void {
  for (const client of clients) client.onIdle();
}

function onExit(code: number | string): void {
  if (!normalExitCodes.includes(Number(code))) return;
  try {
    const goodbyes = [...clients].map((client) => client.prepareGoodbye());
    if (goodbyes.flat().length > 0) sendBlocking(goodbyes);
  } catch {
    // Node's permission model can forbid threads. An exception here would change the exit code.
  }
}

/** Returns a function that unregisters the handlers. Clients share the listeners, because Node warns about eleven. */
export function onNormalExit(handlers: ExitHandlers): () => void {
  clients.add(handlers);
  if (clients.size === 1)
    process.on('beforeExit', onBeforeExit).on('exit', onExit).on('uncaughtExceptionMonitor', monitorUncaughtException);
  return () => {
    if (!clients.delete(handlers) || clients.size > 0) return;
    process
      .off('beforeExit', onBeforeExit)
      .off('exit', onExit)
      .off('uncaughtExceptionMonitor', monitorUncaughtException);
  };
}
