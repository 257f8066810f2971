// A service for cg to supervise. It logs to stdout, and holds a socket, so a second instance fails with EADDRINUSE.
//   fork      starts a worker
//   stubborn  ignores SIGTERM, as its worker does
//   slow      shuts down only once the file `finish` exists
const { spawn } = require('node:child_process');
const { existsSync, writeSync } = require('node:fs');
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

// Like a port, an abstract socket is released as soon as its process exits.
createServer().listen(`\0${process.cwd()}/${role}`, () => {
  if (role === 'server' && options.includes('fork'))
    spawn(process.execPath, [__filename, 'worker', ...options], { stdio: 'inherit' });
  log(`has ${process.env.VALUE}`);
});
