/**
 * Preloaded into the server and its threads (`NODE_OPTIONS=--require`). Once a file `fail-next-sync` exists next to
 * DATA_DIR, the next fdatasync fails as on a broken disk. Later ones succeed, as they also do on a real disk.
 */
const fs = require('node:fs');
const { dirname, join } = require('node:path');

const triggerFile = join(dirname(process.env.DATA_DIR), 'fail-next-sync');
const { fdatasyncSync } = fs;

fs.fdatasyncSync = (descriptor) => {
  if (!fs.existsSync(triggerFile)) return fdatasyncSync(descriptor);
  fs.rmSync(triggerFile);
  throw Object.assign(new Error('EIO: i/o error, fdatasync'), { errno: -5, code: 'EIO', syscall: 'fdatasync' });
};
