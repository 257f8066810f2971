import { formatOfFileName } from '@config-guardian/values';
import { Button, Group, Tabs, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { checkAgainstSchema } from '../../api/content-check';
import { useSubject } from '../../api/subject';
import '../config/config.css';
import { type EditSession, toBaseVersion } from '../../editing/document/edit-session';
import { describeIncomplete } from '../../editing/document/incomplete-input';
import { JsonEditor } from '../../editing/document/json-editor';
import { acceptsAnything, type SchemaBundle, schemaBundleQuery } from '../../editing/schema/schema-bundle';
import { useValidation } from '../../editing/document/use-validation';
import { ConfigForm } from '../../editing/form/config-form';
import { compileBundle } from '../../editing/schema/subschema';
import { initialValue } from '../../editing/schema/initial-value';
import '../../editing/form/form.css';
import { formatErrorWithPath } from '../../editing/form/errors/format-error';
import { JsonText } from '../../json/json-text';
import { QueryView } from '../../ui/query-view';
import { useLocatedErrors } from '../../editing/form/errors/use-located-errors';

interface InitialContentProps {
  readonly schemaId: string;
  readonly configKey: string;
  readonly editSession: EditSession;
  readonly onValidated: (validity: Validity) => void;
  /** Generates a schema from the values. Undefined if the user lacks permission. */
  readonly onGenerateSchema?: (() => void) | undefined;
}

export interface Validity {
  /** Why the content cannot be published. */
  readonly disabledReason: string | undefined;
  /** False while the latest edit is being validated. */
  readonly isValidated: boolean;
  /** The content that was last validated. It changes only when the user pauses typing. */
  readonly text?: string | undefined;
}

/** Edits the content of a new config, as a form or as JSON. Unless the user has edited it, it starts with the fields that the schema requires. */
export function InitialContent(props: InitialContentProps) {
  return (
    <QueryView query={useQuery(schemaBundleQuery(props.schemaId))}>
      {(bundle) => <ContentEditor {...props} bundle={bundle} />}
    </QueryView>
  );
}

function ContentEditor({
  schemaId,
  configKey,
  bundle,
  editSession,
  onValidated,
  onGenerateSchema,
}: InitialContentProps & { readonly bundle: SchemaBundle }) {
  const { document } = editSession;
  const [initial] = useState(() => {
    const kindByKey = formatOfFileName(configKey) === 'text' ? 'string' : 'object';
    const kind = acceptsAnything(bundle) ? kindByKey : undefined;
    const content = new JsonText(initialValue(compileBundle(bundle), { kind, isForm: true }));
    return toBaseVersion({ version: 0, content });
  });
  useLayoutEffect(() => {
    // The schema's initial value becomes the base version. It replaces the text only if the user has made no edits.
    if (editSession.changes()?.length === 0) editSession.fastForward(initial);
    else editSession.base.set(initial);
  }, [editSession, initial]);
  const isInitialized = useSubject(editSession.base) === initial;
  const { text, parsed } = useSubject(document.view);
  const incompleteReason = describeIncomplete(useSubject(document.incompleteFields));
  const isInputComplete = incompleteReason === undefined;
  const check = useMemo(() => checkAgainstSchema(schemaId), [schemaId]);
  const validation = useValidation(parsed.root && text, check);
  const { diagnostics, fieldErrors } = useLocatedErrors(parsed, validation?.errors);
  const [error] = validation?.errors ?? [];
  const disabledReason = !parsed.root
    ? `Invalid JSON: ${diagnostics[0]?.message}`
    : (incompleteReason ?? (error && formatErrorWithPath(error)));
  const isValidated = !parsed.root || !isInputComplete || validation?.text === text;
  useEffect(
    () => onValidated({ disabledReason, isValidated, text: validation?.text }),
    [disabledReason, isValidated, validation?.text, onValidated],
  );
  // Fields choose their controls when they mount, so they must not see the initial values of the previous schema.
  if (!isInitialized) return null;
  return (
    <Tabs defaultValue="form" keepMounted={false}>
      <Tabs.List mb={4}>
        <Tabs.Tab value="form">Form</Tabs.Tab>
        <Tabs.Tab value="json">JSON</Tabs.Tab>
      </Tabs.List>
      <Tabs.Panel value="form">
        {parsed.root ? (
          <ConfigForm
            configKey={configKey}
            document={document}
            root={parsed.root}
            schema={bundle}
            errors={fieldErrors}
            isReadOnly={false}
            isNew
          />
        ) : (
          `Invalid JSON: ${diagnostics[0]?.message}.`
        )}
      </Tabs.Panel>
      <Tabs.Panel value="json">
        <JsonEditor document={document} label="Content as JSON" diagnostics={diagnostics} schema={bundle} />
      </Tabs.Panel>
      {onGenerateSchema && acceptsAnything(bundle) && (
        <Group gap="sm" mt="lg">
          <Button variant="light" onClick={onGenerateSchema} disabled={!parsed.root || !isInputComplete}>
            Generate schema from values
          </Button>
          <Text size="sm" c="dimmed" className="grow">
            The schema will reject values of another type. You can review it before it is saved.
          </Text>
        </Group>
      )}
    </Tabs>
  );
}
