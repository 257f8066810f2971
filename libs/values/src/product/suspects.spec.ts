import { describeDistanceFromOnset } from './suspects';

const failedAt = '2027-01-03T12:00:00Z';

it.each([
  ['published just before the failure', failedAt, undefined],
  ['published 84 seconds before the failure', '2027-01-03T11:58:36Z', undefined],
  ['published 9 minutes before the failure', '2027-01-03T11:51:10Z', undefined],
  ['first used at a restart 1 second before the failure', '2027-01-01T09:00:00Z', '2027-01-03T11:59:59Z'],
])('says that a suspect was %s', (expected, publishedAt, restartedAt) => {
  expect(describeDistanceFromOnset({ publishedAt, restartedAt, failedAt })).toBe(expected);
});
