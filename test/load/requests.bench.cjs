/** Loads the sources twice: unchanged, and with the project protection check removed. */
const { load } = require('../sim/register.cjs');
const { run } = require('./requests.bench.ts');

run(load, __filename, process.argv[2]);
