import { Checkbox, type CheckboxProps, Group, PasswordInput, Skeleton, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useInfiniteQuery, useQuery } from '@tanstack/react-query';
import { useNavigate, useSearch } from '@tanstack/react-router';
import { useState } from 'react';
import { type ApiSchemas, api, dataOf } from '../../api/client';
import { deletedUsersQuery } from '../../api/deletion';
import { currentUserQuery, usersQuery } from '../../api/queries';
import { ifUnchanged } from '../../api/retry-write';
import { useChange } from '../../ui/use-change';
import { DeletedList } from '../../shell/deleted-list';
import { DeletionDialog } from '../../shell/deletion-dialog';
import { type Restorable, notifyDeleted } from '../../shell/restore-deleted';
import { Avatar } from '../../ui/avatar';
import { Empty } from '../../ui/empty';
import { Filter } from '../../ui/filter';
import { FormDialog } from '../../ui/form-dialog';
import { Icon } from '../../ui/icons';
import { TextLink } from '../../ui/links';
import { PagedView } from '../../ui/load-more';
import { Screen } from '../../ui/screen';
import { Table, RowButton, TimeCell } from '../../ui/table';
import { UserText, UserNote } from '../../ui/user-text';
import { RevokeTokensCheckbox } from '../account/revoke-tokens-checkbox';
import { PendingRequests } from './pending-requests';
import { ChangedElsewhere } from '../../ui/changed-elsewhere';
import { usePinnedFields, useSubmitIfCurrent } from '../../ui/use-pinned';
import { OpenButton } from '../../ui/dialog-buttons';

const toRestorableUser = ({ id, email }: Pick<ApiSchemas['UserDto'], 'id' | 'email'>): Restorable => ({
  id,
  name: email,
  nameLabel: 'New email',
  restore: (header, newEmail) =>
    dataOf(
      api.POST('/v1/users/{userId}/restore', { params: { path: { userId: id }, header }, body: { email: newEmail } }),
    ),
});

export function UsersScreen() {
  const { data: currentUser } = useQuery(currentUserQuery());
  if (!currentUser) return <Skeleton h={240} />;
  if (currentUser.isAdmin) return <AllUsers currentUserId={currentUser.id} />;
  return (
    <Empty isPage icon="members" title="Only system administrators can view all users">
      You can find your teammates under Access in a project's settings. <TextLink to="/">All projects</TextLink>
    </Empty>
  );
}

function AllUsers({ currentUserId }: { readonly currentUserId: string }) {
  const { q = '' } = useSearch({ from: '/users' });
  const navigate = useNavigate();
  const list = useInfiniteQuery(usersQuery(q));
  const [userToEdit, setUserToEdit] = useState<ApiSchemas['UserDto']>();
  const [userToDelete, setUserToDelete] = useState<ApiSchemas['UserDto']>();
  const remove = useChange(
    ({ id: userId }: ApiSchemas['UserDto'], header) =>
      dataOf(api.DELETE('/v1/users/{userId}', { params: { path: { userId }, header } })),
    {
      onDone: (_result, user) => notifyDeleted('User deleted.', toRestorableUser(user)),
    },
  );
  return (
    <Screen
      title="Users"
      subtitle="Everyone who can sign in. Open a user to see their teams, roles and API tokens."
      actions={
        <OpenButton label="Create user" variant="filled" leftSection={<Icon name="add" />}>
          {(onClose) => <CreateUser onClose={onClose} />}
        </OpenButton>
      }
    >
      <Filter
        label="Filter users"
        placeholder="Filter by email or name"
        value={q}
        onChange={(text) => void navigate({ to: '/users', search: { q: text }, replace: true })}
      />
      <PagedView query={list}>
        {(items) =>
          items.length === 0 ? (
            <Empty icon="members" title="No matching users" />
          ) : (
            <Table columns={['User', 'Name', 'Created']} hasActions>
              {items.map((user) => (
                <UserRow key={user.id} user={user} onEdit={setUserToEdit} onDelete={setUserToDelete} />
              ))}
            </Table>
          )
        }
      </PagedView>
      <DeletedList query={deletedUsersQuery()} toRestorable={toRestorableUser} />
      {userToDelete && (
        <DeletionDialog
          kind="other"
          path={`/v1/users/${userToDelete.id}`}
          name={userToDelete.email}
          requiresName={userToDelete.id === currentUserId}
          onConfirm={() => remove.mutate(userToDelete)}
          onClose={() => setUserToDelete(undefined)}
        >
          {userToDelete.id === currentUserId && (
            <b className="error">This is your own account. Only another system administrator can restore it.</b>
          )}
          <p>
            The user is signed out everywhere, and their API tokens stop working. If you restore the user, they get
            their roles back but must sign in again and create new tokens.
          </p>
          <PendingRequests userId={userToDelete.id} />
        </DeletionDialog>
      )}
      {userToEdit && (
        <EditUser
          user={list.data?.find(({ id }) => id === userToEdit.id) ?? userToEdit}
          onClose={() => setUserToEdit(undefined)}
        />
      )}
    </Screen>
  );
}

interface UserRowProps {
  readonly user: ApiSchemas['UserDto'];
  readonly onEdit: (user: ApiSchemas['UserDto']) => void;
  readonly onDelete: (user: ApiSchemas['UserDto']) => void;
}

