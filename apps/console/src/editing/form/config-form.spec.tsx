/** @jest-environment ./apps/console/test/browser.cjs */
import { act, screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import { Subject, useSubject } from '../../api/subject';
import { EditedDocument } from '../document/edited-document';
import { describeIncomplete } from '../document/incomplete-input';
import { Notices } from '../../ui/notices';
import type { SchemaBundle } from '../schema/schema-bundle';
import type { JsonNode } from '../../json/json-tree';
import { ConfigForm } from './config-form';
import type { ErrorsByPointer } from './form-context';
import { locateErrors } from './errors/locate-errors';

const schema = {
  type: 'object',
  required: ['host', 'port'],
  properties: {
    host: { type: 'string', title: 'Host' },
    port: { type: 'integer' },
    debug: { type: 'boolean' },
    level: { enum: ['info', 'warn'] },
    tags: { type: 'array', items: { type: 'string' } },
    limits: { type: 'object', properties: { cpu: { type: 'number' } } },
  },
};

describe('ConfigForm', () => {
  const open = (text: string, jsonSchema: object = schema, isNew = false) => {
    const document = new EditedDocument(text);
    const errors = new Subject<ErrorsByPointer>(new Map());
    const Form = () => {
      const { root } = useSubject(document.view).parsed;
      const bundle: SchemaBundle = { root: jsonSchema, referencedSchemas: [] };
      return (
        <ConfigForm
          document={document}
          root={root as JsonNode}
          schema={bundle}
          errors={errors}
          isReadOnly={false}
          isNew={isNew}
        />
      );
    };
    return { ...renderPage(<Form />), document, errors };
  };

  it('renders a field for each schema type, and each field edits only its own value', async () => {
    const { user, document } = open(
      '{ "host": "a",  "port": 80, "debug": false, "level": "info", "tags": ["x"], "limits": {"cpu": 1.50} }',
    );
    await user.type(screen.getByLabelText('Host'), 'b');
    await user.clear(screen.getByLabelText('port'));
    await user.type(screen.getByLabelText('port'), '8080');
    await user.click(screen.getByRole('switch', { name: 'debug' }));
    await user.selectOptions(screen.getByRole('combobox', { name: 'level' }), 'warn');
    expect(document.text).toBe(
      '{ "host": "ab",  "port": 8080, "debug": true, "level": "warn", "tags": ["x"], "limits": {"cpu": 1.50} }',
    );
  });

  describe('a new value with no type in the schema', () => {
    type User = ReturnType<typeof open>['user'];
    const add = async (user: User, name: string, type?: string): Promise<void> => {
      await user.click(screen.getByRole('button', { name: 'Add field' }));
      await user.keyboard(name);
      if (type) await user.selectOptions(screen.getByLabelText('Field type'), type);
      await user.click(screen.getByRole('button', { name: 'Add' }));
    };

    it('infers the type from the input', async () => {
      const { user, document } = open('{}', {});
      for (const [name, typed] of Object.entries({ a: 'false', b: '3000', c: '1.2.3', d: '007', e: 'True' })) {
        await add(user, name);
        await user.keyboard(typed);
      }
      expect(JSON.parse(document.text)).toEqual({ a: false, b: 3000, c: '1.2.3', d: '007', e: true });
    });

    it('stays a string if the user chooses Text, before or after typing', async () => {
      const { user, document } = open('{}', {});
      await add(user, 'zip', 'Text');
      await user.keyboard('10115');
      await add(user, 'version');
      await user.keyboard('1.10');
      await user.selectOptions(screen.getByLabelText('Type of version'), 'Text');
      await user.type(screen.getByLabelText('version'), '1');
      expect(JSON.parse(document.text)).toEqual({ zip: '10115', version: '1.101' });
    });

    it('infers only types that the schema allows', async () => {
      const { user, document } = open('{}', { additionalProperties: { type: ['string', 'boolean'] } });
      for (const typed of ['false', '3000']) {
        await add(user, `is ${typed}`);
        await user.keyboard(typed);
      }
      expect(JSON.parse(document.text)).toEqual({ 'is false': false, 'is 3000': '3000' });
    });

    it("infers the type of a list's first item from the input, and of later items from their siblings", async () => {
      const { user, document } = open('{"ports": [], "zips": ["a"]}', {});
      for (const list of ['ports', 'zips']) {
        await user.click(screen.getByRole('button', { name: `Add to ${list}` }));
        await user.keyboard('3000');
      }
      expect(JSON.parse(document.text)).toEqual({ ports: [3000], zips: ['a', '3000'] });
    });

    it("infers the type of a new config's content from the input", async () => {
      const { user, document } = open('""', {}, true);
      await user.type(screen.getByLabelText('Value'), 'false');
      expect(document.text).toBe('false');
    });

    it('replaces the initial 0 of a number', async () => {
      const { user, document } = open('{"retries": 0}', {});
      await add(user, 'timeout', 'Number');
      await user.keyboard('3000');
      await user.type(screen.getByLabelText('retries'), '5');
      expect(JSON.parse(document.text)).toEqual({ retries: 5, timeout: 3000 });
    });
  });

  it('keeps an existing string a string, and offers the other type if there is no schema', async () => {
    const { user, document } = open('{"pin": "", "debug": "false"}', {});
    await user.type(screen.getByLabelText('pin'), '1234');
    await user.selectOptions(screen.getByLabelText('Type of debug'), 'Boolean');
    expect(JSON.parse(document.text)).toEqual({ pin: '1234', debug: false });
  });

  it('names input that is not in the text, and reports its loss when the form closes', async () => {
    const { user, document, unmount } = open('{"port": 80}', {});
    await user.type(screen.getByLabelText('port'), ',80');
    await user.click(screen.getByRole('button', { name: 'Add field' }));
    await user.keyboard('host');
    expect(describeIncomplete(document.incompleteFields.get())).toBe('Incomplete input in port, the new field host');
    renderPage(<Notices />);
    unmount();
    await screen.findByText(/^The incomplete input in port was discarded/);
  });

  it('reports a missing required field once, on that field', async () => {
    const { document, errors, user } = open('{"host": "a"}');
    const contentErrors = [
      { pointer: '', keyword: 'required', message: 'must have the field "port"', missing: 'port' },
      { pointer: '', keyword: 'minProperties', message: 'must have at least 2 fields, has 1' },
      { pointer: '/host', keyword: 'minLength', message: 'must have at least 3 characters, has 1' },
    ];
    act(() => errors.set(locateErrors(document.view.get().parsed.root as JsonNode, contentErrors).byPointer));
    expect(screen.queryByText(/must have the field/)).toBeNull();
    expect(screen.getByText('must have at least 2 fields, has 1')).toBeTruthy();
    expect(screen.getByLabelText('Host').getAttribute('aria-invalid')).toBe('true');
    await user.type(screen.getByLabelText('port'), '80');
    expect(JSON.parse(document.text)).toEqual({ host: 'a', port: 80 });
  });
});
