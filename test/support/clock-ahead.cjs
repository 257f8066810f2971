/** Runs the built server with its clock ahead by `CLOCK_AHEAD_MS`. */
const { join } = require('node:path');

const right = Date.now;
const aheadMs = Number(process.env.CLOCK_AHEAD_MS);
Date.now = () => right() + aheadMs;
require(join(process.cwd(), 'dist', 'apps', 'server', 'src', 'main.js'));
