import { isProductionName } from '@config-guardian/values';
import { Checkbox, Select, Stack, Text, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { projectProtectionQuery } from '../../api/change-requests';
import { useAction } from '../../api/actions';
import { api, dataOf } from '../../api/client';
import { delegationQuery, setDelegation } from '../../api/delegation';
import { promote } from '../../api/promotions';
import { environmentsQuery, queryClient } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { ApiKeyReveal } from '../../ui/api-key-reveal';
import { environmentNameOf, isProduction } from '../../ui/environment';
import { ErrorAlert } from '../../ui/error-alert';
import { FormDialog } from '../../ui/form-dialog';
import type { Project } from '../../ui/project-family';
import { UserText } from '../../ui/user-text';
import { EditorsCreateConfigs } from '../delegation/editors-create-configs';
import { CreatedCopy, isCopy } from '../projects/created-copy';

async function copyConfigs(projectId: string): Promise<void> {
  const { skipped } = await retryWrite((header, query) => promote(projectId, {}, header, query));
  if (skipped.length > 0) throw new Error(`Base has temporary values in ${skipped.map(({ key }) => key).join(', ')}.`);
}

async function protect(projectId: string): Promise<void> {
  // It may have inherited a stricter protection that was set after the dialog loaded.
  const { approvals } = await queryClient.fetchQuery(projectProtectionQuery(projectId));
  if (approvals > 0) return;
  await retryWrite((header) => {
    const params = { path: { projectId }, header };
    return dataOf(api.PUT('/v1/projects/{projectId}/protection', { params, body: { approvals: 1 } }));
  });
}

interface NewEnvironment {
  readonly name: string;
  readonly like: string | undefined;
  readonly shouldCopy: boolean;
  readonly shouldDelegate: boolean;
  readonly shouldProtect: boolean;
}

async function createEnvironment(parentId: string, { name, like, ...steps }: NewEnvironment) {
  const created = await retryWrite((header) => {
    const params = { path: { projectId: parentId }, header };
    return dataOf(api.POST('/v1/projects/{projectId}/environments', { params, body: { name, like } }));
  });
  // The API key is shown only once, so a later failure must not hide it.
  const failures: { readonly title: string; readonly error: unknown }[] = [];
  const report = (title: string) => (error: unknown) => failures.push({ title, error });
  // Copying comes first, because it would need approval afterwards.
  if (steps.shouldCopy) await copyConfigs(created.id).catch(report('Configs are missing. Fix this, then promote them'));
  if (steps.shouldDelegate)
    await setDelegation(created.id, { editorsCreateConfigs: true }).catch(
      report('Editors cannot create configs. Allow it under Settings'),
    );
  if (steps.shouldProtect) await protect(created.id).catch(report('Not protected. Protect it under Settings'));
  return { ...created, failures };
}

export function AddEnvironment({ parentId, onClose }: { parentId: string; onClose: () => void }) {
  const [name, setName] = useInputState('');
  const [sourceId, setSourceId] = useState<string | null>(null);
  const [wantsCopy, setWantsCopy] = useInputState(true);
  const [delegationChoice, setDelegationChoice] = useState<boolean>();
  const [protectionChoice, setProtectionChoice] = useState<boolean>();
  const { data: siblings = [] } = useQuery(environmentsQuery(parentId));
  const { data: baseDelegation } = useQuery(delegationQuery(parentId));
  const source = siblings.find(({ id }) => id === sourceId);
  const { data: baseProtection } = useQuery(projectProtectionQuery(parentId));
  const base = { environment: null, isProtected: Boolean(baseProtection?.approvals) };
  const productions = isProductionName(name) ? siblings.filter(isProduction).toSorted(byAge) : [];
  // The server decides this in the same order. The dialog only needs to know which options to offer.
  const protectedLike = [source, ...productions, base].find((project) => project?.isProtected);
  const isBornProtected = protectedLike !== undefined;
  const environment: NewEnvironment = {
    name,
    like: source?.id,
    shouldCopy: wantsCopy && !isBornProtected,
    shouldDelegate: !source && (delegationChoice ?? baseDelegation?.editorsCreateConfigs ?? false),
    shouldProtect: !isBornProtected && (protectionChoice ?? isProductionName(name)),
  };
  const create = useAction({ mutationFn: () => createEnvironment(parentId, environment) });
  return (
    <FormDialog
      title={
        create.data
          ? `${create.data.apiKey ? 'API key for' : 'Added'} ${create.data.environment ?? name}`
          : 'Add environment'
      }
      submitLabel="Add environment"
      mutation={create}
      onSubmit={() => create.mutate()}
      onClose={onClose}
      result={
        create.data && (
          <Stack>
            {create.data.failures.map((failure) => (
              <ErrorAlert key={failure.title} {...failure} />
            ))}
            {isCopy(create.data) ? (
              <CreatedCopy created={create.data} onDone={onClose} />
            ) : (
              <ApiKeyReveal apiKey={create.data.apiKey} onDone={onClose} />
            )}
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
        description="For example, staging or production. It gets its own API key."
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      {siblings.length > 0 && (
        <Select
          label="Set it up like"
          description="Copies that environment’s roles, protection and safeguards. Otherwise it gets the members of base, and the safeguards of base or of the existing production."
          placeholder="Optional"
          clearable
          clearButtonProps={{ 'aria-label': 'Clear the environment to copy' }}
          data={siblings.map(({ id, name: label }) => ({ value: id, label }))}
          value={sourceId}
          onChange={setSourceId}
        />
      )}
      {protectedLike ? (
        <Text size="sm">
          It is protected from the start, like <UserText>{environmentNameOf(protectedLike)}</UserText>, so it gets its
          values when a promotion is approved.
        </Text>
      ) : (
        <>
          <Checkbox
            label="Copy the values from base"
            description="Secrets are not copied. If base uses any, add them to the environment first, and promote afterwards."
            checked={wantsCopy}
            onChange={setWantsCopy}
          />
          <Checkbox
            label="Protect it"
            description="Every change needs a second person’s approval. Only a system administrator can turn this off."
            checked={environment.shouldProtect}
            onChange={({ currentTarget }) => setProtectionChoice(currentTarget.checked)}
          />
        </>
      )}
      {!source && (
        <EditorsCreateConfigs
          checked={environment.shouldDelegate}
          onChange={({ currentTarget }) => setDelegationChoice(currentTarget.checked)}
        />
      )}
    </FormDialog>
  );
}

const byAge = (a: Project, b: Project): number => a.createdAt.localeCompare(b.createdAt);
