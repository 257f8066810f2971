import { toRestoreTargets } from './restore-targets';

const suspect = (at: string, projectId: string, ...keys: readonly string[]) => ({
  at,
  configs: keys.map((key) => ({ projectId, key })),
});

it('returns each config to just before its own oldest suspect', () => {
  const suspects = [
    suspect('2027-01-03T12:00:00.000Z', 'production', 'hosts', 'database'),
    suspect('2027-01-01T09:00:00.000Z', 'production', 'database'),
  ];
  expect(toRestoreTargets(suspects, ['production'])).toEqual([
    { projectId: 'production', keys: ['database'], at: '2027-01-01T08:59:59.999Z' },
    { projectId: 'production', keys: ['hosts'], at: '2027-01-03T11:59:59.999Z' },
  ]);
});

it('leaves the environments alone in which no app is failing', () => {
  expect(toRestoreTargets([suspect('2027-01-03T12:00:00.000Z', 'staging', 'hosts')], ['production'])).toEqual([]);
});
