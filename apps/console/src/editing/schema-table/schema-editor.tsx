import type { Diagnostic } from '@codemirror/lint';
import { Anchor, Tabs, Text } from '@mantine/core';
import { useCallback, useDeferredValue, useEffect, useMemo, useState } from 'react';
import { useSubject, Subject } from '../../api/subject';
import { JsonEditor } from '../document/json-editor';
import type { SchemaBundle } from '../schema/schema-bundle';
import { readSchemaSearch, type SchemaSearch } from './schema-search';
import { SchemaTable } from './schema-table';
import { EditedDocument } from '../document/edited-document';
import { ConfigForm } from '../form/config-form';
import type { ErrorsByPointer } from '../form/form-context';
import { initialValue, isBlankNumber } from '../schema/initial-value';
import { compileBundle, type Subschema, childSubschema, keywordsOf, subschemaForValue } from '../schema/subschema';
import { findRoundedIntegers } from '../../json/json-text';
import '../form/form.css';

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

/** Depth limit, because a schema may be recursive. */
const maxDepth = 3;

/** A sample value with every field that the schema defines, so that the preview shows them all. */
function sampleOf(subschema: Subschema, depth = 0): string {
  const initial = initialValue(subschema, { isForm: true });
  if (depth > maxDepth) return initial;
  const resolved = subschemaForValue(subschema, JSON.parse(initial));
  if (initial === '[]') {
    const itemSchema = childSubschema(resolved, 0, []);
    return itemSchema ? `[${sampleOf(itemSchema, depth + 1)}]` : initial;
  }
  if (!initial.startsWith('{')) return initial;
  const { properties, required } = keywordsOf(resolved);
  const names = Object.keys((properties as object | undefined) ?? {});
  if (names.length === 0) return initial;
  const fields = names.flatMap((name) => {
    const fieldSchema = childSubschema(resolved, name, {});
    // Omit a required number that has no suggested value, so that the form shows its "required" hint.
    const isMissing = isBlankNumber(fieldSchema) && Array.isArray(required) && required.includes(name);
    return isMissing ? [] : `${JSON.stringify(name)}:${sampleOf(fieldSchema, depth + 1)}`;
  });
  return `{${fields.join(',')}}`;
}

interface FormPreviewProps {
  /** The schema as JSON. */
  readonly text: string;
  /** The schemas that it references. */
  readonly referencedSchemas: SchemaBundle['referencedSchemas'];
  /** The values to show. Defaults to a sample generated from the schema. */
  readonly values?: string | undefined;
}

/** A live preview of the form for the schema being edited. Input is not saved. */
function FormPreview({ text, referencedSchemas, values }: FormPreviewProps) {
  // Deferred, so that rendering the preview never slows down typing.
  const schema = useDeferredValue(text);
  const bundle = useMemo(
    (): SchemaBundle => ({
      root: JSON.parse(schema) as SchemaBundle['root'],
      referencedSchemas,
      exactIntegers: findRoundedIntegers(schema),
    }),
    [schema, referencedSchemas],
  );
  const sample = useMemo(() => values ?? sampleOf(compileBundle(bundle)), [bundle, values]);
  const [document] = useState(() => new EditedDocument(sample));
  const [errors] = useState(() => new Subject<ErrorsByPointer>(new Map()));
  const [loadedSample, setLoadedSample] = useState(sample);
  const { root } = useSubject(document.view).parsed;
  useEffect(() => {
    if (loadedSample === sample) return;
    setLoadedSample(sample);
    document.reset(sample);
  }, [sample, loadedSample, document]);
  return (
    <section className="schema-preview" aria-label="Form preview">
      <h2>Form preview</h2>
      <p>Try it out. Nothing you enter here is saved.</p>
      {root && <ConfigForm document={document} root={root} schema={bundle} errors={errors} isReadOnly={false} />}
    </section>
  );
}
