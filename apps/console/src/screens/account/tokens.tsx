import { Button, Group, Select, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, type ApiSchemas, dataOf } from '../../api/client';
import { allProjectsQuery, apiTokensQuery } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { FormDialog } from '../../ui/form-dialog';
import { ConfirmButton } from '../../ui/confirm-button';
import { CopyableText } from '../../ui/copyable-text';
import { listedNameOf } from '../../ui/environment';
import { PagedView } from '../../ui/load-more';
import { formatDay } from '../../ui/relative-time';
import { SearchSelect } from '../../ui/search-select';
import { Table, TimeCell } from '../../ui/table';
import { UserText } from '../../ui/user-text';
import { OpenButton } from '../../ui/dialog-buttons';

/** The current user's API tokens, and the button that creates one. */
export function Tokens({ userId, isAdmin }: { userId: string; isAdmin: boolean }) {
  return (
    <>
      <TokenTable userId={userId} owner="you" />
      <Group>
        <OpenButton label="Create token">
          {(onClose) => <CreateToken userId={userId} isAdmin={isAdmin} onClose={onClose} />}
        </OpenButton>
      </Group>
    </>
  );
}

const wordingByOwner = {
  you: {
    none: 'You have no API tokens.',
    sameRole: 'same as you',
    everything: 'do everything you can',
    everywhere: 'all your projects',
  },
  user: {
    none: 'This user has no API tokens.',
    sameRole: 'same as the user',
    everything: 'do everything the user can',
    everywhere: 'all their projects',
  },
};

type Owner = keyof typeof wordingByOwner;

/** The API tokens that let automation act as a user, each with a button that revokes it. */
export function TokenTable({ userId, owner }: { userId: string; owner: Owner }) {
  const list = useInfiniteQuery(apiTokensQuery(userId));
  const wording = wordingByOwner[owner];
  const revoke = useChange(
    (tokenId: string, header) =>
      dataOf(api.DELETE('/v1/users/{userId}/tokens/{tokenId}', { params: { path: { userId, tokenId }, header } })),
    { successMessage: () => 'Token revoked.' },
  );
  return (
    <>
      <PagedView query={list} height={80}>
        {(items) =>
          items.length === 0 ? (
            <p>{wording.none}</p>
          ) : (
            <Table columns={['Name', 'Maximum role', 'Last used', 'Expires']} hasActions>
              {items.map(({ id, name, role, scope, projectId, lastUsedOn, expiresAt }) => (
                <tr key={id}>
                  <td>
                    <UserText>{name}</UserText>
                  </td>
                  <td data-label="Maximum role">{scope ? scopeLabels[scope] : (role ?? wording.sameRole)}</td>
                  <td className="col-narrow" data-label="Last used">
                    {lastUsedOn ? formatDay(lastUsedOn) : 'never'}
                  </td>
                  <TimeCell time={expiresAt} label="Expires" />
                  <td className="col-narrow">
                    <ConfirmButton
                      label="Revoke"
                      target={name}
                      message={
                        <>
                          <p>
                            This token can{' '}
                            <TokenAbilities role={role} scope={scope} projectId={projectId} owner={owner} />.{' '}
                            {lastUsedOn ? `It was last used on ${formatDay(lastUsedOn)}.` : 'It has never been used.'}
                          </p>
                          <p>
                            Anything that uses it will lose access immediately. Its unpublished change requests are
                            withdrawn, even if they are approved, scheduled or rolling out. This cannot be undone.
                          </p>
                        </>
                      }
                      onConfirm={() => revoke.mutate(id)}
                    />
                  </td>
                </tr>
              ))}
            </Table>
          )
        }
      </PagedView>
    </>
  );
}

const scopeLabels = { backup: 'backups only', manage: 'admin, with settings', audit: 'audits only' };

type TokenAbilitiesProps = Pick<ApiSchemas['TokenDto'], 'role' | 'scope' | 'projectId'> & { readonly owner: Owner };

function TokenAbilities({ role, scope, projectId, owner }: TokenAbilitiesProps) {
  const { everything, everywhere } = wordingByOwner[owner];
  if (scope === 'backup') return 'back up the cluster';
  if (scope === 'audit') return 'read the audit log and the access review';
  return (
    <>
      {scope === 'manage' ? 'manage roles and settings' : (describeRole(role) ?? everything)} in{' '}
      {projectId ? <ProjectName id={projectId} /> : everywhere}
    </>
  );
}

