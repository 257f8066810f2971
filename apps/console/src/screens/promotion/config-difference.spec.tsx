/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { useState } from 'react';
import { renderPage } from '../../../test/render-page';
import { JsonText } from '../../json/json-text';
import type { Project } from '../../ui/project-family';
import { ConfigDifference } from './config-difference';
import type { Choice } from './differences';

const anEnvironment = (name: string) => ({ id: name, name, environment: name, parentId: 'shop' }) as Project;
const scope = { source: anEnvironment('staging'), target: anEnvironment('production'), canReadBase: true };
const aField = (pointer: string, isLeftOverride: boolean) => ({
  pointer,
  kind: 'changed' as const,
  before: new JsonText('1'),
  after: new JsonText('2'),
  isOlder: false,
  isLeftOverride,
  isRightOverride: true,
});

function Page() {
  const [choice, setChoice] = useState<Choice>();
  return (
    <ConfigDifference
      scope={scope}
      difference={{ key: 'app', fields: [aField('/kafka', true), aField('/retries', false)] }}
      choice={choice}
      preview={undefined}
      onChange={setChoice}
      conflictRemedy={null}
    />
  );
}

it('collapses a value that both sides override, and warns for as long as it is selected', async () => {
  const { user } = renderPage(<Page />);
  await user.click(screen.getByRole('checkbox', { name: /retries/ }));
  expect(screen.queryByRole('status')).toBeNull();
  expect(screen.queryByRole('checkbox', { name: /kafka/ })).toBeNull();

  const toggle = screen.getByRole('button', { name: '1 value that both override' });
  await user.click(toggle);
  await user.click(await screen.findByRole('checkbox', { name: /kafka/ }));
  await user.click(toggle);
  await screen.findByRole('button', { expanded: false });
  expect(screen.getByRole('status').textContent).toMatch(/^This replaces the override in production/);
});
