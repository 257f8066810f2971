/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, postedBodies, problem, renderPage } from '../../../test/render-page';
import type { ApiSchemas } from '../../api/client';
import { JsonText } from '../../json/json-text';
import { Notices } from '../../ui/notices';
import type { ImportPlan } from './import-plan';
import { ImportPreview } from './import-preview';

const update = (key: string, before = '"old"', after = '"new"'): ApiSchemas['DryRunItemDto'] => ({
  projectId: 'shop',
  key,
  operation: 'update',
  version: 2,
  previousVersion: 1,
  previousSchema: null,
  schema: null,
  changes: [{ pointer: '/password', kind: 'changed', before: new JsonText(before), after: new JsonText(after) }],
  errors: [],
});

function renderPreview(...batches: ImportPlan['batches']) {
  mockApi({
    'GET /v1/projects/shop': { id: 'shop', name: 'shop', parentId: null, environment: null },
    'GET /v1/projects/shop/protection': { approvals: 0 },
    'GET /v1/projects/shop/instances': { items: [], unreachableNodes: [] },
    'POST /v1/projects/shop/import?onConflict=replace': problem(409, 'version-conflict', { changesets: ['first'] }),
  });
  const plan: ImportPlan = {
    projectId: 'shop',
    json: '{"format":1,"configs":{"a":{"content":1},"b":{"content":2},"unchanged":{"content":3}}}',
    warnings: [],
    writeWarnings: [],
    linkedConfigs: [],
    onConflict: 'replace',
    batches,
    newSchemas: [],
    configCount: batches.flat().length,
  };
  const onClose = jest.fn();
  return {
    onClose,
    ...renderPage(
      <>
        <ImportPreview plan={plan} onBack={onClose} onClose={onClose} />
        <Notices />
      </>,
    ),
  };
}

describe('the preview of an import', () => {
  afterEach(() => jest.restoreAllMocks());

  it('tells a template from the same value as plain data', () => {
    renderPreview([
      update('a', '1', '{"$template":"a"}'),
      { ...update('b', '1', '{"$template":"b"}'), isPlainData: true },
    ]);
    expect(screen.getAllByText(/template/).map(({ textContent }) => textContent)).toEqual([
      'template "a"',
      '{"$template":"b"}',
    ]);
  });

  it('sends only the previewed configs with their versions, and explains a conflict', async () => {
    const { user } = renderPreview([update('a'), { ...update('b'), operation: 'create', previousVersion: null }]);
    const button = () => screen.getByRole('button', { name: 'Import' });
    await waitFor(() => expect(button()).toHaveProperty('disabled', false));
    await user.click(button());
    await screen.findByText(/^Some configs changed after you opened this preview/);
    expect(postedBodies('/import?onConflict=replace')).toEqual([
      { format: 1, configs: { a: { content: 1, expectedVersion: 1 }, b: { content: 2, expectedVersion: null } } },
    ]);
  });

  it('reports a partial import and stays open', async () => {
    const { user, onClose } = renderPreview([update('a')], [update('b')]);
    const button = () => screen.getByRole('button', { name: 'Import' });
    await waitFor(() => expect(button()).toHaveProperty('disabled', false));
    await user.click(button());
    await screen.findByText(/^Partly imported: 1 of 2 changesets/);
    expect(onClose).not.toHaveBeenCalled();
  });
});
