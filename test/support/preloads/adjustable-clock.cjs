/**
 * Preloaded into a server of any release (`NODE_OPTIONS=--require`). Advances its clock by the number of milliseconds
 * in the file `CLOCK_AHEAD_FILE`.
 */
const { readFileSync } = require('node:fs');

const realNow = Date.now;
let aheadMs = 0;
// The file is briefly empty while it is being written.
const read = () => (aheadMs = Math.max(aheadMs, Number(readFileSync(process.env.CLOCK_AHEAD_FILE, 'utf8'))));
read();
setInterval(read, 100).unref();
Date.now = () => realNow() + aheadMs;
