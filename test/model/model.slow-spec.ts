import { ControlledNode } from './node';
import { runSequence, runSequences } from './run-sequence';

const firstSeed = 1;
const stepCount = 75;
/** Seed 56 promotes after a secret rotation. Together, these seeds must reach all of `retentionSteps`. */
const retentionSeeds = [21, 56, 63, 70];
/** It also has retention. */
const linkSeed = 1_064;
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
  let node: ControlledNode;
  beforeAll(async () => void (node = await ControlledNode.start()));
  afterAll(() => node.close());

  it('agrees with the reference model after every step of random sequences of writes', async () => {
    const report = await runSequences(node, firstSeed, stepCount);
    if (report !== undefined) throw new Error(report);
  });

  it('agrees with it when fields are promoted', async () => {
    const steps: string[] = [];
    expect(await runSequence(node, 17, steps)).toBeUndefined();
    expect(steps.join('\n')).toMatch(/promote \/.* from /);
  });

  it('agrees with it when secrets are protected and approvers are listed', async () => {
    const steps: string[] = [];
    expect(await runSequence(node, 11, steps)).toBeUndefined();
    expect(steps.join('\n')).toMatch(/with secrets.* -> 200[^]*approve rotation .* -> 200/);
  });

  it('agrees with it when risks are refused and accepted', async () => {
    const steps: string[] = [];
    for (const seed of [13, 39]) expect(await runSequence(node, seed, steps)).toBeUndefined();
    expect(steps.join('\n')).toMatch(/: accept plain-password/);
    expect(steps.join('\n')).toMatch(/: do not accept /);
  });

  it('agrees with it when configs are linked, and each copy equals its source', async () => {
    const steps: string[] = [];
    expect(await runSequence(node, linkSeed, steps)).toBeUndefined();
    expect(steps.join('\n')).toMatch(/: link .* -> 200[^]*erase versions .* -> 200/);
  });

  it('agrees with it when a copy is unlinked and kept', async () => {
    const steps: string[] = [];
    expect(await runSequence(node, 92, steps)).toBeUndefined();
    expect(steps.join('\n')).toMatch(/unlink and keep .* -> 204/);
  });

  it('gives the same results after pruning and erasure, or reports that a version is gone', async () => {
    const steps: string[] = [];
    for (const seed of retentionSeeds) {
      const report = await runSequence(node, seed, steps);
      if (report !== undefined) throw new Error(report);
    }
    expect(retentionSteps.filter((pattern) => !pattern.test(steps.join('\n')))).toEqual([]);
  });
});
