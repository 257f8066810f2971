import { Button, Group, Stack, Text } from '@mantine/core';
import type { ApiSchemas } from '../../api/client';
import { CopyableText } from '../../ui/copyable-text';
import { byStage, EnvironmentBadge, environmentNameOf } from '../../ui/environment';

type Created = ApiSchemas['CreatedProjectDto'];

const leftOutLabels: Readonly<Record<string, string>> = { 'api-keys': 'named API keys', checks: 'Prometheus checks' };

export const isCopy = ({ leftOut }: Created): boolean => leftOut !== undefined;

/** The result of creating a project or an environment like another: its API keys, and what was not copied. */
export function CreatedCopy({ created, onDone }: { created: Created; onDone: () => void }) {
  const { environments = [], leftOut = [] } = created;
  const places = [
    { id: created.id, environment: created.environment, apiKey: created.apiKey, isProtected: false },
    ...environments.filter(({ id }) => id !== created.id).map(({ name, ...copy }) => ({ ...copy, environment: name })),
  ].sort(byStage);
  const hasKeys = places.some(({ apiKey }) => apiKey !== undefined);
  return (
    <Stack>
      {hasKeys && (
        <Text size="sm">Services read configs with an API key. Copy the keys now: they will not be shown again.</Text>
      )}
      {places.map((place) => (
        <Stack key={place.id} gap={4}>
          <Group gap="xs">
            <EnvironmentBadge project={place} />
            {place.isProtected && <span className="hint">Changes need approval</span>}
          </Group>
          {place.apiKey === undefined ? (
            <Text size="sm">Only an admin of this environment gets its key, by rotating it under “API keys”.</Text>
          ) : (
            <CopyableText label={`API key of ${environmentNameOf(place)}`} text={place.apiKey} />
          )}
        </Stack>
      ))}
      {leftOut.length > 0 && (
        <Text size="sm">
          <b>Not copied from the original:</b> {leftOut.map((kind) => leftOutLabels[kind] ?? kind).join(', ')}.
        </Text>
      )}
      <Group justify="flex-end">
        <Button onClick={onDone}>{hasKeys ? 'I have copied the keys' : 'Done'}</Button>
      </Group>
    </Stack>
  );
}
