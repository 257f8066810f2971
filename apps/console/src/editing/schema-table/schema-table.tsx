import { useMemo, useState } from 'react';
import { pointerOf } from '@config-guardian/values';
import { Subject } from '../../api/subject';
import type { EditedDocument } from '../document/edited-document';
import { createUndoKeyHandler } from '../document/undo-keys';
import { type ErrorsByPointer, FormProvider } from '../form/form-context';
import { useFormContextValue } from '../form/use-form-context-value';
import { findNearest, type JsonNode, parseJson, textOf } from '../../json/json-tree';
import { definitionsIn, ruleAt } from './rule';
import { RuleRow } from './rule-rows';
import './schema-table.css';
import { TableContext, type TableContextValue } from './table-context';

interface SchemaTableProps {
  readonly document: EditedDocument;
  readonly root: JsonNode;
  readonly isReadOnly: boolean;
  /** Switches to the JSON editor at this offset. */
  readonly onShowJson: (offset: number) => void;
}

/** Schemas up to this many characters start fully expanded. */
const maxExpandedLength = 6_000;

/** Edits a schema as a table, for users who do not write JSON Schema. Only the edited parts of the text change. */
export function SchemaTable({ document, root, isReadOnly, onShowJson }: SchemaTableProps) {
  const [errors] = useState(() => new Subject<ErrorsByPointer>(new Map()));
  const form = useFormContextValue(document, errors, isReadOnly);
  const [startsExpanded] = useState(() => textOf(root).length <= maxExpandedLength);
  const { keyword, definitions } = definitionsIn(root);
  const names = definitions.map(({ name = '' }) => name);
  const table = useMemo(
    (): TableContextValue => ({
      sharedDefinitions: names.map((name) => ({ name, reference: `#/${keyword}/${name}` })),
      startsExpanded,
      showJson: (path: readonly (string | number)[]): void => {
        const current = parseJson(document.text).root;
        if (current) onShowJson(findNearest(current, pointerOf(path)).json.node.offset);
      },
    }),
    // oxlint-disable-next-line react/exhaustive-deps, react/use-memo -- `names` is a new array on every render, so compare its content.
    [names.join('\n'), keyword, startsExpanded, document, onShowJson],
  );
  return (
    <FormProvider value={form}>
      <TableContext value={table}>
        <div className="schema-table" onKeyDown={isReadOnly ? undefined : createUndoKeyHandler(document)}>
          <table>
            <thead>
              <tr>
                <th>Name</th>
                <th>Type</th>
                <th>Required</th>
                <th>Constraints</th>
                <th>Help text</th>
                <th>
                  <span className="sr-only">Actions</span>
                </th>
              </tr>
            </thead>
            <tbody>
              <RuleRow rule={ruleAt(root, [])} label="Root" isRequired={false} depth={0} />
            </tbody>
            {definitions.length > 0 && (
              <tbody>
                <tr className="rule-part">
                  <th colSpan={6} scope="rowgroup">
                    Shared definitions
                  </th>
                </tr>
                {definitions.map(({ name = '', rule }) => (
                  <RuleRow key={name} rule={rule} label={name} isRequired={false} depth={1} />
                ))}
              </tbody>
            )}
          </table>
        </div>
      </TableContext>
    </FormProvider>
  );
}
