/** @jest-environment ./apps/console/test/browser.cjs */
import { act, screen, within } from '@testing-library/react';
import { renderPage } from '../../../../test/render-page';
import { Subject, useSubject } from '../../../api/subject';
import { EditedDocument } from '../../document/edited-document';
import type { SchemaBundle } from '../../schema/schema-bundle';
import type { JsonNode } from '../../../json/json-tree';
import { ConfigForm } from '../config-form';
import { goToFirstError } from '../errors/first-error';
import type { ErrorsByPointer } from '../form-context';
import { locateErrors } from '../errors/locate-errors';

const rule = {
  oneOf: [
    { title: 'Redirect', type: 'object', required: ['from', 'to'], properties: { from: { type: 'string' }, to: {} } },
    { title: 'Block', type: 'object', required: ['ip'], properties: { ip: { type: 'string' } } },
  ],
};
const entry = (number: number): string => `{"from":"/old-${number}","to":"/new-${number}","weight":1.0}`;

describe('a list of objects', () => {
  const open = (count: number, schema: object = { type: 'array', items: {} }) => {
    const text = `{"rules": [${Array.from({ length: count }, (_, index) => entry(index + 1)).join(', ')}]}`;
    const document = new EditedDocument(text);
    const errors = new Subject<ErrorsByPointer>(new Map());
    const Form = () => {
      const { root } = useSubject(document.view).parsed;
      const bundle: SchemaBundle = { root: { properties: { rules: schema } }, referencedSchemas: [] };
      return (
        <ConfigForm document={document} root={root as JsonNode} schema={bundle} errors={errors} isReadOnly={false} />
      );
    };
    return { ...renderPage(<Form />), document, errors, text };
  };
  const row = (name: string) => screen.getByRole('button', { name });
  const rows = () =>
    within(screen.getByRole('table'))
      .getAllByRole('button')
      .map((each) => each.textContent);

  it('shows one row per entry and expands one at a time', async () => {
    const { user, document, text } = open(30);
    expect(rows()).toHaveLength(30);
    expect(screen.queryByRole('textbox', { name: 'to' })).toBeNull();
    await user.click(row('/old-17'));
    await user.type(screen.getByRole('textbox', { name: 'to' }), '!');
    expect(document.text).toBe(text.replace('"/new-17"', '"/new-17!"'));
    await user.keyboard('{Escape}');
    expect(screen.queryByRole('textbox', { name: 'to' })).toBeNull();
    expect(document.text).toContain('/new-17!');
  });

  it('filters by all search terms', async () => {
    const { user } = open(30);
    await user.type(screen.getByRole('searchbox', { name: 'Search in rules' }), 'NEW-2 old');
    expect(rows()).toEqual(['/old-2', ...Array.from({ length: 10 }, (_, index) => `/old-${20 + index}`)]);
    await user.type(screen.getByRole('searchbox'), ' nowhere');
    screen.getByText('No matches');
  });

  it('reorders entries by keyboard and keeps the focus on the moved row', async () => {
    const { user, document } = open(3);
    row('/old-1').focus();
    await user.keyboard('{Alt>}{ArrowDown}{/Alt}');
    expect(document.text).toBe(`{"rules": [${[2, 1, 3].map(entry).join(', ')}]}`);
    expect(globalThis.document.activeElement?.textContent).toBe('/old-1');
    await user.keyboard('{ArrowDown}');
    expect(globalThis.document.activeElement?.textContent).toBe('/old-3');
    await user.keyboard('{Alt>}{ArrowDown}{/Alt}');
    expect(document.text).toBe(`{"rules": [${[2, 1, 3].map(entry).join(', ')}]}`);
  });

  it('duplicates an entry exactly, expands the copy, and removes it', async () => {
    const { user, document, text } = open(2);
    await user.click(row('/old-1'));
    await user.click(screen.getByRole('button', { name: 'Duplicate' }));
    expect(document.text).toBe(`{"rules": [${[1, 1, 2].map(entry).join(', ')}]}`);
    await user.type(screen.getByRole('textbox', { name: 'from' }), '-copy');
    expect(rows()).toEqual(['/old-1', '/old-1-copy', '/old-2']);
    await user.click(screen.getByRole('button', { name: 'Remove rules 2' }));
    expect(document.text).toBe(text);
  });

  it('gives a new entry the fields of the last one if the schema defines none', async () => {
    const { user, document, text } = open(1, {});
    await user.click(screen.getByRole('button', { name: 'Add to rules' }));
    expect(document.text).toBe(text.replace('}]', '}, {"from":"","to":"","weight":0}]'));
  });

  it('asks for the type of a new entry', async () => {
    const { user, document } = open(1, { type: 'array', items: rule });
    await user.click(screen.getByRole('button', { name: 'Add to rules' }));
    await user.click(
      within(screen.getByRole('group', { name: 'Choose a type' })).getByRole('button', { name: 'Block' }),
    );
    await user.type(screen.getByRole('textbox', { name: 'ip' }), '192.0.2.1');
    expect(JSON.parse(document.text)).toMatchObject({ rules: [{ from: '/old-1' }, { ip: '192.0.2.1' }] });
  });

  it('jumps to an invalid field in a collapsed entry', () => {
    const { document, errors } = open(9);
    const contentErrors = [{ pointer: '/rules/6/to', keyword: 'minLength', message: 'must be longer' }];
    act(() => errors.set(locateErrors(document.view.get().parsed.root as JsonNode, contentErrors).byPointer));
    row('Invalid: /old-7');
    act(goToFirstError);
    expect(globalThis.document.activeElement).toBe(screen.getByRole('textbox', { name: 'to' }));
    screen.getByText('must be longer');
  });
});

describe('a nullable field', () => {
  it('can be set and cleared', async () => {
    const text = '{"port": null,  "rest": 1.50}';
    const document = new EditedDocument(text);
    const port = { anyOf: [{ type: 'integer' }, { type: 'null' }], default: null };
    const errors = new Subject<ErrorsByPointer>(new Map());
    const bundle: SchemaBundle = { root: { properties: { port } }, referencedSchemas: [] };
    const Form = () => {
      const { root } = useSubject(document.view).parsed;
      return (
        <ConfigForm document={document} root={root as JsonNode} schema={bundle} errors={errors} isReadOnly={false} />
      );
    };
    const { user } = renderPage(<Form />);
    await user.click(screen.getByRole('button', { name: 'Set value' }));
    await user.keyboard('8080');
    expect(document.text).toBe(text.replace('null', '8080'));
    await user.click(screen.getByRole('button', { name: 'Clear port' }));
    expect(document.text).toBe(text);
  });
});
