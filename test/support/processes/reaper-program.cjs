// Cleans up after a test run that is killed. The run writes "+pid" and "-pid" to this process's stdin to track
// processes, and "! directory" to mark a directory for removal. When the pipe closes, the run is over.
'use strict';
const { rmSync } = require('node:fs');
const { createInterface } = require('node:readline');

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => undefined);
const processes = new Set();
const directories = new Set();

createInterface({ input: process.stdin })
  .on('line', (line) => {
    if (line.startsWith('+')) processes.add(Number(line.slice(1)));
    else if (line.startsWith('-')) processes.delete(Number(line.slice(1)));
    else if (line.startsWith('! ')) directories.add(line.slice(2));
    else if (line.startsWith('= ')) directories.delete(line.slice(2));
  })
  .on('close', () => {
    for (const pid of processes) {
      try {
        process.kill(pid, 'SIGKILL'); // SIGKILL also ends a stopped process.
      } catch {
        // The process has already exited.
      }
    }
    // The databases of killed nodes shut down on their own, and keep writing until then.
    setTimeout(
      () => {
        for (const directory of directories)
          rmSync(directory, { recursive: true, force: true, maxRetries: 20, retryDelay: 250 });
      },
      1_000 * Math.sign(processes.size),
    );
  });
