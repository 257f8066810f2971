import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { protectionMutations } from '../change-requests/protection-mutations';
import { drillMutations } from '../drills/drill-mutations';
import { rolloutMutations } from '../rollouts/rollout-mutations';
import {
  changesetsItemByItem,
  unboundedStaleness,
  unconfirmedFastReads,
  unconfirmedReads,
  unconfirmedWorkers,
} from './build-mutations';

// The mutated builds run only at night, and some only on some nights. This reports immediately that a change has outdated one.
it.each([
  changesetsItemByItem,
  unboundedStaleness,
  unconfirmedFastReads,
  unconfirmedReads,
  unconfirmedWorkers,
  ...drillMutations,
  ...protectionMutations,
  ...rolloutMutations,
])('the mutation $name matches the build exactly once', ({ file, original }) => {
  const matches = readFileSync(join('dist', file), 'utf8').split(original).length - 1;
  expect(matches).toBe(1);
});
