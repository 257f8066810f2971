// Sends SIGUSR1 before the program's first statement and again on exit, then reports whether Node's debugger is open.
const { writeSync } = require('node:fs');
const inspector = require('node:inspector');

function signalAndWait(tries) {
  // Use a free port, so that tests can run in parallel.
  process.debugPort = 0;
  process.kill(process.pid, 'SIGUSR1');
  for (let n = 0; n < tries && inspector.url() === undefined; n += 1)
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
}

signalAndWait(20_000);
// Node handles the signal a second time in the event loop, so the loop has to run.
setImmediate(() => undefined);
process.on('exit', () => {
  signalAndWait(10);
  writeSync(2, `The debugger is ${inspector.url() ? 'open' : 'closed'}.\n`);
});
