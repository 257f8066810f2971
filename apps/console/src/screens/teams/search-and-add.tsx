import { Autocomplete, Group } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useState } from 'react';
import { useAction } from '../../api/actions';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';
import { type Membership, useAddToTeam } from './team-membership';

const debounceMs = 200;

/** The state of a `SearchAndAdd`. The caller loads the suggestions for `term`. */
export function useOptionSearch() {
  const [text, setText] = useState('');
  const [term] = useDebouncedValue(text.trim(), debounceMs);
  return { text, setText, term };
}

interface SearchAndAddProps {
  readonly label: string;
  readonly placeholder: string;
  readonly search: ReturnType<typeof useOptionSearch>;
  readonly suggestions: readonly string[];
  /** Why the suggestions could not be loaded. */
  readonly error: Error | null;
  /** Looks up the exact name, and throws if it does not exist. */
  readonly findMembership: (name: string) => Promise<Membership>;
}

/** Adds the user or the team whose name the input shows. A suggestion only fills in that name. */
export function SearchAndAdd({ search, suggestions, error, findMembership, ...texts }: SearchAndAddProps) {
  const { text, setText } = search;
  const add = useAddToTeam();
  const onSuccess = (): void => setText((current) => (current === text ? '' : current));
  const find = useAction({
    mutationFn: findMembership,
    onSuccess: (membership) => add.start({ ...membership, onSuccess }),
  });
  const shownError = find.error ?? error;
  return (
    <Form onSubmit={() => find.mutate(text.trim())}>
      <Group align="flex-end" gap="sm" maw="32rem" wrap="nowrap">
        <Autocomplete {...texts} flex={1} spellCheck={false} data={suggestions} value={text} onChange={setText} />
        <ChangeButton
          type="submit"
          variant="default"
          loading={find.isPending || add.isPending}
          disabled={text.trim() === ''}
        >
          Add
        </ChangeButton>
      </Group>
      {shownError && <ErrorAlert error={shownError} />}
      {add.dialog}
    </Form>
  );
}
