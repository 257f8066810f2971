/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { useState } from 'react';
import { answer, draw } from '../../../test/draw';
import type { Shapes } from '../../api/client';
import { ConfigEditing } from '../../document/config-editing';
import { JsonText } from '../../json/json-text';
import { PublishRules } from './publish-rules';

const path = '/v1/projects/shop';
const present = { projectId: 'shop', key: 'app', schemaId: 'any', version: 1 };
const current = { ...present, content: new JsonText('{"port":80}') } as Shapes['ConfigDto'];
const node = {
  [`GET ${path}/protection`]: { approvals: 0, undoHours: 24, emergency: 'admin' },
  [`GET ${path}/permissions`]: { role: 'admin', isAdmin: false, permissions: [] },
  [`GET ${path}/instances`]: { items: [], unreachableNodes: [] },
  'POST /v1/schemas': { id: 'made', version: 1, content: {} },
  'PUT /v1/schemas/made': { id: 'made', version: 2, content: {} },
};
const published = { [`PUT ${path}/configs/app`]: { ...present, schemaId: 'made', version: 2, content: { port: 80 } } };

describe('PublishWithSchema', () => {
  afterEach(() => jest.restoreAllMocks());

  /** The writes that the console has sent. */
  const written = (): readonly unknown[] =>
    jest.mocked(fetch).mock.calls.flatMap(([url, { method = 'GET', body } = {}]) => {
      const name = `${method} ${String(url).replace(/^.*\/v1/, '')}`;
      return method === 'GET' ? [] : [[name, JSON.parse(String(body)) as unknown]];
    });

  it('reports a saved schema when publishing fails, and retries only the missing steps', async () => {
    answer(node);
    const editing = new ConfigEditing({ projectId: 'shop', key: 'app' }, current);
    const closed = jest.fn();
    const config = { current, editing, text: editing.document.text, base: editing.base.get(), onClose: closed };
    const Page = () => {
      const [text, setText] = useState('{"type":"object"}');
      return (
        <>
          <button type="button" onClick={() => setText('{}')}>
            Loosen
          </button>
          <PublishRules
            {...config}
            rules={{ name: 'app', text, owner: 'shop', hindrance: undefined, onStored: () => undefined }}
          />
        </>
      );
    };
    const { user } = draw(<Page />);
    const press = async () => user.click(await screen.findByRole('button', { name: 'Publish with this schema' }));
    const storing = ['POST /schemas', { name: 'app', content: { type: 'object' }, projectId: 'shop' }];
    const change = { content: { port: 80 }, expectedVersion: 1, schemaId: 'made' };
    const publishing = ['PUT /projects/shop/configs/app', change];

    await press();
    expect((await screen.findByText(/^The schema was saved/)).textContent).toContain('app does not use it yet');
    await press();
    await waitFor(() => expect(written()).toEqual([storing, publishing, publishing]));
    expect(closed).not.toHaveBeenCalled();

    answer({ ...node, ...published });
    await user.click(screen.getByRole('button', { name: 'Loosen' }));
    await press();
    await waitFor(() => expect(closed).toHaveBeenCalledTimes(1));
    const changing = ['PUT /schemas/made', { name: 'app', content: {}, projectId: 'shop', expectedVersion: 1 }];
    expect(written().slice(-2)).toEqual([changing, publishing]);
  });
});
