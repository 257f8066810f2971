import { offsetText } from '@config-guardian/values';
import { Button, Checkbox, Group } from '@mantine/core';
import { useState } from 'react';
import { scrollToCenter } from '../../ui/scroll-to-center';
import { DateTimeInput } from '../../ui/date-time-input';
import { validateDateTimeField, fromDateTimeField, localOffsetAt, toDateTimeField } from '../../ui/local-time';
import { localTimeZone } from '../../ui/scheduled-time';
import { endPresets, formatElapsed, startPresets } from './schedule-presets';
import './schedule.css';

export type TimeName = 'publishAt' | 'until';

/** The raw input values: local time, without a time zone. */
export interface ScheduleTimes {
  readonly publishAt: string;
  /** When the change expires. */
  readonly until: string;
  /** The timestamps that presets chose. Unlike the inputs, they are unambiguous when an hour repeats. */
  readonly exact?: Readonly<Partial<Record<TimeName, string>>>;
}

export const emptyTimes: ScheduleTimes = { publishAt: '', until: '' };

const timeLabels = { publishAt: 'Publish at', until: 'Expires at' } as const;

/** The times of a change request that is being edited. */
type SavedTimes = Readonly<Record<TimeName | 'timeZone', string | null>>;

const noSavedTimes: SavedTimes = { publishAt: null, until: null, timeZone: null };

/**
 * Converts the inputs to change request fields. If the user has not edited a time, its saved value is reused, because
 * the input has no seconds and cannot distinguish the two occurrences of the hour that repeats when daylight saving
 * time ends.
 */
export function toScheduleFields(times: ScheduleTimes, saved = noSavedTimes): SavedTimes {
  const isUntouched = (name: TimeName): boolean => !times.exact?.[name] && times[name] === toDateTimeField(saved[name]);
  const timeOf = (name: TimeName): string | null =>
    isUntouched(name) ? saved[name] : (times.exact?.[name] ?? fromDateTimeField(times[name]) ?? null);
  const [publishAt, until] = [timeOf('publishAt'), timeOf('until')];
  if (isUntouched('publishAt') && isUntouched('until')) return { publishAt, until, timeZone: saved.timeZone };
  return { publishAt, until, timeZone: (publishAt ?? until) === null ? null : localTimeZone() };
}

/** Returns the reason why these times cannot be submitted, if any. */
export function validateTimes(times: ScheduleTimes, saved = noSavedTimes, now = Date.now()): string | undefined {
  for (const name of ['publishAt', 'until'] as const)
    if (validateDateTimeField(times[name]) !== undefined) return `Correct or clear “${timeLabels[name]}”`;
  const { publishAt, until } = toScheduleFields(times, saved);
  const start = publishAt === null ? now : Date.parse(publishAt);
  if (publishAt !== null && start <= now) return 'The publish time must be in the future';
  return until !== null && Date.parse(until) <= start ? 'The expiry must be after the publish time' : undefined;
}

interface PublishOnApprovalProps {
  readonly isStaged: boolean;
  readonly isChecked: boolean;
  readonly onChange: (isChecked: boolean) => void;
}

export const PublishOnApproval = ({ isStaged, isChecked, onChange }: PublishOnApprovalProps) => (
  <Checkbox
    label={`${isStaged ? 'Start the rollout' : 'Publish'} as soon as it is approved`}
    checked={isChecked}
    onChange={({ currentTarget }) => onChange(currentTarget.checked)}
  />
);

interface ScheduleFieldsProps {
  readonly times: ScheduleTimes;
  readonly saved?: SavedTimes;
  readonly onChange: (times: ScheduleTimes) => void;
  readonly needsApproval: boolean;
  readonly isStaged?: boolean;
  /** Offers only this time, which is then required. */
  readonly only?: TimeName | undefined;
  /** The expiry that is being extended. Presets count from it. */
  readonly currentExpiry?: string | null | undefined;
  readonly autoFocus?: boolean;
}

const withInput = (times: ScheduleTimes, name: TimeName, value: string, exact?: string): ScheduleTimes => ({
  ...times,
  [name]: value,
  exact: { ...times.exact, [name]: exact },
});

function withInstant(times: ScheduleTimes, name: TimeName, epochMs: number): ScheduleTimes {
  const time = new Date(epochMs - (epochMs % 60_000)).toISOString();
  return withInput(times, name, toDateTimeField(time), time);
}

/** Saving an edited change request publishes nothing. */
function describeUnscheduledStart({
  needsApproval,
  saved,
}: Pick<ScheduleFieldsProps, 'needsApproval' | 'saved'>): string {
  if (needsApproval) return 'after approval';
  return saved ? 'manually after saving' : 'now';
}

