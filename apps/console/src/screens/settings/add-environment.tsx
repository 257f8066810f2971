import { isProductionName } from '@config-guardian/values';
import { Checkbox, Stack, Text, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { promote } from '../../api/promotions';
import { retryWrite } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { ErrorAlert } from '../../ui/error-alert';
import { FormDialog } from '../../ui/form-dialog';

async function copyConfigs(projectId: string): Promise<void> {
  const { skipped } = await retryWrite((header) => promote(projectId, {}, header));
  if (skipped.length > 0) throw new Error(`Base has temporary values in ${skipped.map(({ key }) => key).join(', ')}.`);
}

const protect = (projectId: string): Promise<unknown> =>
  retryWrite((header) => {
    const params = { path: { projectId }, header };
    return dataOf(api.PUT('/v1/projects/{projectId}/protection', { params, body: { approvals: 1, secrets: true } }));
  });

export function AddEnvironment({ parentId, onClose }: { parentId: string; onClose: () => void }) {
  const [name, setName] = useInputState('');
  const [shouldCopy, setShouldCopy] = useInputState(true);
  const [protectionChoice, setProtectionChoice] = useState<boolean>();
  const shouldProtect = protectionChoice ?? isProductionName(name);
  const create = useChange(
    async (_input: undefined, header) => {
      const params = { path: { projectId: parentId }, header };
      const created = await dataOf(api.POST('/v1/projects/{projectId}/environments', { params, body: { name } }));
      // The API key is shown only once, so a later failure must not hide it.
      const failures: { readonly title: string; readonly error: unknown }[] = [];
      const report = (title: string) => (error: unknown) => failures.push({ title, error });
      // Copying comes first, because it would need approval afterwards.
      if (shouldCopy) await copyConfigs(created.id).catch(report('Configs are missing. Fix this, then promote them'));
      if (shouldProtect) await protect(created.id).catch(report('Not protected. Protect it under Settings'));
      return { ...created, failures };
    },
    { invalidates: [['project'], ['me']], showsErrorsInline: true },
  );
  return (
    <FormDialog
      title={create.data ? `API key for ${create.data.environment ?? name}` : 'Add environment'}
      size="lg"
      submitLabel="Add environment"
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
      result={
        create.data && (
          <Stack>
            {create.data.failures.map((failure) => (
              <ErrorAlert key={failure.title} {...failure} />
            ))}
            <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />
          </Stack>
        )
      }
    >
      <Text size="sm">
        The project’s own configs are called <b>base</b>. They are the defaults for all environments. An environment can
        override single values, and gets a change from base only when you promote it.
      </Text>
      <TextInput
        label="Name"
        description="For example, staging or production. It gets its own API key, and the same members as the project."
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      <Checkbox
        label="Copy the values from base"
        description="Secrets are not copied. If base uses any, add them to the environment first, and promote afterwards."
        checked={shouldCopy}
        onChange={setShouldCopy}
      />
      <Checkbox
        label="Protect it"
        description="Every change needs a second person’s approval. Only a system administrator can turn this off."
        checked={shouldProtect}
        onChange={({ currentTarget }) => setProtectionChoice(currentTarget.checked)}
      />
    </FormDialog>
  );
}
