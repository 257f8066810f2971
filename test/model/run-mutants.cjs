/** Usage: `node test/model/run-mutants.cjs [name filter]`. Fails unless the model test detects each mutant. */
const { load } = require('./register.cjs');
const { releaseTestServer, useTestServer } = require('../support/postgres-server.ts');
const { mutants } = require('./mutants.ts');

const maxSteps = Number(process.env.MODEL_STEPS ?? 20_000);

/** Returns the report of the first sequence that fails. */
async function findFailure(mutant, firstSeed, stepCount) {
  const { runSequences } = load(require.resolve('./run-sequence.ts'), mutant);
  const node = await require('./node.ts').ControlledNode.start();
  try {
    return await runSequences(node, firstSeed, stepCount);
  } finally {
    await node.close();
  }
}

async function run(only = '') {
  await useTestServer();
  try {
    for (const mutant of mutants.filter(({ name }) => name.includes(only))) {
      const report = await findFailure(mutant, 1, maxSteps);
      const seed = report && Number(/^Seed (\d+)/.exec(report)[1]);
      // A sequence that also fails without the mutant proves nothing.
      const isDetected = report !== undefined && (await findFailure(null, seed, 1)) === undefined;
      process.stdout.write(`${isDetected ? `detected by seed ${seed}` : 'NOT DETECTED'}: ${mutant.name}\n`);
      if (!isDetected) process.exitCode = 1;
    }
  } finally {
    await releaseTestServer();
  }
}

run(process.argv[2]).catch((error) => {
  process.stderr.write(`${error.stack}\n`);
  process.exitCode = 1;
});
