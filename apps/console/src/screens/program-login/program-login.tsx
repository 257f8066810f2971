import { Alert, Button, Group, Stack, TextInput, Title } from '@mantine/core';
import { useMutation, useQuery } from '@tanstack/react-query';
import type { FormEvent, ReactNode } from 'react';
import { useState } from 'react';
import { api, dataOf } from '../../api/client';
import { me } from '../../api/queries';
import { Trouble } from '../../ui/trouble';
import { Written } from '../../ui/written-text';
import type { ProgramLoginSearch } from './program-login-search';
import { codeIn, isMistyped, machineIn, waitingIn } from './program-login-search';

// Never retried automatically: the code is single-use, so the first response would be lost.
const grant = (code: string, machine: string, isLocal: boolean) =>
  dataOf(api.POST('/v1/auth/grants', { body: { code, machine, isLocal } }));

interface ProgramLoginProps {
  readonly search: ProgramLoginSearch;
  readonly goTo: (url: string) => void;
}

/** Asks the signed-in user to authorize `cg` to log in as them. */
export function ProgramLogin({ search, goTo }: ProgramLoginProps) {
  const machine = machineIn(search);
  const waiting = waitingIn(search);
  return waiting ? <Nearby machine={machine} {...waiting} goTo={goTo} /> : <Elsewhere machine={machine} />;
}

interface NearbyProps {
  readonly machine: string;
  readonly code: string;
  /** The CLI's callback URL. */
  readonly url: string;
  readonly goTo: (url: string) => void;
}

/** The CLI runs on the same machine as the browser, and receives the grant through a redirect. */
function Nearby({ machine, code, url, goTo }: NearbyProps) {
  const allow = useMutation({
    mutationFn: () => grant(code, machine, true),
    onSuccess: ({ answer }) => goTo(`${url}?answer=${encodeURIComponent(answer ?? '')}`),
  });
  return (
    <Stack maw={560}>
      <What machine={machine}>Authorize it only if you just ran </What>
      {allow.error && <Trouble error={allow.error} />}
      <Group>
        <Button onClick={() => allow.mutate()} loading={allow.isPending || allow.isSuccess}>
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
function Elsewhere({ machine }: { machine: string }) {
  const [text, setText] = useState('');
  const typed = codeIn(text);
  const code = typed !== undefined && isMistyped(typed) ? undefined : typed;
  const mistake = typed
    ? 'This code has a typo. Compare it with the one in your terminal.'
    : 'The code has 15 characters: digits and the letters a to f';
  const allow = useMutation({ mutationFn: () => grant(code ?? '', machine, false) });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (code !== undefined) allow.mutate();
  };
  if (allow.isSuccess)
    return (
      <div role="status">
        <Title order={2}>cg is authorized</Title>
        <p>
          Return to the terminal on <Written>{machine}</Written>. If it is not logged in, the code has expired (codes
          last five minutes). Run cg login again.
        </p>
      </div>
    );
  return (
    <form onSubmit={submit}>
      <Stack maw={560}>
        <What machine={machine}>Enter a code only if it appeared in your own terminal after you ran </What>
        <Alert color="orange" title="Did someone send you this code?">
          That is a phishing attempt: the sender would be logged in as you. Close this page and tell your administrator.
        </Alert>
        <TextInput
          label="Code"
          description="The 15-character code shown by cg"
          required
          withAsterisk={false}
          autoComplete="off"
          spellCheck={false}
          value={text}
          error={text.replace(/[\s-]/g, '').length >= 15 && !code && mistake}
          onChange={(event) => setText(event.currentTarget.value)}
        />
        {allow.error && <Trouble error={allow.error} />}
        <Group>
          <Button type="submit" disabled={!code} loading={allow.isPending}>
            Authorize
          </Button>
        </Group>
      </Stack>
    </form>
  );
}

function What({ machine, children }: { machine: string; children: ReactNode }) {
  const { data: self } = useQuery(me());
  return (
    <p>
      cg on{' '}
      <strong>
        <Written>{machine}</Written>
      </strong>{' '}
      will be able to do everything that {self ? <Written>{self.email}</Written> : 'you'} can, until you revoke its
      session under “Sessions and tokens”. {children}
      <span className="code">cg login</span>.
    </p>
  );
}
