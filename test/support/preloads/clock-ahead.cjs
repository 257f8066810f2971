/** Runs the built server with its clock ahead by `CLOCK_AHEAD_MS`. */
const { join } = require('node:path');

const realNow = Date.now;
const aheadMs = Number(process.env.CLOCK_AHEAD_MS);
Date.now = () => realNow() + aheadMs;
require(join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js'));
