import { Button, Group, PasswordInput, Stack } from '@mantine/core';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { useChange } from '../../ui/use-change';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

const visibilityToggleProps = { 'aria-label': 'Show password', tabIndex: 0 };

/** Changing the password revokes all sessions, including this one, so the user has to sign in again. */
export function ChangePassword({ userId }: { userId: string }) {
  const [currentPassword, setCurrentPassword] = useState('');
  const [password, setPassword] = useState('');
  const changePassword = useChange(
    (_input: undefined, header) =>
      dataOf(
        api.PATCH('/v1/users/{userId}', { params: { path: { userId }, header }, body: { currentPassword, password } }),
      ),
    {
      invalidates: [['logins']],
      successMessage: () => 'Password changed. All your sessions have been revoked.',
      onDone: () => {
        setCurrentPassword('');
        setPassword('');
      },
      showsErrorsInline: true,
    },
  );
  return (
    <Form onSubmit={() => changePassword.mutate(undefined)}>
      <Stack maw={420}>
        <PasswordInput
          label="Current password"
          autoComplete="current-password"
          required
          withAsterisk={false}
          value={currentPassword}
          onChange={(event) => setCurrentPassword(event.currentTarget.value)}
          visibilityToggleButtonProps={visibilityToggleProps}
        />
        <PasswordInput
          label="New password"
          autoComplete="new-password"
          required
          withAsterisk={false}
          value={password}
          onChange={(event) => setPassword(event.currentTarget.value)}
          visibilityToggleButtonProps={visibilityToggleProps}
        />
        {changePassword.error && <ErrorAlert error={changePassword.error} />}
        <Group>
          <Button type="submit" variant="default" loading={changePassword.isPending}>
            Change password
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}
