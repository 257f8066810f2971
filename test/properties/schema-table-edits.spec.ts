import * as fc from 'fast-check';
import { pointerOf } from '@config-guardian/values';
import { EditedDocument } from '../../apps/console/src/editing/document/edited-document';
import { findNearest, parseJson, type Path } from '../../apps/console/src/json/json-tree';
import {
  type ChildRule,
  childRulesOf,
  definitionsIn,
  kindNames,
  type Rule,
  ruleAt,
} from '../../apps/console/src/editing/schema-table/rule';
import {
  addRule,
  changeKind,
  moveRule,
  removeRule,
  renameRule,
  type SchemaChange,
  setKeyword,
  setRequired,
  unusedName,
} from '../../apps/console/src/editing/schema-table/rule-edits';
import { cases } from '../support/runner/cases';
import { schemaStoreSchemas } from '../support/content/sample-schemas';

/** A table row and its parent group. */
interface Row extends ChildRule {
  readonly group?: Rule;
}

const rowsIn = (row: Row): readonly Row[] => [
  row,
  ...childRulesOf(row.rule).flatMap((inner) => rowsIn({ ...inner, group: row.rule })),
];

interface Edit {
  readonly change: SchemaChange;
  /** The edit must not change anything outside this path. */
  readonly within: Path;
}

/** Every edit that the table offers for this row. */
function editsOf({ rule, name, group, isRequired }: Row): readonly Edit[] {
  const edits: Edit[] = [
    { change: setKeyword(rule.path, 'description', '"Why \\u00e9"'), within: rule.path },
    { change: setKeyword(rule.constraintsPath, 'default', '1.0'), within: rule.constraintsPath },
    ...(Object.keys(kindNames) as readonly (keyof typeof kindNames)[]).map((kind) => ({
      change: changeKind(rule, kind),
      within: rule.constraintsPath,
    })),
  ];
  const inner = childRulesOf(rule).flatMap((each) => each.name ?? []);
  if (rule.kind === 'group')
    edits.push({ change: addRule(rule.constraintsPath, unusedName(inner)), within: rule.constraintsPath });
  if (inner.length > 1) edits.push({ change: moveRule(rule.constraintsPath, [0, 1]), within: rule.constraintsPath });
  if (!group || name === undefined) return edits;
  const changes = [
    renameRule(group.constraintsPath, name, `${name} of ours`),
    setRequired(group.constraintsPath, name, !isRequired),
    removeRule(group.constraintsPath, name),
  ];
  return [...edits, ...changes.map((change) => ({ change, within: group.constraintsPath }))];
}

const schemas = schemaStoreSchemas().map(({ name, text }) => {
  const { root } = parseJson(text);
  if (!root) throw new Error(`${name} is not JSON`);
  const rootRow: Row = { rule: ruleAt(root, []), isRequired: false };
  return { name, text, edits: [rootRow, ...definitionsIn(root).definitions].flatMap(rowsIn).flatMap(editsOf) };
});

describe('editing a schema in the table view', () => {
  it('changes only the edited value, and undo restores the exact text', async () => {
    const textAndEdit = fc
      .constantFrom(...schemas)
      .chain(({ text, edits }) => fc.tuple(fc.constant(text), fc.constantFrom(...edits)));
    let changes = 0;
    const property = fc.property(textAndEdit, ([text, { change, within }]) => {
      const document = new EditedDocument(text);
      document.edit(change(text));
      if (document.text === text) return;
      changes++;
      const { node } = findNearest(parseJson(text).root as never, pointerOf(within)).json;
      const [before, after] = [text.slice(0, node.offset), text.slice(node.offset + node.length)];
      expect(document.text.startsWith(before)).toBe(true);
      expect(document.text.endsWith(after)).toBe(true);
      expect(parseJson(document.text).syntaxErrors).toEqual([]);
      document.undo();
      expect(document.text).toBe(text);
    });
    await fc.assert(property, { numRuns: cases(25) });
    expect(changes).toBeGreaterThan(cases(10));
  });
});
