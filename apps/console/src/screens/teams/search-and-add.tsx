import { Group, Select } from '@mantine/core';
import { useDebouncedValue } from '@mantine/hooks';
import { useState } from 'react';
import { ChangeButton } from '../../ui/change-button';
import { ErrorAlert } from '../../ui/error-alert';
import { Form } from '../../ui/form';

const debounceMs = 200;

interface Option {
  readonly value: string;
  readonly label: string;
}

/** The state of a `SearchAndAdd`. The caller loads the options for `term`. */
export function useOptionSearch() {
  const [text, setText] = useState('');
  const [term] = useDebouncedValue(text.trim(), debounceMs);
  return { text, setText, term };
}

interface SearchAndAddProps {
  readonly label: string;
  readonly placeholder: string;
  readonly nothingFound: string;
  readonly search: ReturnType<typeof useOptionSearch>;
  readonly options: readonly Option[];
  /** Why the options could not be loaded. */
  readonly error: Error | null;
  readonly isAdding: boolean;
  readonly onAdd: (option: Option, onSuccess: () => void) => void;
}

/** Picks a user or a team from a list that the server searches, and adds it. */
export function SearchAndAdd({ search, options, error, isAdding, onAdd, ...texts }: SearchAndAddProps) {
  const [selected, setSelected] = useState<Option | null>(null);
  const clear = (): void => {
    setSelected(null);
    search.setText('');
  };
  return (
    <Form onSubmit={() => selected && onAdd(selected, clear)}>
      <Group align="flex-end" gap="sm" maw="32rem" wrap="nowrap">
        <Select
          label={texts.label}
          placeholder={texts.placeholder}
          nothingFoundMessage={texts.nothingFound}
          flex={1}
          searchable
          data={options}
          searchValue={search.text}
          onSearchChange={search.setText}
          value={selected?.value ?? null}
          onChange={(_value, option) => setSelected(option)}
        />
        <ChangeButton type="submit" variant="default" loading={isAdding} disabled={!selected}>
          Add
        </ChangeButton>
      </Group>
      {error && <ErrorAlert error={error} />}
    </Form>
  );
}
