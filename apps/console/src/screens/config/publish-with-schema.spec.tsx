/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { mockApi, renderPage } from '../../../test/render-page';
import type { ApiSchemas } from '../../api/client';
import { EditSession } from '../../editing/document/edit-session';
import { JsonText } from '../../json/json-text';
import { PublishWithSchema } from './publish-with-schema';

const path = '/v1/projects/shop';
const configFields = { projectId: 'shop', key: 'app', schemaId: 'any', version: 1 };
const current = { ...configFields, content: new JsonText('{"port":80}') } as ApiSchemas['ConfigDto'];
const routes = {
  [`GET ${path}/protection`]: { approvals: 0, undoHours: 24, emergency: 'admin' },
  [`GET ${path}/permissions`]: { role: 'admin', isAdmin: false, permissions: [] },
  [`GET ${path}/instances`]: { items: [], unreachableNodes: [] },
  'POST /v1/schemas': { id: 'new-schema', version: 1, content: {} },
  'PUT /v1/schemas/new-schema': { id: 'new-schema', version: 2, content: {} },
};
const published = {
  [`PUT ${path}/configs/app`]: { ...configFields, schemaId: 'new-schema', version: 2, content: { port: 80 } },
};

describe('PublishWithSchema', () => {
  afterEach(() => jest.restoreAllMocks());

  /** The writes that the console has sent. */
  const sentWrites = (): readonly unknown[] =>
    jest.mocked(fetch).mock.calls.flatMap(([url, { method = 'GET', body } = {}]) => {
      const name = `${method} ${String(url).replace(/^.*\/v1/, '')}`;
      return method === 'GET' ? [] : [[name, JSON.parse(String(body)) as unknown]];
    });

  it('reports a saved schema when publishing fails, and retries only the missing steps', async () => {
    mockApi(routes);
    const editSession = new EditSession({ projectId: 'shop', key: 'app' }, current);
    const onClose = jest.fn();
    const sharedProps = {
      current,
      editSession,
      text: editSession.document.text,
      base: editSession.base.get(),
      onClose,
    };
    const Page = () => {
      const [text, setText] = useState('{"type":"object"}');
      return (
        <>
          <button type="button" onClick={() => setText('{}')}>
            Loosen
          </button>
          <PublishWithSchema
            {...sharedProps}
            generated={{ name: 'app', text, owner: 'shop', disabledReason: undefined }}
          />
        </>
      );
    };
    const { user } = renderPage(<Page />);
    const clickPublish = async () =>
      user.click(await screen.findByRole('button', { name: 'Publish with this schema' }));
    const createSchema = ['POST /schemas', { name: 'app', content: { type: 'object' }, projectId: 'shop' }];
    const change = { content: { port: 80 }, expectedVersion: 1, schemaId: 'new-schema' };
    const publishConfig = ['PUT /projects/shop/configs/app', change];

    await clickPublish();
    expect((await screen.findByText(/^The schema was saved/)).textContent).toContain('app does not use it yet');
    await clickPublish();
    await waitFor(() => expect(sentWrites()).toEqual([createSchema, publishConfig, publishConfig]));
    expect(onClose).not.toHaveBeenCalled();

    mockApi({ ...routes, ...published });
    await user.click(screen.getByRole('button', { name: 'Loosen' }));
    await clickPublish();
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    const updateSchema = [
      'PUT /schemas/new-schema',
      { name: 'app', content: {}, projectId: 'shop', expectedVersion: 1 },
    ];
    expect(sentWrites().slice(-2)).toEqual([updateSchema, publishConfig]);
  });
});
