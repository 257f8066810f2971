import { Button, Group, Tabs, Text } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useEffect, useMemo, useState } from 'react';
import { checkBySchema } from '../../api/content-check';
import { Subject, useSubject } from '../../api/subject';
import '../config/config.css';
import { ConfigEditing } from '../../document/config-editing';
import type { Place } from '../../document/drafts';
import { JsonEditor } from '../../document/json-editor';
import type { SchemaBundle } from '../../document/schema-bundle';
import { hasNoRules, schemaBundle } from '../../document/schema-bundle';
import { useVerdict } from '../../document/use-verdict';
import { ConfigForm } from '../../form/config-form';
import { rulesOf } from '../../form/field-rules';
import { firstValue } from '../../form/first-value';
import '../../form/form.css';
import type { PlacedErrors } from '../../form/place-errors';
import { placedErrorInWords } from '../../form/error-in-words';
import { placeErrors } from '../../form/place-errors';
import type { ErrorsByPlace } from '../../form/form-context';
import { JsonText } from '../../json/json-text';
import { Awaited } from '../../ui/awaited';

interface FirstContentProps {
  readonly schemaId: string;
  /** The key under which the draft is saved. */
  readonly place: Place;
  readonly onEditing: (editing: ConfigEditing) => void;
  readonly onJudged: (judgement: Judgement) => void;
  /** Generates a schema from the values. Undefined if the user lacks permission. */
  readonly onMakeRules?: (() => void) | undefined;
}

export interface Judgement {
  /** Why the content cannot be published. */
  readonly hindrance: string | undefined;
  /** False while the latest edit is being validated. */
  readonly isChecked: boolean;
}

/** Edits the content of a new config, as a form or as JSON. It starts with the fields that the schema requires. */
export function FirstContent(props: FirstContentProps) {
  return (
    <Awaited answer={useQuery(schemaBundle(props.schemaId))}>
      {(bundle) => <Content {...props} bundle={bundle} />}
    </Awaited>
  );
}

function Content({
  schemaId,
  bundle,
  place,
  onEditing,
  onJudged,
  onMakeRules,
}: FirstContentProps & { readonly bundle: SchemaBundle }) {
  const [editing] = useState(() => {
    const first = firstValue(rulesOf(bundle), { kind: bundle.root === true ? 'object' : undefined, isForm: true });
    return new ConfigEditing(place, { version: 0, content: new JsonText(first) });
  });
  const { document } = editing;
  useEffect(() => editing.follow(), [editing]);
  const [places] = useState(() => new Subject<ErrorsByPlace>(new Map()));
  const { text, parsed } = useSubject(document.view);
  const isFinished = useSubject(document.unfinished).size === 0;
  const check = useMemo(() => checkBySchema(schemaId), [schemaId]);
  const verdict = useVerdict(parsed.root && text, check);
  const { byPlace, diagnostics: mistakes } = useMemo((): PlacedErrors => {
    if (parsed.root) return placeErrors(parsed.root, verdict?.errors ?? []);
    return { byPlace: new Map(), diagnostics: parsed.mistakes.map((each) => ({ ...each, severity: 'error' })) };
  }, [parsed, verdict]);
  useEffect(() => places.set(byPlace), [places, byPlace]);
  useEffect(() => onEditing(editing), [editing, onEditing]);
  const [error] = verdict?.errors ?? [];
  const hindrance = !parsed.root
    ? `Invalid JSON: ${mistakes[0]?.message}`
    : !isFinished
      ? 'Some fields have incomplete input'
      : error
        ? placedErrorInWords(error)
        : undefined;
  const isChecked = !parsed.root || !isFinished || verdict?.text === text;
  useEffect(() => onJudged({ hindrance, isChecked }), [hindrance, isChecked, onJudged]);
  return (
    <Tabs defaultValue="form" keepMounted={false}>
      <Tabs.List mb="md">
        <Tabs.Tab value="form">Form</Tabs.Tab>
        <Tabs.Tab value="json">JSON</Tabs.Tab>
      </Tabs.List>
      <Tabs.Panel value="form">
        {parsed.root ? (
          <ConfigForm document={document} root={parsed.root} schema={bundle} errors={places} isReadOnly={false} isNew />
        ) : (
          `Invalid JSON: ${mistakes[0]?.message}.`
        )}
      </Tabs.Panel>
      <Tabs.Panel value="json">
        <JsonEditor document={document} label="Content as JSON" mistakes={mistakes} schema={bundle} />
      </Tabs.Panel>
      {onMakeRules && hasNoRules(bundle) && (
        <Group gap="sm" mt="lg">
          <Button variant="light" onClick={onMakeRules} disabled={!parsed.root || !isFinished}>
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
