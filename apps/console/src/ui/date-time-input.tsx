import { CloseButton, TextInput, type TextInputProps } from '@mantine/core';
import { type SyntheticEvent, useEffect, useRef } from 'react';
import { offsetText } from '@config-guardian/values';
import { validateDateTimeField, incompleteDateTime, possibleInstantsOf, localOffsetAt } from './local-time';

interface DateTimeInputProps extends Omit<TextInputProps, 'value' | 'onChange'> {
  readonly label: string;
  /** `2026-12-24T18:00` in the browser's time zone, an empty string, or `incompleteDateTime`. */
  readonly value: string;
  readonly onChange: (value: string) => void;
  readonly isClearable?: boolean;
  /**
   * The timestamp that the value was formatted from. It disambiguates a time that occurs twice when daylight saving
   * time ends.
   */
  readonly instant?: string | null | undefined;
}

/**
 * A date and time field that distinguishes half-filled from empty, and explains times that a daylight saving change
 * skips or repeats.
 */
export function DateTimeInput({ value, onChange, isClearable = true, instant, ...props }: DateTimeInputProps) {
  const input = useRef<HTMLInputElement>(null);
  // A half-filled field has the value `''`, so React sees no change when `value` is cleared. Clear the field directly.
  useEffect(() => {
    if (value === '' && input.current?.validity.badInput) input.current.value = '';
  }, [value]);
  const reportValue = ({ currentTarget }: SyntheticEvent<HTMLInputElement>): void => {
    const next = currentTarget.validity.badInput ? incompleteDateTime : currentTarget.value;
    if (next !== value) onChange(next);
  };
  return (
    <TextInput
      // Without a maximum, browsers accept six digits for the year.
      max="9999-12-31T23:59"
      {...props}
      ref={input}
      type="datetime-local"
      value={value === incompleteDateTime ? '' : value}
      description={describeAmbiguousTime(value, instant) ?? props.description}
      error={validateDateTimeField(value) ?? props.error}
      onChange={reportValue}
      // No change event fires between empty and half-filled. Key down covers Enter, which submits the form.
      onKeyDown={reportValue}
      onKeyUp={reportValue}
      onBlur={reportValue}
      rightSection={
        isClearable &&
        value !== '' && <CloseButton size="sm" aria-label={`Clear ${props.label}`} onClick={() => onChange('')} />
      }
    />
  );
}

function describeAmbiguousTime(value: string, instant: string | null | undefined): string | undefined {
  const [first, second] = possibleInstantsOf(value);
  if (first === undefined || second === undefined) return undefined;
  const isSecond = Math.floor(Date.parse(instant ?? '') / 60_000) * 60_000 === second;
  const offset = offsetText(localOffsetAt(isSecond ? second : first));
  return `${value.slice(11)} occurs twice on that day. The ${isSecond ? 'second' : 'first'} is used (UTC${offset}).`;
}
