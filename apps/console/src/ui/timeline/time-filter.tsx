import { Select, TextInput } from '@mantine/core';
import { useState } from 'react';
import { DateTimeInput } from '../date-time-input';
import { fromDateTimeField, validateDateTimeField } from '../local-time';
import { type FilterInputProps, useSyncedText } from './filter-inputs';
import { latestDayOf, marginOf, marginsInMinutes, parseClockTime, presetDurationsMs, toFieldValue } from './time-range';
import type { TimeSearch } from './time-search';

interface TimeFilterProps {
  readonly search: TimeSearch;
  /** Receives the whole new time range. */
  readonly onChange: (search: TimeSearch) => void;
}

export function TimeFilter({ search, onChange }: TimeFilterProps) {
  const { last, around, from, to } = search;
  const [wantsCustom, setWantsCustom] = useState(false);
  const isCustom = !last && !around && (wantsCustom || Boolean(from ?? to));
  const choose = (next: TimeSearch, custom = false): void => {
    setWantsCustom(custom);
    onChange(next);
  };
  return (
    <div className="filter-row">
      <div className="filter-toggles" role="group" aria-label="Time range">
        <button type="button" aria-pressed={!last && !around && !isCustom} onClick={() => choose({})}>
          Any time
        </button>
        {Array.from(presetDurationsMs.keys(), (preset) => (
          <button key={preset} type="button" aria-pressed={last === preset} onClick={() => choose({ last: preset })}>
            Last {preset}
          </button>
        ))}
        <button type="button" aria-pressed={isCustom} onClick={() => choose({ from, to }, true)}>
          Custom
        </button>
      </div>
      {isCustom ? (
        (['from', 'to'] as const).map((bound) => (
          <BoundField
            key={bound}
            label={bound === 'from' ? 'From' : 'To'}
            value={toFieldValue(search[bound], bound)}
            onChange={(value) => choose({ from, to, [bound]: fromDateTimeField(value) }, true)}
          />
        ))
      ) : (
        <AroundFields search={search} onChange={choose} />
      )}
    </div>
  );
}

function BoundField({ label, value, onChange }: FilterInputProps & { readonly label: string }) {
  const [text, setText] = useSyncedText(value);
  return (
    <DateTimeInput
      className="filter-labelled"
      label={label}
      value={text}
      onChange={(next) => {
        setText(next);
        if (validateDateTimeField(next) === undefined) onChange(next);
      }}
    />
  );
}

function combine(dayText: string, timeText: string): string | undefined {
  const time = parseClockTime(timeText);
  return time && `${dayText}T${time}`;
}

/** A clock time is enough. The day and the margin appear once it is entered. */
function AroundFields({ search, onChange }: TimeFilterProps) {
  const { around, within } = search;
  const [appliedDay = '', appliedTime = ''] = toFieldValue(around).split('T');
  const [day, setDay] = useSyncedText(appliedDay);
  const [text, setText] = useSyncedText(appliedTime);
  const [isTyping, setIsTyping] = useState(false);
  const [guessedDay, setGuessedDay] = useState<string>();
  const update = (dayText: string, timeText: string): void => {
    setDay(dayText);
    setText(timeText);
    const instant = fromDateTimeField(combine(dayText, timeText) ?? '');
    if (instant) onChange({ around: instant, within });
    else if (timeText === '' && around) onChange({});
  };
  /** The day follows the time, unless the user or a link has chosen it. */
  const changeTime = (timeText: string): void => {
    const time = parseClockTime(timeText);
    if (!time || (around && day !== guessedDay)) return update(day, timeText);
    const guess = latestDayOf(time);
    setGuessedDay(guess);
    update(guess, timeText);
  };
  const changeDay = (dayText: string): void => {
    setGuessedDay(undefined);
    update(dayText, text);
  };
  const value = combine(day, text);
  return (
    <>
      <TextInput
        className="filter-labelled filter-clock"
        label="Around a time"
        placeholder="hh:mm"
        inputMode="numeric"
        autoComplete="off"
        value={text}
        error={value ? validateDateTimeField(value) : !isTyping && (text || around) && 'Enter a time such as 14:05'}
        onChange={({ currentTarget }) => changeTime(currentTarget.value)}
        onKeyDown={({ key }) => setIsTyping(key !== 'Enter')}
        onBlur={() => setIsTyping(false)}
      />
      {around && (
        <>
          <TextInput
            type="date"
            aria-label="Day"
            max="9999-12-31"
            value={day}
            onChange={({ currentTarget }) => changeDay(currentTarget.value)}
          />
          <Select
            aria-label="Margin"
            w={124}
            rightSectionWidth={24}
            allowDeselect={false}
            data={marginsInMinutes.map((minutes) => ({ value: String(minutes), label: `± ${minutes} min` }))}
            value={String(marginOf(search))}
            onChange={(minutes) => onChange({ around, within: minutes ?? undefined })}
          />
        </>
      )}
    </>
  );
}
