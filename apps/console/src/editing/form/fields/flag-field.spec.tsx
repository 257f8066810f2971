/** @jest-environment ./apps/console/test/browser.cjs */
import { cleanup, fireEvent, screen } from '@testing-library/react';
import { type JsonValue, tokensOf, valueAt } from '@config-guardian/values';
import {
  findDisagreements,
  flagConfigs,
  type FlagVector,
  wellFormedVectors,
} from '../../../../../../test/conformance/flag-vectors';
import { renderPage } from '../../../../test/render-page';
import { Subject } from '../../../api/subject';
import type { JsonNode } from '../../../json/json-tree';
import { EditedDocument } from '../../document/edited-document';
import { ConfigForm } from '../config-form';
import type { ErrorsByPointer } from '../form-context';

function renderConfig(key: string, content: unknown, isReadOnly = true): EditedDocument {
  const document = new EditedDocument(JSON.stringify(content));
  const root = document.view.get().parsed.root as JsonNode;
  const errors = new Subject<ErrorsByPointer>(new Map());
  cleanup();
  renderPage(
    <ConfigForm
      document={document}
      root={root}
      schema={undefined}
      errors={errors}
      isReadOnly={isReadOnly}
      configKey={key}
    />,
  );
  return document;
}

/** Renders a config that has only the vector's flag, and types the ID into its tester. */
function testId({ path, id }: FlagVector): boolean {
  const [key = '', ...tokens] = tokensOf(`/${path}`) ?? [];
  const flag = valueAt(flagConfigs[key] as JsonValue, tokens);
  renderConfig(
    key,
    tokens.reduceRight<unknown>((value, token) => ({ [token]: value }), flag),
  );
  fireEvent.change(screen.getByLabelText('Test an ID'), { target: { value: id } });
  return screen.getByText(/^(On|Off) for this ID$/).textContent === 'On for this ID';
}

it('tests IDs as the shared vectors say', async () => {
  // A plain boolean has only a switch.
  const vectors = wellFormedVectors.filter(({ path, id }) => id && path !== 'flags/off');
  expect(await findDisagreements(testId, vectors)).toEqual([]);
});

it('says that a malformed flag is off', () => {
  renderConfig('flags', { second: { $flag: { enabled: true, percentage: 10 } } });
  expect(screen.getByRole('alert').textContent).toMatch(/^second is malformed, so it is off for everyone/);
});

describe('whitespace around an ID', () => {
  const renderDenied = (...deny: readonly string[]) => {
    const document = renderConfig('flags', { beta: { $flag: { enabled: true, deny } } }, false);
    return (): unknown => JSON.parse(document.text).beta.$flag.deny;
  };

  it('is trimmed from typed IDs', () => {
    const deniedIds = renderDenied();
    fireEvent.change(screen.getByLabelText('Always off for'), { target: { value: 'acme \n\u200bAda Lovelace\t' } });
    expect(deniedIds()).toEqual(['acme', 'Ada Lovelace']);
  });

  it('is pointed out in stored IDs, and removed on request', () => {
    const deniedIds = renderDenied('acme ', 'globex');
    expect(deniedIds()).toEqual(['acme ', 'globex']);
    fireEvent.click(screen.getByRole('button', { name: 'Remove the whitespace' }));
    expect(deniedIds()).toEqual(['acme', 'globex']);
  });
});
