/** Usage: `node run-database-mutants.cjs [name filter]`. Runs each scenario on the original sources, then with its mutant. */
const { load } = require('../../sim/register.cjs');
const { run } = require('./database-mutants.ts');

run(load, process.argv[2]).catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
