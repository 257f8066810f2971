import { ControlledNode } from './node';
import { runSequences } from './run-sequence';

const firstSeed = 1;
const stepCount = 2_000;

describe('a node', () => {
  it(
    'agrees with the reference model after every step of random sequences of writes',
    async () => {
      const node = await ControlledNode.start();
      try {
        const report = await runSequences(node, firstSeed, stepCount);
        if (report !== undefined) throw new Error(report);
      } finally {
        await node.close();
      }
    },
    300_000 + stepCount * 500,
  );
});