const describeRole = (role: string | null): string | undefined =>
  ({ viewer: 'read configs', editor: 'change configs', admin: 'create, change and delete configs' })[role ?? ''];

function ProjectName({ id }: { id: string }) {
  const project = useQuery(allProjectsQuery()).data?.find((each) => each.id === id);
  return project ? <UserText>{listedNameOf(project)}</UserText> : 'one project';
}

const roleOptions: readonly { readonly value: ApiSchemas['RoleName'] | ''; readonly label: string }[] = [
  { value: '', label: 'Same access as me' },
  { value: 'viewer', label: 'Read configs (viewer)' },
  { value: 'editor', label: 'Edit configs (editor)' },
  { value: 'admin', label: 'Also create and delete configs (admin)' },
];
const manageOption = { value: 'manage', label: 'Also manage roles and settings (manage)' };
const manageDescription =
  'It also manages roles, protection, safeguards, webhooks and API keys where you can. In a protected project it ' +
  'cannot change roles, API keys or delegation. It never approves or weakens protection.';
/** These tokens do one thing for the whole cluster, and belong to a system administrator. */
const exclusiveOptions = [
  { value: 'backup', label: 'Take backups only' },
  { value: 'audit', label: 'Read the audit log and access review only' },
] as const;
const lifetimeOptions = [7, 30, 90, 365].map((days) => ({ value: String(days), label: `${days} days` }));

function CreateToken({ userId, isAdmin, onClose }: { userId: string; isAdmin: boolean; onClose: () => void }) {
  const [name, setName] = useInputState('');
  const [access, setAccess] = useState('viewer');
  const exclusiveScope = exclusiveOptions.find(({ value }) => value === access)?.value;
  const isManage = access === manageOption.value;
  const [days, setDays] = useState('90');
  const [projectId, setProjectId] = useState<string | null>('');
  const { data: myProjects = [] } = useQuery(allProjectsQuery());
  const create = useChange(
    (_input: undefined, header) => {
      const level = isManage
        ? { scope: 'manage' as const }
        : { ...(access && { role: access as ApiSchemas['RoleName'] }) };
      const limits = exclusiveScope ? { scope: exclusiveScope } : { ...level, ...(projectId && { projectId }) };
      const body = { name, expiresInDays: Number(days), ...limits };
      return dataOf(api.POST('/v1/users/{userId}/tokens', { params: { path: { userId }, header }, body }));
    },
    { showsErrorsInline: true },
  );
  return (
    <FormDialog
      title={create.data ? 'Your new API token' : 'Create token'}
      submitLabel="Create token"
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
      result={
        create.data && (
          <Stack>
            {create.data.token === undefined ? (
              <p>The token was created, but the response was lost. Revoke it and create a new one.</p>
            ) : (
              <>
                <p>Copy the token now. It will not be shown again.</p>
                <CopyableText label="token" text={create.data.token} />
              </>
            )}
            <Group justify="flex-end">
              <Button onClick={onClose}>I have copied the token</Button>
            </Group>
          </Stack>
        )
      }
    >
      <TextInput
        label="Name"
        description="What the token is for, e.g. “CI deploy”. Shown in the audit log."
        required
        data-autofocus
        value={name}
        onChange={setName}
      />
      <Select
        label="Access"
        description={isManage && manageDescription}
        inputWrapperOrder={['label', 'input', 'description']}
        data={[...roleOptions, manageOption, ...(isAdmin ? exclusiveOptions : [])]}
        value={access}
        allowDeselect={false}
        onChange={(next) => setAccess(next ?? '')}
      />
      {!exclusiveScope && (
        <SearchSelect
          label="Project"
          description="A project includes its environments."
          limit={100}
          data={[
            { value: '', label: 'All my projects' },
            ...myProjects.map((project) => ({ value: project.id, label: listedNameOf(project) })),
          ]}
          value={projectId}
          required
          onChange={setProjectId}
        />
      )}
      <Select
        label="Expires in"
        data={lifetimeOptions}
        value={days}
        allowDeselect={false}
        onChange={(next) => setDays(next ?? '90')}
      />
    </FormDialog>
  );
}
