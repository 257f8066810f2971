import { Group, Stack, TextInput } from '@mantine/core';
import type { ReactNode } from 'react';
import { useEffect, useState } from 'react';
import { useSubject } from '../../api/subject';
import type { Published } from '../../document/config-editing';
import { baseOf, ConfigEditing } from '../../document/config-editing';
import type { Place } from '../../document/drafts';
import { draftOf, dropDraft } from '../../document/drafts';
import { JsonText } from '../../json/json-text';
import type { Placed } from '../../json/json-tree';
import { parseJson, textOf } from '../../json/json-tree';
import { withTexts } from '../../json/secret-references';
import { SchemaEditor } from '../../schema-table/schema-editor';
import { schemaFromValues } from '../../schema-table/schema-from-values';
import type { SchemaSearch } from '../../schema-table/schema-search';
import { Screen } from '../../ui/screen';
import '../config/config.css';
import { OwnerChoice } from '../schemas/owner-choice';
import type { Owner } from '../schemas/owners';
import { useNewOwner } from '../schemas/owners';
import { useMistakes } from '../schemas/use-mistakes';

/** A generated schema, including the user's edits. */
export interface MadeRules {
  readonly name: string;
  /** As JSON. */
  readonly text: string;
  readonly owner: Owner | undefined;
  /** Why it cannot be saved yet. */
  readonly hindrance: string | undefined;
  /** Call after saving the schema, to delete its draft. */
  readonly onStored: (written: Published) => void;
}

interface RulesFromValuesProps {
  /** The config's project. */
  readonly projectId: string;
  /** The suggested schema name. */
  readonly name: string;
  /** The key under which the schema's draft is saved. */
  readonly place: Place;
  readonly values: Placed;
  readonly about: string;
  /** Renders the actions for the schema. */
  readonly children: (rules: MadeRules) => ReactNode;
}

/** Hashes the generated schema into a pseudo version, because a draft is identified by its base version. */
const versionOf = (rules: string): number =>
  [...rules].reduce((sum, character) => (Math.imul(sum, 31) + (character.codePointAt(0) ?? 0)) | 0, 0);

/** Generates a schema from a config's values, and lets the user edit it before it is saved. */
export function RulesFromValues(props: RulesFromValuesProps) {
  const { projectId, name: proposed, place, values, about, children } = props;
  const [name, setName] = useState(proposed);
  const [owner, setOwner] = useNewOwner(projectId);
  const [search, setSearch] = useState<SchemaSearch>({});
  const [{ editing, shown }] = useState(() => {
    // Services receive a string in place of each secret reference, so infer a string there.
    const served = withTexts(textOf(values));
    const made = JSON.stringify(schemaFromValues([parseJson(served).root ?? values]));
    const version = versionOf(made);
    // Edits to this generated schema survive a reload. A draft made for other values would hide the new schema, so drop
    // it.
    if (draftOf(place)?.baseVersion !== version) dropDraft(place);
    return { editing: new ConfigEditing(place, { version, content: new JsonText(made) }), shown: served };
  });
  const { text, parsed } = useSubject(editing.document.view);
  const isFinished = useSubject(editing.document.unfinished).size === 0;
  const mistakes = useMistakes(parsed);
  useEffect(() => editing.follow(), [editing]);
  // This screen replaces a form that may have been scrolled to its end.
  useEffect(() => void (document.documentElement.scrollTop = 0), []);
  const hindrance = !name
    ? 'Enter a name'
    : !parsed.root
      ? 'Invalid JSON'
      : !isFinished
        ? 'Some fields have incomplete input'
        : owner === undefined
          ? 'Select an owner'
          : undefined;
  return (
    <Screen title="Generated schema" about={about}>
      <Stack>
        <Group align="flex-start">
          <TextInput
            label="Schema name"
            className="grow"
            value={name}
            onChange={(event) => setName(event.currentTarget.value)}
          />
          <OwnerChoice value={owner} onChange={setOwner} />
        </Group>
        <SchemaEditor
          {...search}
          document={editing.document}
          label="Schema as JSON"
          mistakes={mistakes}
          values={shown}
          onTab={setSearch}
        />
        {children({ name, text, owner, hindrance, onStored: (written) => editing.published(baseOf(written)) })}
      </Stack>
    </Screen>
  );
}
