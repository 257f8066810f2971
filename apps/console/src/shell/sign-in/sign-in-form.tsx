import { Button, PasswordInput, Stack, TextInput } from '@mantine/core';
import { useMutation } from '@tanstack/react-query';
import { useState } from 'react';
import { login } from '../../api/login';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

interface SignInFormProps {
  readonly knownEmail?: string;
  /** Whether SSO is offered above this form. */
  readonly isSecondary?: boolean;
}

export function SignInForm({ knownEmail = '', isSecondary = false }: SignInFormProps) {
  const [email, setEmail] = useState(knownEmail);
  const [password, setPassword] = useState('');
  const signIn = useMutation({ mutationFn: () => login.signIn(email, password) });
  return (
    <Form onSubmit={() => signIn.mutate()}>
      <Stack>
        <TextInput
          label="Email"
          type="email"
          name="email"
          autoComplete="username"
          required
          withAsterisk={false}
          value={email}
          onChange={(event) => setEmail(event.currentTarget.value)}
          data-autofocus={(!isSecondary && knownEmail === '') || undefined}
          autoFocus={!isSecondary && knownEmail === ''}
        />
        <PasswordInput
          label="Password"
          name="password"
          autoComplete="current-password"
          required
          withAsterisk={false}
          value={password}
          onChange={(event) => setPassword(event.currentTarget.value)}
          data-autofocus={(!isSecondary && knownEmail !== '') || undefined}
          visibilityToggleButtonProps={{ 'aria-label': 'Show password', tabIndex: 0 }}
        />
        {signIn.error && <ErrorAlert error={signIn.error} />}
        <Button type="submit" variant={isSecondary ? 'default' : 'filled'} loading={signIn.isPending} fullWidth>
          Sign in
        </Button>
      </Stack>
    </Form>
  );
}
