/** Usage: `node run-protection-mutants.cjs [name filter]`. Runs the unmodified sources and then each mutant. */
const { load } = require('../sim/register.cjs');
const { run } = require('./protection-mutants.ts');

run(load, process.argv[2]).catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
