/** `node planted-agreements.cjs [part of a name]` runs the unmodified sources and then each mutant. */
const { load } = require('../sim/register.cjs');
const { run } = require('./planted-agreements.ts');

run(load, process.argv[2]).catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