type Duration = keyof typeof endPresets;

/** Chooses when a change starts and ends, with presets or exact times, and summarizes the result. */
export function ScheduleFields(props: ScheduleFieldsProps) {
  const { times, saved, onChange, isStaged, only, currentExpiry, autoFocus } = props;
  /** While a duration is selected, the end follows the start. */
  const [duration, setDuration] = useState<Duration>();
  const change = (next: ScheduleTimes, nextDuration?: Duration): void => {
    const start = toScheduleFields(next, saved).publishAt ?? currentExpiry;
    const from = start ? Date.parse(start) : Date.now();
    setDuration(nextDuration);
    onChange(nextDuration ? withInstant(next, 'until', endPresets[nextDuration](from, localOffsetAt)) : next);
  };
  const { publishAt, until } = toScheduleFields(times, saved);
  return (
    <div ref={autoFocus ? scrollToCenter : undefined} className="schedule" role="group" aria-label="Schedule">
      <Group justify="space-between" gap="xs">
        <b>Schedule</b>
        <span className="hint">Time zone: {localTimeZone().replaceAll('_', ' ')}</span>
      </Group>
      <Group align="flex-start">
        {only !== 'until' && (
          <div className="grow">
            <DateTimeInput
              label={isStaged ? 'Start at' : timeLabels.publishAt}
              instant={publishAt}
              description={
                !only && `Leave empty to ${isStaged ? 'start' : 'publish'} ${describeUnscheduledStart(props)}`
              }
              autoFocus={autoFocus}
              value={times.publishAt}
              onChange={(value) => change(withInput(times, 'publishAt', value), duration)}
            />
            <Group gap={4} mt={6} role="group" aria-label="Start presets">
              {Object.entries(startPresets).map(([name, preset]) => (
                <Button
                  key={name}
                  size="compact-xs"
                  h={26}
                  variant="default"
                  onClick={() => change(withInstant(times, 'publishAt', preset(Date.now(), localOffsetAt)), duration)}
                >
                  {name}
                </Button>
              ))}
            </Group>
          </div>
        )}
        {only !== 'publishAt' && (
          <div className="grow">
            <DateTimeInput
              label={timeLabels.until}
              instant={until}
              description={!only && 'Leave empty for a permanent change'}
              value={times.until}
              onChange={(value) => change(withInput(times, 'until', value))}
            />
            <Group gap={4} mt={6} role="group" aria-label="End presets">
              <span className="hint">{currentExpiry ? 'Add' : 'After'}</span>
              {(Object.keys(endPresets) as Duration[]).map((name) => (
                <Button
                  key={name}
                  size="compact-xs"
                  h={26}
                  variant={name === duration ? 'light' : 'default'}
                  aria-pressed={name === duration}
                  onClick={() => change(times, name)}
                >
                  {name}
                </Button>
              ))}
            </Group>
          </div>
        )}
      </Group>
      <p className="schedule-summary" aria-live="polite">
        <ScheduleSummary {...props} />
      </p>
    </div>
  );
}

const Time = ({ time }: { readonly time: string }) => (
  <>
    <time dateTime={time}>
      {new Date(time).toLocaleString(undefined, {
        weekday: 'short',
        year: 'numeric',
        month: 'short',
        day: 'numeric',
        hour: '2-digit',
        hourCycle: 'h23',
        minute: '2-digit',
      })}
    </time>{' '}
    (UTC{offsetText(localOffsetAt(Date.parse(time)))})
  </>
);

function ScheduleSummary({ times, saved, needsApproval, isStaged, only, currentExpiry }: ScheduleFieldsProps) {
  if (validateTimes(times, saved) !== undefined) return 'This schedule is not valid yet.';
  if (only && times[only] === '')
    return currentExpiry ? (
      <>
        Currently ends on <Time time={currentExpiry} />.
      </>
    ) : (
      'Choose a preset, or enter a time.'
    );
  const { publishAt, until } = toScheduleFields(times, saved);
  if (only === 'until' && until !== null)
    return (
      <>
        Ends on <Time time={until} />
        {needsApproval && ', if approved'}.
      </>
    );
  return (
    <>
      {isStaged ? 'The rollout starts' : 'Starts'}{' '}
      {publishAt === null ? (
        describeUnscheduledStart({ needsApproval, saved })
      ) : (
        <>
          on <Time time={publishAt} />
          {needsApproval && ' if approved'}
        </>
      )}
      {until === null ? (
        `${isStaged ? '' : ', and does not expire'}.`
      ) : (
        <>
          , and ends {publishAt !== null && `${formatElapsed(Date.parse(until) - Date.parse(publishAt))} later, `}
          on <Time time={until} />. The change is then undone.
        </>
      )}
    </>
  );
}
