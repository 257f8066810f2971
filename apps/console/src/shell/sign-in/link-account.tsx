import { Button, PasswordInput, Stack, Text, TextInput, Title } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { login } from '../../api/login';
import { hasCode } from '../../api/problem';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { ssoUrl } from './sso-result';

interface LinkAccountProps {
  /** The address shared by the SSO identity and the existing user. */
  readonly email: string;
  readonly provider: string;
  readonly onCancel: () => void;
}

/** Links an existing password user to their SSO identity, by asking for the password once. */
export function LinkAccount({ email, provider, onCancel }: LinkAccountProps) {
  const [password, setPassword] = useState('');
  const link = useMutation({
    mutationFn: () => login.link(password),
    onSuccess: (next) => location.assign(ssoUrl(undefined, next)),
  });
  return (
    <Form onSubmit={() => link.mutate()}>
      <Stack>
        <Title order={2}>Link your existing account</Title>
        <Text>
          You have been signing in with a password. Enter it one last time to switch to {provider}. You keep your
          projects and roles.
        </Text>
        <TextInput label="Email" autoComplete="username" readOnly value={email} />
        <PasswordInput
          label="Password"
          autoComplete="current-password"
          required
          withAsterisk={false}
          autoFocus
          value={password}
          onChange={(event) => setPassword(event.currentTarget.value)}
          visibilityToggleButtonProps={{ 'aria-label': 'Show password', tabIndex: 0 }}
        />
        {link.error && (
          <ErrorAlert
            error={hasCode(link.error, 'invalid-credentials') ? new Error('Incorrect password.') : link.error}
          />
        )}
        <Button type="submit" loading={link.isPending || link.isSuccess} fullWidth>
          Continue with {provider}
        </Button>
        <Button variant="subtle" onClick={onCancel}>
          Sign in another way
        </Button>
        <Text size="sm" c="dimmed">
          Forgot your password? A system administrator can reset it under Users.
        </Text>
      </Stack>
    </Form>
  );
}
