/** Usage: `node test/model/run-seeds.cjs FIRST_SEED STEPS`. Faster than Jest, and continues after a failure. */
require('./register.cjs');
const { releaseTestServer, useTestServer } = require('../support/postgres/postgres-server.ts');
const { ControlledNode } = require('./node.ts');
const { runSequence, stepsPerSequence } = require('./run-sequence.ts');

const print = (line) => process.stdout.write(`${line}\n`);

async function run(firstSeed, stepCount) {
  const seeds = Array.from({ length: Math.ceil(stepCount / stepsPerSequence) }, (_, offset) => firstSeed + offset);
  if (seeds.length === 0 || !Number.isInteger(firstSeed)) throw new Error('Usage: run-seeds.cjs FIRST_SEED STEPS');
  const failed = [];
  const node = await ControlledNode.start();
  try {
    for (const seed of seeds) {
      const report = await runSequence(node, seed);
      if (report === undefined) continue;
      print(`${report}\n`);
      failed.push(seed);
    }
  } finally {
    await node.close();
  }
  const agreed = (seeds.length - failed.length) * stepsPerSequence;
  print(`Seeds ${firstSeed}-${seeds.at(-1)}: ${agreed} steps agreed; failed seeds: ${failed.join(', ') || 'none'}`);
  if (failed.length > 0) process.exitCode = 1;
}

// oxlint-disable-next-line react/rules-of-hooks -- `useTestServer` sets up PostgreSQL; it is not a React hook.
useTestServer()
  .then(() => run(Number(process.argv[2]), Number(process.argv[3])))
  .catch((error) => {
    process.stderr.write(`${error.stack}\n`);
    process.exitCode = 1;
  })
  .finally(releaseTestServer);
