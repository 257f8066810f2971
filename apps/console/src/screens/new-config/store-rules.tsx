import { Button, Group, Text } from '@mantine/core';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../api/use-change';
import { JsonText } from '../../json/json-text';
import { Trouble } from '../../ui/trouble';
import { ownedBy } from '../schemas/owners';
import type { MadeRules } from './rules-from-values';

interface StoreRulesProps {
  readonly rules: MadeRules;
  readonly onStored: (schemaId: string) => void;
  readonly onBack: () => void;
}

/** Saves the generated schema for a config that has not been created yet. */
export function StoreRules({ rules, onStored, onBack }: StoreRulesProps) {
  const { name, text, owner, hindrance } = rules;
  const store = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.POST('/v1/schemas', { params: { header }, body: { name, ...ownedBy(owner), content: new JsonText(text) } }),
      ),
    {
      changes: [['schemas']],
      done: () => 'Schema saved. Now create the config.',
      onDone: rules.onStored,
      isQuiet: true,
    },
  );
  return (
    <>
      {store.error && <Trouble error={store.error} />}
      <Group>
        <Button
          onClick={() => store.mutate(undefined, { onSuccess: ({ id }) => onStored(id) })}
          loading={store.isPending}
          disabled={hindrance !== undefined}
        >
          Save schema
        </Button>
        <Button variant="subtle" color="gray" onClick={onBack}>
          Back to values
        </Button>
        {hindrance && (
          <Text size="sm" c="dimmed">
            {hindrance}
          </Text>
        )}
      </Group>
    </>
  );
}
