import { Group } from '@mantine/core';
import { DateTimeInput } from '../ui/date-time-input';
import { fieldError, fromField, toField } from '../ui/local-time';
import { ownTimeZone } from '../ui/moment';

/** As the fields of a browser have them: by the clock of the user, without a time zone. */
export interface Times {
  readonly publishAt: string;
  readonly until: string;
}

export const noTimes: Times = { publishAt: '', until: '' };

const labels = { publishAt: 'Publish at', until: 'Take back at' } as const;

/** The times of a change request that is being edited. */
type SavedTimes = Readonly<Record<keyof Times | 'timeZone', string | null>>;

const nothingSaved: SavedTimes = { publishAt: null, until: null, timeZone: null };

/**
 * The fields of a change request. An untouched time is kept exactly, because a field has no seconds and cannot express
 * the second occurrence of a repeated hour.
 */
export function toRequest(times: Times, saved = nothingSaved): SavedTimes {
  const isUntouched = (name: keyof Times): boolean => times[name] === toField(saved[name]);
  const timeOf = (name: keyof Times): string | null =>
    isUntouched(name) ? saved[name] : (fromField(times[name]) ?? null);
  const [publishAt, until] = [timeOf('publishAt'), timeOf('until')];
  if (isUntouched('publishAt') && isUntouched('until')) return { publishAt, until, timeZone: saved.timeZone };
  return { publishAt, until, timeZone: (publishAt ?? until) === null ? null : ownTimeZone() };
}

/** Why these times cannot be submitted. */
export function mistakeIn(times: Times, saved = nothingSaved, now = Date.now()): string | undefined {
  for (const name of ['publishAt', 'until'] as const)
    if (fieldError(times[name]) !== undefined) return `Correct or clear “${labels[name]}”`;
  const { publishAt, until } = toRequest(times, saved);
  const start = publishAt === null ? now : Date.parse(publishAt);
  if (publishAt !== null && start <= now) return 'It can begin only in the future';
  return until !== null && Date.parse(until) <= start ? 'It has to end after it begins' : undefined;
}

interface ChosenTimesProps {
  readonly times: Times;
  readonly saved?: SavedTimes;
  readonly onChange: (times: Times) => void;
  /** The field that the user asked for. */
  readonly first?: keyof Times;
  readonly needsApproval: boolean;
}

/** When a change is published, and when it is taken back. */
export const ChosenTimes = ({ times, saved, onChange, first, needsApproval }: ChosenTimesProps) => (
  <Group align="flex-start">
    <DateTimeInput
      label={labels.publishAt}
      instant={saved?.publishAt}
      description={needsApproval ? 'Empty: when it is approved' : 'Empty: now'}
      className="grows"
      autoFocus={first === 'publishAt'}
      value={times.publishAt}
      onChange={(publishAt) => onChange({ ...times, publishAt })}
    />
    <DateTimeInput
      label={labels.until}
      instant={saved?.until}
      description="Empty: it stays"
      className="grows"
      autoFocus={first === 'until'}
      value={times.until}
      onChange={(until) => onChange({ ...times, until })}
    />
  </Group>
);
