import { Stack, Text } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useEffect, useState } from 'react';
import type { Shapes } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { persistently } from '../../api/persistent-write';
import { hasCode } from '../../api/problem';
import { config, queries } from '../../api/queries';
import type { Base, ConfigEditing } from '../../document/config-editing';
import { baseOf } from '../../document/config-editing';
import { Difference } from '../../document/difference';
import { JsonText } from '../../json/json-text';
import { PublishWays } from '../../publishing/publish-ways';
import { Written } from '../../ui/written-text';
import type { MadeRules } from '../new-config/rules-from-values';
import { ownedBy } from '../schemas/owners';
import { publishText, requestedText } from './publication';
import { tellPublished } from './published-version';

interface PublishRulesProps {
  readonly current: Shapes['ConfigDto'];
  readonly editing: ConfigEditing;
  readonly rules: MadeRules;
  /** The content to publish. `base` is the version it is based on. */
  readonly text: string;
  readonly base: Base;
  readonly onClose: () => void;
}

type Stored = Pick<Shapes['SchemaDto'], 'id' | 'version'> & Pick<MadeRules, 'name' | 'text' | 'owner'>;

/** Creates the schema, or updates it if it has changed since it was saved. */
async function store({ name, text, owner, onStored }: MadeRules, before: Stored | undefined): Promise<Stored> {
  if (before?.name === name && before.text === text && before.owner === owner) return before;
  const content = { name, content: new JsonText(text) };
  const written = await persistently((header) => {
    if (!before)
      return dataOf(api.POST('/v1/schemas', { params: { header }, body: { ...content, ...ownedBy(owner) } }));
    const body = { ...content, projectId: owner ?? null, expectedVersion: before.version };
    return dataOf(api.PUT('/v1/schemas/{schemaId}', { params: { path: { schemaId: before.id }, header }, body }));
  });
  onStored(written);
  void queries.invalidateQueries({ queryKey: ['schemas'] });
  void queries.invalidateQueries({ queryKey: ['schema', written.id] });
  return { id: written.id, version: written.version, name, text, owner };
}

/**
 * Publishes a config with a new schema. This takes two requests. Saving the schema affects no config, and is not
 * repeated if publishing fails.
 */
export function PublishRules({ current, editing, rules, text, base, onClose }: PublishRulesProps) {
  const { projectId, key } = current;
  const [stored, setStored] = useState<Stored>();
  const wanted = async () => {
    const kept = await store(rules, stored);
    setStored(kept);
    return { text, note: '', schemaId: kept.id };
  };
  const publish = useMutation({
    mutationFn: async (emergency?: string) => publishText(current, base.version, { ...(await wanted()), emergency }),
    onSuccess: (written) => {
      editing.published(baseOf(written));
      onClose();
      tellPublished(written, base);
    },
  });
  const isConflict = hasCode(publish.error, 'version-conflict');
  // Another user published first. Fetch their version, so that the page can offer a merge.
  useEffect(() => void (isConflict && queries.invalidateQueries(config(projectId, key))), [isConflict]);
  return (
    <Stack>
      {text !== base.text && (
        <>
          <Text>Your draft will be published with it:</Text>
          <Difference before={base.text} after={text} labels={[`Version ${base.version}`, 'Your draft']} />
        </>
      )}
      {stored && !publish.isPending && (
        <Text role="status">
          The schema was saved as <Written>{stored.name}</Written>, but <Written isCode>{key}</Written> does not use it
          yet.
        </Text>
      )}
      <PublishWays
        projectId={projectId}
        label="Publish with this schema"
        onPublish={(emergency) => publish.mutate(emergency)}
        isPublishing={publish.isPending}
        error={
          isConflict ? new Error('A newer version has been published. Go back and review it first.') : publish.error
        }
        hindrance={rules.hindrance}
        disabled={isConflict}
        wanted={async () => requestedText(current, base.version, await wanted(), `Add a schema to ${key}`)}
        onAsked={() => {
          editing.discard();
          onClose();
        }}
        onBack={onClose}
        back="Back to values"
      />
    </Stack>
  );
}
