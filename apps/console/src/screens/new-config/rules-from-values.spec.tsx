/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { answer, draw } from '../../../test/draw';
import type { Placed } from '../../json/json-tree';
import { parseJson } from '../../json/json-tree';
import { RulesFromValues } from './rules-from-values';

describe('SchemaGenerator', () => {
  afterEach(() => jest.restoreAllMocks());

  it('keeps edits to the generated schema across a reload, until the values change', async () => {
    answer({});
    const open = (values: string) => {
      const Page = () => (
        <RulesFromValues
          projectId="shop"
          name="app"
          place={{ projectId: 'rules of shop', key: 'app' }}
          values={parseJson(values).root as Placed}
          about=""
        >
          {({ text }) => <output>{text}</output>}
        </RulesFromValues>
      );
      const routeTree = createRootRoute({ component: Page });
      return draw(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
    };
    const isRequired = async (): Promise<boolean> =>
      (await screen.findByRole<HTMLInputElement>('checkbox', { name: 'port is required' })).checked;

    const first = open('{"port":80}');
    expect(await isRequired()).toBe(true);
    await first.user.click(screen.getByRole('checkbox', { name: 'port is required' }));
    first.unmount();
    const second = open('{"port":80}');
    expect(await isRequired()).toBe(false);
    second.unmount();
    open('{"port":80,"host":"shop"}');
    expect(await isRequired()).toBe(true);
  });
});
