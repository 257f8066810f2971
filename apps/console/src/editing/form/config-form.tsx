import { useMemo } from 'react';
import type { Subject } from '../../api/subject';
import type { EditedDocument } from '../document/edited-document';
import type { SchemaBundle } from '../schema/schema-bundle';
import type { JsonNode } from '../../json/json-tree';
import { Field } from './fields/field';
import { compileBundle } from '../schema/subschema';
import { type ErrorsByPointer, FormProvider } from './form-context';
import { useFormContextValue } from './use-form-context-value';

interface ConfigFormProps {
  readonly document: EditedDocument;
  readonly root: JsonNode;
  readonly schema: SchemaBundle | undefined;
  readonly errors: Subject<ErrorsByPointer>;
  readonly isReadOnly: boolean;
  /** Whether the config is being created. */
  readonly isNew?: boolean;
  /** Selects the syntax highlighting of a text config, and names its download. */
  readonly configKey?: string;
}

/** Renders JSON text as a form. The form edits the text in place, so opening and closing it changes nothing. */
export function ConfigForm({ document, root, schema, errors, isReadOnly, isNew, configKey }: ConfigFormProps) {
  const subschema = useMemo(() => schema && compileBundle(schema), [schema]);
  const tools = useFormContextValue(document, errors, isReadOnly, isNew, configKey);
  return (
    <FormProvider value={tools}>
      <div className="form">
        <Field path={[]} label="Value" json={root} subschema={subschema} />
      </div>
    </FormProvider>
  );
}
