/** Usage: `node test/model/run-mutants.cjs [name filter]`. Fails unless the model test detects each mutant. */
const { load } = require('./register.cjs');
const { releaseTestServer, useTestServer } = require('../support/postgres/postgres-server.ts');
const { mutants } = require('./mutants.ts');

const maxSteps = Number(process.env.MODEL_STEPS ?? 50_000);
const print = (line) => process.stdout.write(`${line}\n`);

/** Reloads the server with the mutant, or with none, and runs the action on a new node. */
async function withNode(mutant, action) {
  const { ControlledNode } = load(require.resolve('./node.ts'), mutant);
  const { runSequences } = require('./run-sequence.ts');
  const node = await ControlledNode.start();
  try {
    return await action((seed, stepCount, stride) => runSequences(node, seed, stepCount, stride));
  } finally {
    await node.close();
  }
}

async function run(filter = '') {
  const seeds = new Set();
  for (const mutant of mutants.filter(({ name }) => new RegExp(filter).test(name))) {
    const report = await withNode(mutant, (runFrom) => runFrom(mutant.seed, maxSteps, mutant.stride));
    const seed = report && Number(/^Seed (\d+)/.exec(report)[1]);
    print(`${report ? `detected by seed ${seed}` : 'NOT DETECTED'}: ${mutant.name}`);
    if (report) seeds.add(seed);
    else process.exitCode = 1;
  }
  // A sequence that also fails without the mutant proves nothing.
  await withNode(null, async (runFrom) => {
    for (const seed of seeds) {
      const report = await runFrom(seed, 1);
      if (report) throw new Error(`Without a mutant: ${report}`);
    }
  });
}

// oxlint-disable-next-line react/rules-of-hooks -- `useTestServer` sets up PostgreSQL; it is not a React hook.
useTestServer()
  .then(() => run(process.argv[2]))
  .catch((error) => {
    process.stderr.write(`${error.stack}\n`);
    process.exitCode = 1;
  })
  .finally(releaseTestServer);
