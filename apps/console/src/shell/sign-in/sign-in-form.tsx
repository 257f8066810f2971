import { Button, PasswordInput, Stack, TextInput } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { login } from '../../api/login';
import { useAction } from '../../api/actions';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

interface SignInFormProps {
  readonly knownEmail?: string;
  /** Whether SSO is offered above this form. */
  readonly isSecondary?: boolean;
}

export function SignInForm({ knownEmail = '', isSecondary = false }: SignInFormProps) {
  const [email, setEmail] = useInputState(knownEmail);
  const [password, setPassword] = useInputState('');
  const signIn = useAction({ mutationFn: () => login.signIn(email, password) });
  return (
    <Form onSubmit={() => signIn.mutate()}>
      <Stack>
        <TextInput
          label="Email"
          type="email"
          name="email"
          autoComplete="username"
          required
          value={email}
          onChange={setEmail}
          data-autofocus={(!isSecondary && knownEmail === '') || undefined}
          autoFocus={!isSecondary && knownEmail === ''}
        />
        <PasswordInput
          label="Password"
          name="password"
          autoComplete="current-password"
          required
          value={password}
          onChange={setPassword}
          data-autofocus={(!isSecondary && knownEmail !== '') || undefined}
        />
        {signIn.error && <ErrorAlert error={signIn.error} />}
        <Button type="submit" variant={isSecondary ? 'default' : 'filled'} loading={signIn.isPending} fullWidth>
          Sign in
        </Button>
      </Stack>
    </Form>
  );
}
