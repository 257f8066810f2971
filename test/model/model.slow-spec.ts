import { ControlledNode } from './node';
import { runSequence, runSequences } from './run-sequence';

const firstSeed = 1;
const stepCount = 2_000;
/** These seeds have found bugs in the server. A change of the generators gives them other steps. */
const regressionSeeds = [10_068, 10_729, 10_784, 11_206];

describe('a node', () => {
  it(
    'agrees with the reference model after every step of random sequences of writes',
    async () => {
      const node = await ControlledNode.start();
      try {
        let report = await runSequences(node, firstSeed, stepCount);
        for (const seed of regressionSeeds) report ??= await runSequence(node, seed);
        if (report !== undefined) throw new Error(report);
      } finally {
        await node.close();
      }
    },
    300_000 + stepCount * 500,
  );
});
