import {
  findInstancesWithoutAgent,
  mergeProcessViews,
  type ProcessView,
  sampleProcesses,
  selectProcesses,
} from './process-views.rules';

const aView = (fields: Partial<ProcessView>): ProcessView => ({
  app: 'web',
  instance: 'pod',
  client: 'a',
  group: '',
  startedAt: 0,
  lastSeenAt: 10,
  isConnected: true,
  hasLeft: false,
  keys: null,
  streamedAt: 0,
  placedAt: null,
  report: null,
  failures: [],
  heldCandidateAt: null,
  ...fields,
});

it('takes the place of a process from the node with its latest stream', () => {
  const views = [aView({ isConnected: false, placedAt: 1 }), aView({ streamedAt: 5 })];
  for (const ordered of [views, views.toReversed()])
    expect(mergeProcessViews(ordered)).toMatchObject([{ isConnected: true, placedAt: null }]);
});

it('forgets the pending configs that only the node with an earlier stream has', () => {
  const earlier = aView({ isConnected: true, lastSeenAt: 20, unreadKeys: ['menu'] });
  const [merged] = mergeProcessViews([earlier, aView({ streamedAt: 5 })]);
  expect(merged?.unreadKeys).toBeUndefined();
});

it('counts a report to another node only if the process has had a stream', () => {
  const report = { at: 9, window: 1, change: 1, used: [] };
  const reported = aView({ isConnected: false, streamedAt: null, keys: [], report });
  expect(mergeProcessViews([reported])).toEqual([]);
  expect(mergeProcessViews([reported, aView({ placedAt: 1 })])).toMatchObject([{ placedAt: 1, report }]);
});

it('keeps reporters, ended processes and failures in the sample of a large app', () => {
  const notable = [
    aView({ placedAt: 1 }),
    aView({ isConnected: false }),
    aView({ failures: [{ key: 'menu', kind: 'parse', at: 1 }] }),
  ];
  const sample = sampleProcesses([...Array.from({ length: 100 }, () => aView({ startedAt: 5 })), ...notable]);
  expect(sample).toHaveLength(22);
  expect(sample).toEqual(expect.arrayContaining(notable));
});

it('finds the agent of a reporter that the sample of another node has left out', () => {
  const agents = Array.from({ length: 50 }, (_, n) => aView({ instance: `pod-${n}`, client: 'agent', isAgent: true }));
  const sample = [...sampleProcesses(agents), aView({ instance: 'pod-49', placedAt: 1 })];
  expect(selectProcesses(agents, [], findInstancesWithoutAgent(sample))).toEqual([agents[49]]);
});

it('keeps a pending instance in the sample while many new processes start', () => {
  const old = aView({ instance: 'old', unreadKeys: ['menu'] });
  const started = Array.from({ length: 50 }, (_, n) => aView({ instance: `new-${n}`, startedAt: 5 }));
  const sample = sampleProcesses([...started, old]);
  expect([sample.includes(old), sample.length]).toEqual([true, 21]);
});
