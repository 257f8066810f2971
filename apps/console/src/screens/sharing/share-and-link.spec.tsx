import { mockApi, renderPage } from '../../../test/render-page';
import { shareAndLink } from './share-and-link';

afterEach(() => jest.restoreAllMocks());

it.each([
  [true, 'linked'],
  [false, 'shared'],
])('reports what the server knows about a consumer that the user cannot link: %s, %s', async (isLinked, state) => {
  renderPage(null);
  mockApi({ 'PUT /v1/projects/infra/shares/kafka/shop': { isLinked } });
  const target = { sourceProjectId: 'infra', consumerId: 'shop', consumerName: 'Shop', canLink: false };
  expect(await shareAndLink('kafka', target)).toEqual({ consumerName: 'Shop', state });
});
