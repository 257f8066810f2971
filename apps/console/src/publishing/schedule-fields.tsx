import { Checkbox, Group } from '@mantine/core';
import { DateTimeInput } from '../ui/date-time-input';
import { validateDateTimeField, fromDateTimeField, toDateTimeField } from '../ui/local-time';
import { localTimeZone } from '../ui/scheduled-time';

/** The raw input values: local time, without a time zone. */
export interface ScheduleTimes {
  readonly publishAt: string;
  /** When the change expires. */
  readonly until: string;
}

export const emptyTimes: ScheduleTimes = { publishAt: '', until: '' };

export const timeLabels = { publishAt: 'Publish at', until: 'Expires at' } as const;

/** The times of a change request that is being edited. */
type SavedTimes = Readonly<Record<keyof ScheduleTimes | 'timeZone', string | null>>;

const noSavedTimes: SavedTimes = { publishAt: null, until: null, timeZone: null };

/**
 * Converts the inputs to change request fields. If the user has not edited a time, its saved value is reused, because
 * the input has no seconds and cannot distinguish the two occurrences of the hour that repeats when daylight saving
 * time ends.
 */
export function toScheduleFields(times: ScheduleTimes, saved = noSavedTimes): SavedTimes {
  const isUntouched = (name: keyof ScheduleTimes): boolean => times[name] === toDateTimeField(saved[name]);
  const timeOf = (name: keyof ScheduleTimes): string | null =>
    isUntouched(name) ? saved[name] : (fromDateTimeField(times[name]) ?? null);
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

interface ScheduleFieldsProps {
  readonly times: ScheduleTimes;
  readonly saved?: SavedTimes;
  readonly onChange: (times: ScheduleTimes) => void;
  /** The field to focus. */
  readonly focus?: keyof ScheduleTimes;
  readonly needsApproval: boolean;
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

/** Inputs for when a change is published and when it expires. */
export const ScheduleFields = ({ times, saved, onChange, focus, needsApproval }: ScheduleFieldsProps) => (
  <Group align="flex-start">
    <DateTimeInput
      label={timeLabels.publishAt}
      instant={saved?.publishAt}
      description={needsApproval ? 'Leave empty to publish after approval' : 'Leave empty to publish now'}
      className="grow"
      autoFocus={focus === 'publishAt'}
      value={times.publishAt}
      onChange={(publishAt) => onChange({ ...times, publishAt })}
    />
    <DateTimeInput
      label={timeLabels.until}
      instant={saved?.until}
      description="Leave empty for a permanent change"
      className="grow"
      autoFocus={focus === 'until'}
      value={times.until}
      onChange={(until) => onChange({ ...times, until })}
    />
  </Group>
);
