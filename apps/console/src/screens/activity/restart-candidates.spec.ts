import type { Activity } from '../../api/activity';
import { findRestartCandidates } from './restart-candidates';

const change = (index: number, projectId: string, reason?: string) =>
  ({
    index,
    places: [{ projectId }],
    items: [{ projectId, key: 'db' }],
    health: { state: 'unknown', apps: [{ reason }] },
  }) as unknown as Activity;

const changes = [change(3, 'shop', 'not-read'), change(2, 'blog', 'too-little-work'), change(1, 'shop', 'not-read')];
const listIndexes = (isSingleProject: boolean): readonly number[] =>
  [...findRestartCandidates(changes, { isSingleProject })].flatMap(([index, configs]) =>
    configs.length > 0 ? index : [],
  );

it('marks only the latest change of a config', () => {
  expect(listIndexes(true)).toEqual([3, 2]);
});

it('skips the projects without a hint in the feed of all projects', () => {
  expect(listIndexes(false)).toEqual([3]);
});
