import { Autocomplete, Checkbox, Group, PasswordInput, Radio, TextInput } from '@mantine/core';
import { useInputState, useDebouncedValue } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useAction } from '../../api/actions';
import { login } from '../../api/login';
import { hasCode } from '../../api/problem';
import { currentUserQuery, queryClient, usersQuery } from '../../api/queries';
import { retryWrite } from '../../api/retry-write';
import { useSubject } from '../../api/subject';
import { findTeam, teamsQuery } from '../../api/teams';
import type { Project } from '../../ui/project-family';
import { ChangeButton } from '../../ui/change-button';
import { environmentNameOf } from '../../ui/environment';
import { ErrorAlert } from '../../ui/error-alert';
import { notifySuccess } from '../../ui/notices';
import { UserText } from '../../ui/user-text';
import { Form } from '../../ui/form';
import { applyChanges, describeUnmanaged, type Member, reportOutcome, type Role, roleChoices } from './roles';
import type { Access } from './use-access';

const debounceMs = 300;

/** Whether the address has no account, and the current user can create one that signs in with a password. */
function useCanCreateAccount(email: string): boolean {
  const { data: currentUser } = useQuery(currentUserQuery());
  const provider = useSubject(login.provider);
  const [term] = useDebouncedValue(email, debounceMs);
  const enabled =
    currentUser?.isAdmin === true && (!provider || provider.passwords === 'everybody') && /@.+\../.test(term);
  const { data, hasNextPage } = useInfiniteQuery({ ...usersQuery(term), placeholderData: undefined, enabled });
  return enabled && term === email && !hasNextPage && data?.every((user) => user.email !== email) === true;
}

async function createAccount(email: string, password: string): Promise<void> {
  await retryWrite((header) =>
    dataOf(api.POST('/v1/users', { params: { header }, body: { email, password, isAdmin: false } })),
  );
  notifySuccess(`${email} can sign in now.`);
  await queryClient.invalidateQueries({ queryKey: ['users'] });
}

/** Keeps existing roles, because a member may deliberately have less access in production. */
async function grantRole(access: Access, member: Member, role: Role, projects: readonly Project[]): Promise<void> {
  const existing = access.members.find(({ kind, name }) => kind === member.kind && name === member.name)?.roles;
  const changes = projects
    .filter(({ id }) => !existing?.has(id))
    .map((project) => ({ project, from: undefined, to: role }));
  if (changes.length === 0) throw new Error(`${member.name} is already a member. Change the role in the table.`);
  const outcome = await applyChanges(member, changes);
  if (outcome.applied.length === 0) throw outcome.failed[0]?.error;
  const kept = projects.flatMap((project) => {
    const current = existing?.get(project.id)?.role ?? role;
    return current === role ? [] : `The ${current} role in ${environmentNameOf(project)} is unchanged.`;
  });
  reportOutcome(member, outcome, { caveats: [...kept, ...describeUnmanaged(access.unmanaged)] });
}

