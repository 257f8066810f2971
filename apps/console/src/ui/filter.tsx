import { Anchor, TextInput } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { Icon } from './icons';

interface FilterProps {
  readonly label: string;
  readonly placeholder: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
}

const debounceMs = 250;

/**
 * A debounced filter input whose value is stored in the URL. Without debouncing, a delayed URL update could overwrite
 * text that the user has typed since.
 */
export function Filter({ label, placeholder, value, onChange }: FilterProps) {
  const [text, setText] = useState(value);
  const lastReported = useRef(value);
  useEffect(() => {
    if (text === lastReported.current) return undefined;
    const timer = setTimeout(() => {
      lastReported.current = text;
      onChange(text);
    }, debounceMs);
    return () => clearTimeout(timer);
    // oxlint-disable-next-line react/exhaustive-deps -- A new `onChange` must not restart the debounce timer.
  }, [text]);
  // Links and the back button change the value too.
  useEffect(() => {
    if (value === lastReported.current) return;
    lastReported.current = value;
    setText(value);
  }, [value]);
  return (
    <TextInput
      aria-label={label}
      placeholder={placeholder}
      leftSection={<Icon name="search" />}
      data-filter
      maw="32rem"
      maxLength={200}
      value={text}
      onChange={(event) => setText(event.currentTarget.value)}
      rightSection={
        text && (
          <Anchor
            component="button"
            type="button"
            display="flex"
            onClick={() => setText('')}
            aria-label="Clear the filter"
          >
            <Icon name="remove" size={16} />
          </Anchor>
        )
      }
    />
  );
}