const UserRow = ({ user, onEdit, onDelete }: UserRowProps) => (
  <tr>
    <td>
      <span className="place-name">
        <Avatar name={user.email} />
        <TextLink to="/users/$userId" params={{ userId: user.id }} c="inherit">
          <UserText>{user.email}</UserText>
        </TextLink>
        {user.isAdmin && <span className="tag">system administrator</span>}{' '}
        {user.suspendedAt && <span className="tag">suspended</span>}
      </span>
    </td>
    <td>{user.name && <UserNote text={user.name} />}</td>
    <TimeCell time={user.createdAt} isOptional />
    <td className="col-narrow">
      <Group gap="xs" justify="flex-end" wrap="nowrap">
        <RowButton label="Edit" target={user.email} onClick={() => onEdit(user)} />
        <RowButton label="Delete" target={user.email} onClick={() => onDelete(user)} />
      </Group>
    </td>
  </tr>
);

const SystemAdminCheckbox = (props: Pick<CheckboxProps, 'checked' | 'onChange'>) => (
  <Checkbox
    label="System administrator"
    description="Has full access to every project, including production. Can remove protection, erase history, and manage all users and the cluster."
    {...props}
  />
);

function CreateUser({ onClose }: { onClose: () => void }) {
  const [email, setEmail] = useInputState('');
  const [name, setName] = useInputState('');
  const [password, setPassword] = useInputState('');
  const [isAdmin, setIsAdmin] = useInputState(false);
  const create = useChange(
    (_input: undefined, header) =>
      dataOf(api.POST('/v1/users', { params: { header }, body: { email, password, isAdmin, ...(name && { name }) } })),
    { successMessage: (user) => `${user.email} can sign in now.`, onDone: onClose, showsErrorsInline: true },
  );
  return (
    <FormDialog
      title="Create user"
      submitLabel={isAdmin ? 'Create system administrator' : 'Create user'}
      mutation={create}
      onSubmit={() => create.mutate(undefined)}
      onClose={onClose}
    >
      <TextInput
        label="Email"
        type="email"
        autoComplete="off"
        required
        data-autofocus
        value={email}
        onChange={setEmail}
      />
      <TextInput label="Name" description="Optional" autoComplete="off" value={name} onChange={setName} />
      <PasswordInput
        label="Initial password"
        description="At least 8 characters, and not a common password. Ask the user to change it under “Sessions and tokens”."
        autoComplete="new-password"
        required
        value={password}
        onChange={setPassword}
      />
      <SystemAdminCheckbox checked={isAdmin} onChange={setIsAdmin} />
    </FormDialog>
  );
}

interface EditUserProps {
  readonly user: ApiSchemas['UserDto'];
  readonly onClose: () => void;
}

/** Edits a user's name, password or administrator flag. Sends only the changed fields. */
function EditUser({ user, onClose }: EditUserProps) {
  const { id: userId, email } = user;
  const { data: currentUser } = useQuery(currentUserQuery());
  const form = usePinnedFields({ name: user.name, isAdmin: user.isAdmin });
  const [password, setPassword] = useInputState('');
  const [revokeTokens, setRevokeTokens] = useState(false);
  const body = {
    ...form.edits,
    ...(password && { password }),
    ...(password && revokeTokens && { revokeTokens }),
  };
  const updateUser = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.PATCH('/v1/users/{userId}', { params: { path: { userId }, header: ifUnchanged(header, user) }, body }),
      ),
    { successMessage: () => `Updated ${email}.`, onDone: onClose, showsErrorsInline: true },
  );
  const { submit, isChecking } = useSubmitIfCurrent(form, { queryKey: ['users'] }, () => updateUser.mutate(undefined));
  return (
    <FormDialog
      title={`Edit ${email}`}
      submitLabel={body.isAdmin ? 'Make system administrator' : 'Save'}
      canSubmit={Object.keys(body).length > 0 && !form.isOutdated}
      mutation={{ isPending: isChecking || updateUser.isPending, error: updateUser.error }}
      onSubmit={submit}
      onClose={onClose}
    >
      <TextInput
        label="Name"
        description="Optional"
        autoComplete="off"
        data-autofocus
        value={form.values.name ?? ''}
        onChange={({ currentTarget }) => form.edit({ name: currentTarget.value || null })}
      />
      {/* Users change their own password under “Sessions and tokens”, which also asks for the current one. */}
      {currentUser && currentUser.id !== userId && (
        <PasswordInput
          label="New password"
          description="Use this to reset a lost password. It signs the user out everywhere. Ask them to change it under “Sessions and tokens”."
          autoComplete="new-password"
          value={password}
          onChange={setPassword}
        />
      )}
      {password && <RevokeTokensCheckbox userId={userId} checked={revokeTokens} onChange={setRevokeTokens} />}
      <SystemAdminCheckbox
        checked={form.values.isAdmin}
        onChange={({ currentTarget }) => form.edit({ isAdmin: currentTarget.checked })}
      />
      <ChangedElsewhere pin={form}>
        {user.name === null ? (
          'The name was removed.'
        ) : (
          <>
            The name is now <UserText>{user.name}</UserText>.
          </>
        )}
      </ChangedElsewhere>
    </FormDialog>
  );
}
