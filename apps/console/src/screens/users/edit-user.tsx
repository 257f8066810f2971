import { Checkbox, PasswordInput, TextInput } from '@mantine/core';
import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ApiSchemas } from '../../api/client';
import { api, dataOf } from '../../api/client';
import { currentUserQuery } from '../../api/queries';
import { useChange } from '../../ui/use-change';
import { FormDialog } from '../../ui/form-dialog';

interface EditUserProps {
  readonly user: ApiSchemas['UserDto'];
  readonly onClose: () => void;
}

/** Edits a user's name, password or administrator flag. Sends only the changed fields. */
export function EditUser({ user, onClose }: EditUserProps) {
  const { id: userId, email } = user;
  const { data: currentUser } = useQuery(currentUserQuery());
  const [name, setName] = useState(user.name ?? '');
  const [password, setPassword] = useState('');
  const [isAdmin, setIsAdmin] = useState(user.isAdmin);
  const body = {
    ...(name !== (user.name ?? '') && { name: name || null }),
    ...(password && { password }),
    ...(isAdmin !== user.isAdmin && { isAdmin }),
  };
  const updateUser = useChange(
    (_input: undefined, header) =>
      dataOf(api.PATCH('/v1/users/{userId}', { params: { path: { userId }, header }, body })),
    {
      invalidates: [['users'], ['me']],
      successMessage: () => `Updated ${email}.`,
      onDone: onClose,
      showsErrorsInline: true,
    },
  );
  return (
    <FormDialog
      title={`Edit ${email}`}
      submitLabel="Save"
      canSubmit={Object.keys(body).length > 0}
      mutation={updateUser}
      onSubmit={() => updateUser.mutate(undefined)}
      onClose={onClose}
    >
      <TextInput
        label="Name"
        description="Optional"
        autoComplete="off"
        data-autofocus
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      />
      {/* Users change their own password under “Sessions and tokens”, which also asks for the current one. */}
      {currentUser && currentUser.id !== userId && (
        <PasswordInput
          label="New password"
          description="Use this to reset a lost password. It signs the user out everywhere. Ask them to change it under “Sessions and tokens”."
          autoComplete="new-password"
          value={password}
          onChange={(event) => setPassword(event.currentTarget.value)}
          visibilityToggleButtonProps={{ 'aria-label': 'Show password', tabIndex: 0 }}
        />
      )}
      <Checkbox
        label="System administrator"
        description="Full access to every project"
        checked={isAdmin}
        onChange={(event) => setIsAdmin(event.currentTarget.checked)}
      />
    </FormDialog>
  );
}
