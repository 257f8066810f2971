import type { Diagnostic } from '@codemirror/lint';
import { Anchor, Tabs, Text } from '@mantine/core';
import { useCallback } from 'react';
import { useSubject } from '../../api/subject';
import type { EditedDocument } from '../document/edited-document';
import { JsonEditor } from '../document/json-editor';
import type { SchemaBundle } from '../schema/schema-bundle';
import { FormPreview } from './form-preview';
import type { SchemaSearch } from './schema-search';
import { readSchemaSearch } from './schema-search';
import { SchemaTable } from './schema-table';

interface SchemaEditorProps extends SchemaSearch {
  readonly document: EditedDocument;
  /** The accessible name of the JSON editor. */
  readonly label: string;
  readonly diagnostics: readonly Diagnostic[];
  readonly isReadOnly?: boolean;
  /** The other schemas that this schema references. */
  readonly referencedSchemas?: SchemaBundle['referencedSchemas'] | undefined;
  /** The values to show in the form preview. */
  readonly values?: string;
  readonly onTabChange: (search: SchemaSearch) => void;
}

const noSchemas: SchemaBundle['referencedSchemas'] = [];

/** Edits a schema as a table with a form preview, or as JSON. Both views edit the same text. */
export function SchemaEditor(props: SchemaEditorProps) {
  const {
    document,
    label,
    diagnostics,
    isReadOnly = false,
    referencedSchemas = noSchemas,
    values,
    tab,
    onTabChange,
  } = props;
  const { text, parsed } = useSubject(document.view);
  const showJson = useCallback(
    (offset: number): void => {
      document.moveCursor(offset);
      onTabChange({ tab: 'json' });
    },
    [document, onTabChange],
  );
  return (
    <Tabs value={tab ?? 'table'} onChange={(next) => onTabChange(readSchemaSearch({ tab: next }))} keepMounted={false}>
      <Tabs.List mb="md">
        <Tabs.Tab value="table">Table</Tabs.Tab>
        <Tabs.Tab value="json">JSON</Tabs.Tab>
      </Tabs.List>
      <Tabs.Panel value="table">
        {parsed.root ? (
          <div className="schema-sides">
            <SchemaTable document={document} root={parsed.root} isReadOnly={isReadOnly} onShowJson={showJson} />
            <FormPreview text={text} referencedSchemas={referencedSchemas} values={values} />
          </div>
        ) : (
          <Text>
            Invalid JSON: {diagnostics[0]?.message}.{' '}
            <Anchor component="button" type="button" onClick={() => showJson(diagnostics[0]?.from ?? 0)}>
              Go to error
            </Anchor>
          </Text>
        )}
      </Tabs.Panel>
      <Tabs.Panel value="json">
        <JsonEditor document={document} label={label} diagnostics={diagnostics} isReadOnly={isReadOnly} />
      </Tabs.Panel>
    </Tabs>
  );
}
