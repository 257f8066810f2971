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

  it('warns about each secret that becomes plain text, also in configs that are not shown yet', () => {
    const secret = '{"$secret":"db"}';
    const template = '{"$template":"{{secret db}}"}';
    const others = Array.from({ length: 20 }, (_, n) => update(`other-${n}`));
    renderPreview([...others, update('db', secret), update('kept', secret, template), update('url', template)]);
    const warning = screen.getByRole('alert', { name: 'This replaces a secret with plain text' });
    expect(warning.textContent).toContain('value of db › password, url › password, and the history');
  });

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

  it('warns about new {cipher} values', () => {
    renderPreview([update('db', '{"old":"{cipher}1"}', '{"old":"{cipher}1","new":"{cipher}2"}')]);
    const warning = screen.getByRole('alert', { name: '{cipher} values are not decrypted' });
    expect(warning.textContent).toContain('get db › password › new still encrypted');
  });

  it('shows which field hides another from Spring clients', () => {
    renderPreview([{ ...update('a'), springWarnings: ['Spring clients get only /a.b.'] }]);
    expect(screen.queryByText('Spring clients get only /a.b.')).not.toBeNull();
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
