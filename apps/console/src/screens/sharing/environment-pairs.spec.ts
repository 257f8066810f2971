import type { Project } from '../../ui/project-family';
import { proposePairs } from './environment-pairs';

function project(id: string): Project {
  const [baseId = '', environment = null] = id.split('/');
  return { id, environment, parentId: environment === null ? null : baseId } as Project;
}

it('pairs environments with equal names and base with base, only in the chosen projects', () => {
  const sources = ['platform/production', 'platform', 'platform/staging'].map(project);
  const others = ['cart', 'cart/production', 'cart/qa', 'fraud', 'fraud/production'].map(project);
  const pairs = proposePairs(sources, ['cart'], [...sources, ...others]);
  expect(pairs.map(({ source, consumer }) => [source.id, consumer.id])).toEqual([
    ['platform', 'cart'],
    ['platform/production', 'cart/production'],
  ]);
});
