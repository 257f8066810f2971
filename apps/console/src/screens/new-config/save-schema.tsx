import { Button, Group, Text } from '@mantine/core';
import { useChange } from '../../ui/use-change';
import { JsonText } from '../../json/json-text';
import { ErrorAlert } from '../../ui/error-alert';
import { toOwnerField } from '../schemas/owners';
import type { GeneratedSchema } from './schema-generator';
import { createSchema } from '../../api/schemas';

interface SaveSchemaProps {
  readonly generated: GeneratedSchema;
  readonly onSaved: (schemaId: string) => void;
  readonly onBack: () => void;
}

/** Saves the generated schema for a config that has not been created yet. */
export function SaveSchema({ generated, onSaved, onBack }: SaveSchemaProps) {
  const { name, text, owner, disabledReason } = generated;
  const save = useChange(
    (_input: undefined, header) => createSchema({ name, ...toOwnerField(owner), content: new JsonText(text) }, header),
    { successMessage: () => 'Schema saved. Now create the config.', showsErrorsInline: true },
  );
  return (
    <>
      {save.error && <ErrorAlert error={save.error} />}
      <Group>
        <Button
          onClick={() => save.mutate(undefined, { onSuccess: ({ id }) => onSaved(id) })}
          loading={save.isPending}
          disabled={disabledReason !== undefined}
        >
          Save schema
        </Button>
        <Button variant="subtle" color="gray" onClick={onBack}>
          Back to values
        </Button>
        {disabledReason && (
          <Text size="sm" c="dimmed">
            {disabledReason}
          </Text>
        )}
      </Group>
    </>
  );
}
