import fs from 'node:fs';
import { destination } from 'pino';
import { printText } from './print';

/**
 * Lines are buffered, because one write per line would cost 5% of a busy node's time. The buffer is flushed on exit.
 */
const bufferOptions = { fd: 1, sync: false, minLength: 8_192, periodicFlush: 100 } as const;
/** If the log's reader stalls, up to this many bytes are buffered, and further lines are dropped. */
const maxBufferedBytes = 16 * 1024 ** 2;
/** How long an exiting process waits for the log to be flushed. */
const flushTimeoutMs = 1_000;
/** The minimum interval between warnings that the log cannot be written. */
const warningIntervalMs = 60_000;

type LogDestination = ReturnType<typeof destination>;

let activeDestination: LogDestination | undefined;

/**
 * Creates the log destination on stdout. If writes fail because the disk is full or the reader is gone, the node keeps
 * running and can still be stopped: lines are buffered up to a limit, then dropped, and output resumes as soon as
 * possible.
 */
export function createLogDestination(): LogDestination {
  let stalledSince: number | undefined;
  // Limit how long a write is retried within one event loop iteration. A running process can try again in a later
  // iteration, but an exiting process never reaches one and would otherwise retry forever.
  const retryEAGAIN = (): boolean => {
    if (stalledSince === undefined) {
      stalledSince = performance.now();
      setImmediate(() => (stalledSince = undefined)).unref();
    }
    return performance.now() - stalledSince < flushTimeoutMs;
  };
  const stream = destination({ ...bufferOptions, maxLength: maxBufferedBytes, retryEAGAIN });
  stream.on('error', createErrorReporter());
  const flush = stream.flushSync.bind(stream);
  stream.flushSync = () => flushWithTimeout(flush);
  return (activeDestination = stream);
}

/** Resolves when the log is flushed, or after a timeout. */
export function flushLog(): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, flushTimeoutMs);
    const done = (): void => (clearTimeout(timer), resolve());
    if (activeDestination) activeDestination.flush(done);
    else done();
  });
}

function createErrorReporter(): (error: Error) => void {
  let warnedAt = -Infinity;
  return ({ message: err }) => {
    if (performance.now() - warnedAt < warningIntervalMs) return;
    warnedAt = performance.now();
    const line = { level: 50, time: Date.now(), msg: 'cannot write to the log; dropping lines', err };
    printText(process.stderr, `${JSON.stringify(line)}\n`);
  };
}

/**
 * The library retries a failed synchronous write forever, and consults `retryEAGAIN` only for EAGAIN. Report every
 * error as EAGAIN, so that a full disk or a closed pipe cannot block exit.
 */
function flushWithTimeout(flush: () => void): void {
  const { writeSync } = fs;
  const writeOrEagain = (...args: Parameters<typeof writeSync>): number => {
    try {
      return writeSync(...args);
    } catch (error) {
      throw Object.assign(new Error('cannot write to the log', { cause: error }), { code: 'EAGAIN' });
    }
  };
  Object.assign(fs, { writeSync: writeOrEagain });
  try {
    flush();
  } catch {
    // The remaining lines cannot be written.
  } finally {
    Object.assign(fs, { writeSync });
  }
}
