import { describeLogTimeLead } from './log-time-lead';

it('reports a lead of log time only above a minute, in a readable unit', () => {
  const leads = [-5, 60, 61, 600, 7_200, 259_200].map(
    (seconds) => describeLogTimeLead(seconds * 1_000)?.match(/\d+ \w+/)?.[0],
  );
  expect(leads).toEqual([undefined, undefined, '61 seconds', '10 minutes', '2 hours', '3 days']);
});
