import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import type { EditSession } from '../../editing/document/edit-session';
import { SchemaGenerator } from '../new-config/schema-generator';
import { PublishWithSchema } from './publish-with-schema';

interface GenerateSchemaProps {
  readonly current: ApiSchemas['ConfigDto'];
  readonly editSession: EditSession;
  readonly onClose: () => void;
}

/** Generates a schema from the values of a config that has none, and publishes the config with it. */
export function GenerateSchema(props: GenerateSchemaProps) {
  const { current, editSession } = props;
  const { projectId, key } = current;
  // Captured once, so that exactly what the user saw is published.
  const [{ text, values, base }] = useState(() => {
    const { text: currentText, parsed } = editSession.document.view.get();
    const published = editSession.base.get();
    return { text: currentText, values: parsed.root ?? published.root, base: published };
  });
  return (
    <SchemaGenerator
      projectId={projectId}
      configKey={key}
      values={values}
      subtitle="Review the generated schema. Once it is published, values of another type are rejected."
    >
      {(generated) => <PublishWithSchema {...props} generated={generated} text={text} base={base} />}
    </SchemaGenerator>
  );
}
