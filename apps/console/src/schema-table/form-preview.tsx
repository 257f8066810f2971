import { useDeferredValue, useEffect, useMemo, useState } from 'react';
import { Subject, useSubject } from '../api/subject';
import { EditedDocument } from '../document/edited-document';
import type { SchemaBundle } from '../document/schema-bundle';
import { ConfigForm } from '../form/config-form';
import { compileBundle } from '../form/subschema';
import type { ErrorsByPointer } from '../form/form-context';
import '../form/form.css';
import { findRounded } from '../json/json-text';
import { sampleOf } from './sample';

interface FormPreviewProps {
  /** The schema as JSON. */
  readonly text: string;
  /** The schemas that it references. */
  readonly others: SchemaBundle['others'];
  /** The values to show. Defaults to a sample generated from the schema. */
  readonly values?: string | undefined;
}

/** A live preview of the form for the schema being edited. Input is not saved. */
export function FormPreview({ text, others, values }: FormPreviewProps) {
  // Deferred, so that rendering the preview never slows down typing.
  const schema = useDeferredValue(text);
  const bundle = useMemo(
    (): SchemaBundle => ({ root: JSON.parse(schema) as SchemaBundle['root'], others, rounded: findRounded(schema) }),
    [schema, others],
  );
  const sample = useMemo(() => values ?? sampleOf(compileBundle(bundle)), [bundle, values]);
  const [document] = useState(() => new EditedDocument(sample));
  const [errors] = useState(() => new Subject<ErrorsByPointer>(new Map()));
  const [loadedSample, setLoadedSample] = useState(sample);
  const { root } = useSubject(document.view).parsed;
  useEffect(() => {
    if (loadedSample === sample) return;
    setLoadedSample(sample);
    document.restart(sample);
  }, [sample, loadedSample, document]);
  return (
    <section className="schema-preview" aria-label="Form preview">
      <h2>Form preview</h2>
      <p>Try it out. Nothing you enter here is saved.</p>
      {root && <ConfigForm document={document} root={root} schema={bundle} errors={errors} isReadOnly={false} />}
    </section>
  );
}
