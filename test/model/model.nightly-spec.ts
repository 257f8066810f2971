import { ControlledNode } from './node';
import { runSequence } from './run-sequence';

/** These seeds have found bugs in the server or the model. A change of the generators gives them other steps. */
const regressionSeeds = [
  10_068, 10_729, 10_784, 11_206, 1_798_423_647, 1_798_482_465, 1_798_512_120, 1_798_528_508, 1_798_529_148,
  1_798_529_659, 1_798_552_607, 1_798_552_913, 1_798_553_473, 1_798_553_596, 1_798_566_877, 1_798_566_966,
  1_798_574_768, 1_798_589_860, 1_798_612_613, 1_798_626_082, 1_798_687_967,
];

let node: ControlledNode;
beforeAll(async () => void (node = await ControlledNode.start()));
afterAll(() => node.close());

it.each(regressionSeeds)('a node agrees with the reference model after every step of sequence %i', async (seed) => {
  const report = await runSequence(node, seed);
  if (report !== undefined) throw new Error(report);
});
