/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../../test/render-page';
import type { Project } from '../../ui/project-family';
import { usePromotionTargets } from './use-promotion-targets';

const environments = [
  { id: 'shop', environment: null, canEdit: true },
  { id: 'staging', environment: 'staging', canEdit: true },
  { id: 'production', environment: 'production', canEdit: false },
];
const base = { id: 'shop' } as Project;
const accessible = environments.map(({ id }) => ({ id }) as Project);
const family = { name: 'Shop', current: base, parent: base, accessible, inaccessible: [], hasEnvironments: true };

const Targets = () => usePromotionTargets(family).map(({ id }) => <li key={id}>{id}</li>);

describe('usePromotionTargets', () => {
  afterEach(() => jest.restoreAllMocks());

  it('returns the environments that the server reports as editable', async () => {
    mockApi({ 'GET /v1/projects/shop/values/revision': { revision: '1', environments } });
    const items = await renderPage(<Targets />).findAllByRole('listitem');
    expect(items.map(({ textContent }) => textContent)).toEqual(['staging']);
  });
});
