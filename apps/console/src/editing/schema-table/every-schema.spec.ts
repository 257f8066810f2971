import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { Subject } from '../../api/subject';
import { Field } from '../form/fields/field';
import { type FormContextValue, FormProvider } from '../form/form-context';
import { type JsonNode, parseJson } from '../../json/json-tree';
import { type ChildRule, childRulesOf, definitionsIn, ruleAt } from './rule';
import { RuleRow } from './rule-rows';
import { TableContext } from './table-context';

const { schemaStoreSchemas } = jest.requireActual<{
  schemaStoreSchemas: () => readonly { name: string; text: string }[];
}>('../../../../../test/support/content/sample-schemas');

const namesIn = (rules: readonly ChildRule[]): readonly string[] =>
  rules.flatMap(({ name, rule }) => [...(name === undefined ? [] : [name]), ...namesIn(childRulesOf(rule))]);

describe('the table for the schema', () => {
  it.each(schemaStoreSchemas().map(({ name, text }) => [name, text]))(
    '%s has a row for each value and does not edit the text',
    (_name, text) => {
      const root = parseJson(text).root as JsonNode;
      const form: FormContextValue = {
        Field,
        edit: () => {
          throw new Error('Rendering the table must not edit the text.');
        },
        errors: new Subject(new Map<string, never>()),
        isReadOnly: false,
        history: { undo: jest.fn(), redo: jest.fn(), clearHistory: jest.fn() },
        incompleteFields: new Subject<ReadonlyMap<string, string>>(new Map()),
        justAdded: { pointer: undefined },
      };
      const { definitions } = definitionsIn(root);
      const rootRow = { rule: ruleAt(root, []), name: 'Root', isRequired: false };
      const html = renderToStaticMarkup(
        createElement(
          FormProvider,
          { value: form },
          createElement(
            TableContext,
            { value: { sharedDefinitions: [], startsExpanded: true, showJson: () => undefined } },
            [rootRow, ...definitions].map((each, index) => createElement(RuleRow, { ...each, key: index, depth: 0 })),
          ),
        ),
      );
      const names = namesIn([rootRow, ...definitions]);
      expect(html.match(/aria-label="Type of /g)?.length ?? 0).toBeGreaterThanOrEqual(names.length);
      expect(names.length).toBeGreaterThan(1);
    },
  );
});
