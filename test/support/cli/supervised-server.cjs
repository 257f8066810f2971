// A service for cg to supervise. It logs to stdout, and holds a socket, so a second instance fails with EADDRINUSE.
//   fork      starts a worker
//   stubborn  ignores SIGTERM, as its worker does
//   slow      shuts down only once the file `finish` exists, as its worker does
//   patient   on SIGTERM, waits for its worker, whose job ends once `finish` exists. The worker dies of SIGTERM
const { spawn } = require('node:child_process');
const { existsSync, rmSync, writeSync } = require('node:fs');
const { createServer } = require('node:net');

const options = process.argv.slice(2);
const role = options.includes('worker') ? 'worker' : 'server';
const log = (event) => writeSync(1, `${role} ${event}\n`);

for (const signal of ['SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGWINCH', 'SIGALRM']) process.on(signal, () => log(signal));
if (options.includes('stubborn')) process.on('SIGTERM', () => undefined);
if (options.includes('slow'))
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.on(signal, () => {
      log(signal);
      setInterval(() => existsSync('finish') && process.exit(0), 20);
    });
if (options.includes('patient')) {
  if (role === 'server') process.on('SIGTERM', () => log('SIGTERM'));
  else setInterval(finishJob, 20);
}

function finishJob() {
  if (!existsSync('finish')) return;
  rmSync('finish');
  log('finished its job');
  process.exit(0);
}

function startWorker() {
  const worker = spawn(process.execPath, [__filename, 'worker', ...options], { stdio: 'inherit' });
  if (options.includes('patient')) worker.on('exit', () => process.exit(0));
}

// Like a port, an abstract socket is released as soon as its process exits.
createServer().listen(`\0${process.cwd()}/${role}`, () => {
  if (role === 'server' && options.includes('fork')) startWorker();
  log(`has ${process.env.VALUE}`);
});
