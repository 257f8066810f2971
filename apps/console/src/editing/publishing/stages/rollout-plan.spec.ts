import { describeReach } from './rollout-plan';

it.each([
  [[10, 50, 100], 600, 'Reaches 10% of the instances, then 50%, then all, in 20 minutes.'],
  [[5, 100], 3_600, 'Reaches 5% of the instances, then all, in 1 hour.'],
  [[100], 600, 'Reaches all instances in one step, and watches them for 10 minutes.'],
])('describes the stages %j of %i seconds each', (percents, seconds, sentence) => {
  expect(describeReach(percents.map((percent) => ({ percent, seconds })))).toBe(sentence);
});
