import { Anchor, TextInput } from '@mantine/core';
import { useEffect, useRef, useState } from 'react';
import { Icon } from './icons';

interface FilterProps {
  readonly label: string;
  readonly placeholder: string;
  readonly value: string;
  readonly onChange: (text: string) => void;
}

const settleMs = 250;

/**
 * A debounced filter input. Without debouncing, an earlier value could come back late through the URL and overwrite
 * newer text.
 */
export function Filter({ label, placeholder, value, onChange }: FilterProps) {
  const [text, setText] = useState(value);
  const told = useRef(value);
  useEffect(() => {
    if (text === told.current) return undefined;
    const timer = setTimeout(() => {
      told.current = text;
      onChange(text);
    }, settleMs);
    return () => clearTimeout(timer);
  }, [text]);
  // Links and the back button change the value too.
  useEffect(() => {
    if (value === told.current) return;
    told.current = value;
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
