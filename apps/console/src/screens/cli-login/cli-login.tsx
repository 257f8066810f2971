import { Alert, Button, Group, Stack, TextInput, Title } from '@mantine/core';
import { useInputState } from '@mantine/hooks';
import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { api, dataOf } from '../../api/client';
import { useAction } from '../../api/actions';
import { currentUserQuery } from '../../api/queries';
import { ErrorAlert } from '../../ui/error-alert';
import { UserText } from '../../ui/user-text';
import { Form } from '../../ui/form';
import { type CliLoginSearch, isMistyped, localCallbackOf, machineNameOf, parseCode } from './cli-login-search';

// Authorizes the CLI's login code. The request is never retried automatically, because the code is single-use and a
// retry would fail.
const createGrant = (code: string, machine: string, isLocal: boolean) =>
  dataOf(api.POST('/v1/auth/grants', { body: { code, machine, isLocal } }));

interface CliLoginProps {
  readonly search: CliLoginSearch;
  readonly goTo: (url: string) => void;
}

/** Asks the signed-in user to authorize `cg` to log in as them. */
export function CliLogin({ search, goTo }: CliLoginProps) {
  const machine = machineNameOf(search);
  const callback = localCallbackOf(search);
  return callback ? <LocalLogin machine={machine} {...callback} goTo={goTo} /> : <CodeLogin machine={machine} />;
}

interface LocalLoginProps {
  readonly machine: string;
  readonly code: string;
  /** The CLI's callback URL. */
  readonly url: string;
  readonly goTo: (url: string) => void;
}

/** The CLI runs on the same machine as the browser, and receives the grant through a redirect. */
function LocalLogin({ machine, code, url, goTo }: LocalLoginProps) {
  const authorize = useAction({
    mutationFn: () => createGrant(code, machine, true),
    onSuccess: ({ answer }) => goTo(`${url}?answer=${encodeURIComponent(answer ?? '')}`),
  });
  return (
    <Stack maw={560}>
      <GrantNotice machine={machine}>Authorize it only if you just ran </GrantNotice>
      {authorize.error && <ErrorAlert error={authorize.error} />}
      <Group>
        <Button onClick={() => authorize.mutate()} loading={authorize.isPending || authorize.isSuccess}>
          Authorize
        </Button>
        <Button variant="default" onClick={() => goTo(`${url}?refused=1`)}>
          Deny
        </Button>
      </Group>
    </Stack>
  );
}

/** The CLI runs on a machine without a browser, and displays a code. */
function CodeLogin({ machine }: { machine: string }) {
  const [text, setText] = useInputState('');
  const parsedCode = parseCode(text);
  const code = parsedCode !== undefined && isMistyped(parsedCode) ? undefined : parsedCode;
  const codeError = parsedCode
    ? 'This code has a typo. Compare it with the one in your terminal.'
    : 'The code has 15 characters: digits and the letters a to f';
  const authorize = useAction({ mutationFn: () => createGrant(code ?? '', machine, false) });
  const submit = (): void => {
    if (code !== undefined) authorize.mutate();
  };
  if (authorize.isSuccess)
    return (
      <div role="status">
        <Title order={2}>cg is authorized</Title>
        <p>
          Return to the terminal on <UserText>{machine}</UserText>. If it is not logged in, the code has expired (codes
          last five minutes). Run cg login again.
        </p>
      </div>
    );
  return (
    <Form onSubmit={submit}>
      <Stack maw={560}>
        <GrantNotice machine={machine}>
          Enter a code only if it appeared in your own terminal after you ran{' '}
        </GrantNotice>
        <Alert color="orange" title="Did someone send you this code?">
          That is a phishing attempt: the sender would be logged in as you. Close this page and tell your administrator.
        </Alert>
        <TextInput
          label="Code"
          description="The 15-character code shown by cg"
          required
          autoComplete="off"
          spellCheck={false}
          value={text}
          error={text.replace(/[\s-]/g, '').length >= 15 && !code && codeError}
          onChange={setText}
        />
        {authorize.error && <ErrorAlert error={authorize.error} />}
        <Group>
          <Button type="submit" disabled={!code} loading={authorize.isPending}>
            Authorize
          </Button>
        </Group>
      </Stack>
    </Form>
  );
}

/** Explains what the user is authorizing. `children` starts the last sentence, which ends with "cg login". */
function GrantNotice({ machine, children }: { machine: string; children: ReactNode }) {
  const { data: currentUser } = useQuery(currentUserQuery());
  return (
    <p>
      cg on{' '}
      <strong>
        <UserText>{machine}</UserText>
      </strong>{' '}
      will be able to do everything that {currentUser ? <UserText>{currentUser.email}</UserText> : 'you'} can, until you
      revoke its session under “Sessions and tokens”. {children}
      <span className="code">cg login</span>.
    </p>
  );
}