/** Gives a user, a team or an SSO group a role in several environments, and creates the user's account if necessary. */
export function AddMember({ access }: { access: Access }) {
  const provider = useSubject(login.provider);
  const [chosenKind, setChosenKind] = useState<Member['kind']>();
  const hasChosenKind = chosenKind !== undefined;
  const kind = chosenKind ?? 'user';
  const [text, setText] = useInputState('');
  const [password, setPassword] = useInputState('');
  const [role, setRole] = useState<Role>('viewer');
  const preselected = access.current.parentId === null ? access.managed : [access.current];
  const [projectIds, setProjectIds] = useState(preselected.map(({ id }) => id));
  // A pasted name may have invisible surrounding whitespace, and would then match no group.
  const name = kind === 'user' ? text.trim().toLowerCase() : text.trim();
  const isNewUser = useCanCreateAccount(kind === 'user' ? name : '');
  const projects = access.managed.filter(({ id }) => projectIds.includes(id));
  const add = useAction({
    mutationFn: async () => {
      if (isNewUser) await createAccount(name, password);
      setPassword('');
      const team = kind === 'team' ? await findTeam(name) : undefined;
      await grantRole(access, { kind, name: team?.name ?? name, teamId: team?.id }, role, projects);
    },
    onSuccess: () => setText((current) => (current === text ? '' : current)),
  });
  return (
    <Form onSubmit={() => add.mutate()} className="add-member">
      <Radio.Group aria-label="Kind of member" value={kind} onChange={(next) => setChosenKind(next as Member['kind'])}>
        <Group>
          <Radio value="user" label="User" />
          <Radio value="team" label="Team" />
          {provider && <Radio value="group" label="SSO group" />}
        </Group>
      </Radio.Group>
      {kind === 'team' ? (
        <TeamInput value={text} onChange={setText} />
      ) : (
        <TextInput
          label={kind === 'group' ? 'Add a group' : 'Add a member'}
          type={kind === 'group' ? 'text' : 'email'}
          placeholder={kind === 'group' ? `Group name in ${provider?.name}` : 'Email address'}
          required
          // On a phone, the keyboard would cover the list of members.
          autoFocus={!hasChosenKind && matchMedia('(pointer: fine)').matches}
          autoComplete="off"
          spellCheck={false}
          value={text}
          onChange={setText}
        />
      )}
      {isNewUser && (
        <PasswordInput
          label="Initial password"
          description="This address has no account yet. Choose at least 8 characters, and ask the user to change them."
          autoComplete="new-password"
          required
          value={password}
          onChange={setPassword}
        />
      )}
      <div className="add-member-options">
        <Radio.Group label="Role" value={role} onChange={(next) => setRole(next as Role)}>
          <Group my={6}>
            {roleChoices.map((choice) => (
              <Radio key={choice.role} value={choice.role} label={choice.role} title={choice.description} />
            ))}
          </Group>
        </Radio.Group>
        {access.hasEnvironments && <EnvironmentChoice access={access} value={projectIds} onChange={setProjectIds} />}
        <Group ms="auto">
          <ChangeButton
            type="submit"
            loading={add.isPending}
            disabledReason={projects.length === 0 ? 'Select an environment' : undefined}
          >
            {isNewUser ? 'Create account and add' : 'Add'}
          </ChangeButton>
        </Group>
      </div>
      {add.error && <AddError error={add.error} canCreateAccount={isNewUser} />}
    </Form>
  );
}

/** Suggests the teams that the user can list. Any other team is found by its exact name. */
function TeamInput({ value, onChange }: { value: string; onChange: (name: string) => void }) {
  const [term] = useDebouncedValue(value.trim(), debounceMs);
  const { data: teams = [] } = useInfiniteQuery(teamsQuery(term));
  return (
    <Autocomplete
      label="Add a team"
      placeholder="Team name"
      required
      spellCheck={false}
      data={teams.map(({ name }) => name)}
      value={value}
      onChange={onChange}
    />
  );
}

interface EnvironmentChoiceProps {
  readonly access: Access;
  readonly value: string[];
  readonly onChange: (projectIds: string[]) => void;
}

const EnvironmentChoice = ({ access, ...props }: EnvironmentChoiceProps) => (
  <Checkbox.Group label="Environments" {...props}>
    <Group my={6} style={{ rowGap: 4 }}>
      {access.managed.map((project) => (
        <Checkbox key={project.id} value={project.id} label={<UserText>{environmentNameOf(project)}</UserText>} />
      ))}
    </Group>
  </Checkbox.Group>
);

function AddError({ error, canCreateAccount }: { error: unknown; canCreateAccount: boolean }) {
  const provider = useSubject(login.provider);
  if (!hasCode(error, 'user-not-found')) return <ErrorAlert error={error} />;
  if (canCreateAccount) return null;
  const advice = provider
    ? `Ask them to sign in with ${provider.name} once, or add one of their groups.`
    : 'A system administrator can create the account.';
  return <ErrorAlert error={new Error(`No user has this email address. ${advice}`)} />;
}
