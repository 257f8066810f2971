import { type ComboboxItem, Select, type SelectProps } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';

interface SearchSelectProps extends Omit<SelectProps, 'data' | 'value' | 'onChange'> {
  /** The options, including the selected one. */
  readonly data: readonly ComboboxItem[];
  readonly value: string | null;
  readonly onChange: (value: string | null) => void;
  /** Reports the typed text, for options that the server searches. */
  readonly onQueryChange?: (query: string) => void;
}

/**
 * A searchable select for a form, whose value is always what it displays. Typing clears the selection, a complete label
 * selects its option on Enter or blur, and any other text keeps the form from being submitted.
 */
export function SearchSelect({ data, value, onChange, onQueryChange, ...props }: SearchSelectProps) {
  const input = useRef<HTMLInputElement>(null);
  const [query, setQuery] = useState('');
  if (value !== null && query !== '') setQuery('');
  useEffect(() => onQueryChange?.(query), [query, onQueryChange]);
  useEffect(() => input.current?.setCustomValidity(query === '' ? '' : 'Select one of the options.'), [query]);
  const match = data.find(({ label }) => label === query.trim());
  const select = (next: string | null): void => {
    setQuery('');
    onChange(next);
  };
  return (
    <Select
      {...props}
      ref={input}
      searchable
      allowDeselect={false}
      data={match ? [match, ...data.filter((option) => option !== match)] : data}
      selectFirstOptionOnChange={match !== undefined}
      value={value}
      searchValue={data.find((option) => option.value === value)?.label ?? query}
      onChange={select}
      onInput={({ currentTarget }) => {
        setQuery(currentTarget.value);
        if (value !== null) onChange(null);
      }}
      onBlur={() => match && select(match.value)}
    />
  );
}
