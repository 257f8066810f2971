/** @jest-environment ./apps/console/test/browser.cjs */
import { fireEvent, screen } from '@testing-library/react';
import { renderPage } from '../../../test/render-page';
import { useSubject } from '../../api/subject';
import { EditedDocument } from '../document/edited-document';
import { type JsonNode, parseJson } from '../../json/json-tree';
import { findContradiction } from './contradictions';
import { SchemaTable } from './schema-table';

const text = `{ "type": "object",
  "properties": {
    "port": {"type": "integer", "maximum": 65535, "default": 8.0e3},
    "mode": { "$ref": "#/$defs/mode" },
    "note": { "anyOf": [ {"type": "string"}, {"type": "null"} ] },
    "tags": { "type": "array", "items": { "type": "string" }, "contains": {"const": "a"} }
  },
  "required": [ "port" ],
  "$defs": { "mode": { "enum": ["fast", "safe"] } }
}`;

const { schemaStoreSchemas } = jest.requireActual<{
  schemaStoreSchemas: () => readonly { name: string; text: string }[];
}>('../../../../../test/support/content/sample-schemas');

describe('SchemaTable', () => {
  const open = (schema = text) => {
    const document = new EditedDocument(schema);
    const jsonTargets: string[] = [];
    const Table = () => {
      const { root } = useSubject(document.view).parsed;
      const onShowJson = (offset: number) => jsonTargets.push(document.text.slice(offset));
      return <SchemaTable document={document} root={root as JsonNode} isReadOnly={false} onShowJson={onShowJson} />;
    };
    return { ...renderPage(<Table />), document, shown: jsonTargets };
  };
  const nameInput = (name: string) => screen.getByRole<HTMLInputElement>('textbox', { name: `Name of ${name}` });
  const typeSelect = (name: string) => screen.getByRole<HTMLSelectElement>('combobox', { name: `Type of ${name}` });
  const selectedType = (name: string) => typeSelect(name).selectedOptions[0]?.textContent;

  it('shows types, constraints and required fields', () => {
    open();
    expect(['Root', 'port', 'note', 'tags', 'each item'].map(selectedType)).toEqual([
      'Object',
      'Integer',
      'Text',
      'List',
      'Text',
    ]);
    screen.getByRole('button', { name: 'Constraints for port: 65535 or less · default: 8000' });
    screen.getByRole('button', { name: 'Constraints for mode: fast, safe' });
    screen.getByRole('button', { name: 'Constraints for note: nullable' });
    expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'port is required' }).checked).toBe(true);
    expect(screen.getByRole<HTMLInputElement>('checkbox', { name: 'mode is required' }).checked).toBe(false);
  });

  it('changes only the edited bytes', async () => {
    const { user, document } = open();
    await user.type(nameInput('port'), 'al');
    await user.click(screen.getByRole('checkbox', { name: 'mode is required' }));
    await user.click(screen.getByRole('button', { name: /^Constraints for portal/ }));
    await user.type(screen.getByRole('textbox', { name: 'Maximum, portal' }), '{Backspace}');
    await user.selectOptions(typeSelect('each item'), 'Integer');
    await user.type(screen.getByRole('textbox', { name: 'Help text for note' }), 'Why');
    expect(document.text).toBe(
      text
        .replace('"port": {', '"portal": {')
        .replace('[ "port" ]', '[ "portal", "mode" ]')
        .replace('65535', '6553')
        .replace('"items": { "type": "string" }', '"items": { "type": "integer" }')
        .replace('{"type": "null"} ] }', '{"type": "null"} ], "description": "Why" }'),
    );
    for (let steps = 0; steps < 20 && document.text !== text; steps++) document.undo();
    expect(document.text).toBe(text);
  });

  const schemas = schemaStoreSchemas().filter(({ name }) => /^(all-contributors|aws-)/.test(name));
  it.each(schemas.map((schema) => [schema.name, schema.text]))(
    'leaves %s unchanged after expanding every row',
    (_name, schema) => {
      const { document, container, unmount } = open(schema);
      const collapsedRows = () => container.querySelectorAll('.fold[aria-expanded="false"]');
      for (let rows = collapsedRows(); rows.length > 0; rows = collapsedRows())
        for (const row of rows) fireEvent.click(row);
      expect(container.querySelectorAll('tr.rule').length).toBeGreaterThan(2);
      unmount();
      expect(document.text).toBe(schema);
      expect(document.view.get().canUndo).toBe(false);
    },
  );

  it('adds a field, focuses its name, and removes it', async () => {
    const { user, document } = open('{"type":"object","properties":{"value":{"type":"string"}}}');
    await user.click(screen.getByRole('button', { name: 'Add field' }));
    await user.keyboard('value');
    screen.getByText('A field with this name already exists');
    await user.keyboard('s');
    expect(JSON.parse(document.text)).toEqual({
      type: 'object',
      properties: { value: { type: 'string' }, values: { type: 'string' } },
    });
    await user.selectOptions(typeSelect('values'), 'Enum');
    await user.click(screen.getByRole('button', { name: 'Add constraints for values' }));
    await user.type(screen.getByRole('textbox', { name: 'Allowed values, values' }), 'red{Enter}blue{Enter}');
    expect(JSON.parse(document.text)).toMatchObject({ properties: { values: { enum: ['red', 'blue'] } } });
    await user.click(screen.getByRole('button', { name: 'Move values up' }));
    expect(Object.keys((JSON.parse(document.text) as { properties: object }).properties)).toEqual(['values', 'value']);
    await user.click(screen.getByRole('button', { name: 'Remove values' }));
    expect(JSON.parse(document.text)).toEqual({ type: 'object', properties: { value: { type: 'string' } } });
  });

  it('keeps annotations when the type changes', async () => {
    const annotations =
      '"$schema": "https://json-schema.org/draft/2020-12/schema", "title": "Ports", "$defs": {"a": true}';
    const { user, document } = open(`{${annotations}, "type": "object", "properties": {}, "default": {}}`);
    await user.selectOptions(typeSelect('Root'), 'Boolean');
    expect(document.text).toBe(`{${annotations}, "type": "boolean"}`);
  });

  it('keeps the limits while the arrow keys pass other types, and makes an enum of integers', async () => {
    const { user, document } = open();
    for (const type of ['Text', 'Integer']) await user.selectOptions(typeSelect('port'), type);
    expect(document.text).toBe(text);
    for (const type of ['Number', 'Boolean', 'Flag', 'Enum']) await user.selectOptions(typeSelect('port'), type);
    await user.click(screen.getByRole('button', { name: 'Add constraints for port' }));
    await user.type(screen.getByRole('textbox', { name: 'Allowed values, port' }), '80{Enter}443{Enter}x');
    screen.getByText('Enter one whole number per line');
    expect(document.incompleteFields.get().size).toBe(1);
    expect(JSON.parse(document.text).properties.port).toEqual({ type: 'integer', enum: [80, 443] });
  });

  it.each([
    ['{"properties":{"port":{"type":"integer","minimum":10,"maximum":5}}}', 'The minimum of port is above its maximum'],
    ['{"$defs":{"tags":{"type":"array","minItems":2,"maxItems":1}}}', 'The minimum of tags is above its maximum'],
    ['{"properties":{"mode":{"enum":[]}}}', 'Enter the allowed values of mode'],
    ['{"type":"string","minLength":5,"maxLength":5}', undefined],
  ])('finds the constraints of %s that no value can meet', (schema, expected) => {
    expect(findContradiction(parseJson(schema).root as JsonNode)).toBe(expected);
  });

  it('links to keywords that can only be edited as JSON', async () => {
    const { user, shown: jsonTargets } = open();
    await user.click(screen.getByRole('button', { name: 'Defined in JSON: tags' }));
    expect(jsonTargets[0]).toMatch(/^\{"const": "a"\}/);
  });
});
