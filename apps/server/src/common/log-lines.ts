import fs from 'node:fs';
import { destination } from 'pino';
import { say } from './say';

/**
 * Lines are buffered, because one write per line would cost 5% of a busy node's time. The buffer is flushed on exit.
 */
const gathered = { fd: 1, sync: false, minLength: 8_192, periodicFlush: 100 } as const;
/** If the log reader stalls, this much is buffered and exit waits this long. Further lines are dropped. */
const mostKeptBytes = 16 * 1024 ** 2;
const patienceMs = 1_000;
/** The minimum interval between warnings that the log cannot be written. */
const toldEveryMs = 60_000;

type Lines = ReturnType<typeof destination>;

let lines: Lines | undefined;

/**
 * Creates the log destination on stdout. If writes fail because the disk is full or the reader is gone, the node keeps
 * running and can still be stopped: lines are buffered up to a limit, then dropped, and output resumes as soon as
 * possible.
 */
export function logLines(): Lines {
  let hangsSince: number | undefined;
  // A running process retries in later event loop iterations. An exiting process has none and would retry forever.
  const retryEAGAIN = (): boolean => {
    if (hangsSince === undefined) {
      hangsSince = performance.now();
      setImmediate(() => (hangsSince = undefined)).unref();
    }
    return performance.now() - hangsSince < patienceMs;
  };
  const out = destination({ ...gathered, maxLength: mostKeptBytes, retryEAGAIN });
  out.on('error', tellOfIt());
  const flush = out.flushSync.bind(out);
  out.flushSync = () => withPatience(flush);
  return (lines = out);
}

/** Resolves when the log is flushed, or after a timeout. */
export function logIsWritten(): Promise<void> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, patienceMs);
    const done = (): void => (clearTimeout(timer), resolve());
    if (lines) lines.flush(done);
    else done();
  });
}

function tellOfIt(): (error: Error) => void {
  let toldAt = -Infinity;
  return ({ message: err }) => {
    if (performance.now() - toldAt < toldEveryMs) return;
    toldAt = performance.now();
    const line = { level: 50, time: Date.now(), msg: 'cannot write to the log; dropping lines', err };
    say(process.stderr, `${JSON.stringify(line)}\n`);
  };
}

/**
 * The library retries a failed synchronous write forever, and consults `retryEAGAIN` only for EAGAIN. Report every
 * error as EAGAIN, so that a full disk or a closed pipe cannot block exit.
 */
function withPatience(flush: () => void): void {
  const { writeSync } = fs;
  const failing = (...args: Parameters<typeof writeSync>): number => {
    try {
      return writeSync(...args);
    } catch (error) {
      throw Object.assign(new Error('cannot write to the log', { cause: error }), { code: 'EAGAIN' });
    }
  };
  Object.assign(fs, { writeSync: failing });
  try {
    flush();
  } catch {
    // The remaining lines cannot be written.
  } finally {
    Object.assign(fs, { writeSync });
  }
}
