import { ControlledNode } from './node';
import { runSequence, runSequences } from './run-sequence';

const firstSeed = 1;
const stepCount = 2_000;
/** These seeds have found bugs in the server or the model. A change of the generators gives them other steps. */
const regressionSeeds = [
  10_068, 10_729, 10_784, 11_206, 1_798_423_647, 1_798_482_465, 1_798_512_120, 1_798_528_508, 1_798_529_148,
  1_798_529_659, 1_798_552_607, 1_798_552_913, 1_798_553_473, 1_798_553_596, 1_798_566_877, 1_798_566_966,
  1_798_574_768, 1_798_589_860, 1_798_612_613, 1_798_626_082, 1_798_687_967,
];
/** Seed 56 promotes after a secret rotation. Together, these seeds must reach all of `retentionSteps`. */
const retentionSeeds = [21, 56, 63, 70];
const retentionSteps = [
  /^prune \[version/m,
  /erase versions .* -> 200/,
  /erase versions .* -> 409/,
  /undo change .* -> 410/,
  /roll back .* -> 410/,
  /^read .* -> 410/m,
  /^read .* -> 200/m,
];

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

  it('gives the same results after pruning and erasure, or reports that a version is gone', async () => {
    const node = await ControlledNode.start();
    const steps: string[] = [];
    try {
      for (const seed of retentionSeeds) {
        const report = await runSequence(node, seed, steps);
        if (report !== undefined) throw new Error(report);
      }
    } finally {
      await node.close();
    }
    expect(retentionSteps.filter((pattern) => !pattern.test(steps.join('\n')))).toEqual([]);
  }, 500_000);
});
