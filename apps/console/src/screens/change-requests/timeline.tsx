import type { ReactNode } from 'react';
import type { ChangeRequestDetail } from '../../api/change-requests';
import type { Rollout } from '../../api/rollouts';
import { rewordForConsole } from '../../editing/publishing/stages/rollout-text';
import { Icon, type IconName } from '../../ui/icons';
import { Person } from '../../ui/people';
import { ClockTime } from '../../ui/relative-time';
import { localizeTimestamps } from '../../ui/scheduled-time';
import type { Tone } from '../../ui/status-badge';
import { UserText } from '../../ui/user-text';

export interface TimelineEntry {
  /** The log index, which orders entries from different sources. */
  readonly index: number;
  readonly look: readonly [label: string, icon: IconName, tone: Tone];
  readonly at: string;
  readonly actorId: string | null;
  readonly actorName: string | null;
  readonly text: string | null;
  readonly action?: ReactNode;
}

const requestLooks: Readonly<Record<ChangeRequestDetail['events'][number]['type'], TimelineEntry['look']>> = {
  opened: ['Opened', 'requests', 'blue'],
  edited: ['Edited', 'changes', 'gray'],
  approved: ['Approved', 'check', 'teal'],
  rejected: ['Rejected', 'remove', 'red'],
  withdrawn: ['Withdrawn', 'undo', 'gray'],
  published: ['Published', 'check', 'indigo'],
  failed: ['Failed to publish', 'alert', 'red'],
  ended: ['Expired', 'clock', 'gray'],
  emergency: ['Published as an emergency change', 'alert', 'red'],
  seen: ['Acknowledged', 'check', 'gray'],
};

export function requestEntries({
  events,
  note: description,
  emergency,
  replacedBy,
}: ChangeRequestDetail): readonly TimelineEntry[] {
  const publishedIndex = events.find(({ type }) => type === 'published')?.index ?? Infinity;
  // The server still closes a replaced change at its planned time, but nothing expires then.
  const shown = replacedBy ? events.filter(({ type }) => type !== 'ended') : events;
  const entries = shown.map(({ type, note, ...event }): TimelineEntry => ({
    ...event,
    look: type === 'failed' && publishedIndex < event.index ? ['Failed to expire', 'alert', 'red'] : requestLooks[type],
    text:
      note === description || note === emergency ? null : note && type === 'failed' ? localizeTimestamps(note) : note,
  }));
  if (!replacedBy) return entries;
  const { index, at, title: text } = replacedBy;
  return [...entries, { index, at, text, look: ['Replaced', 'changes', 'gray'], actorId: null, actorName: null }];
}

export const rolloutEntries = (rollout: Rollout): readonly TimelineEntry[] =>
  rollout.events.map(({ type, stage, reason, ...event }) => {
    const looks: Readonly<Record<typeof type, TimelineEntry['look']>> = {
      started: ['Rollout started', 'rollouts', 'orange'],
      advanced: [`Stage ${stage} began`, 'rollouts', 'orange'],
      paused: ['Rollout paused', 'pause', 'gray'],
      resumed: ['Rollout resumed', 'rollouts', 'orange'],
      halted: [`Halted in stage ${stage}`, 'alert', 'red'],
      finished: ['Rollout finished', 'check', 'indigo'],
    };
    return { ...event, look: looks[type], text: reason && rewordForConsole(reason, rollout) };
  });

/** Lists the entries oldest first. */
export const Timeline = ({ entries }: { readonly entries: readonly TimelineEntry[] }) => (
  <ol className="request-timeline" aria-label="Timeline">
    {entries
      .toSorted((a, b) => a.index - b.index)
      .map(({ index, look: [label, icon, tone], at, actorId, actorName, text, action }) => (
        <li key={`${index} ${label}`}>
          <span className="status-icon" data-tone={tone}>
            <Icon name={icon} size={14} />
          </span>
          <div>
            <span>
              {label}
              {actorId !== null && (
                <>
                  {' '}
                  by{' '}
                  <b>
                    <Person id={actorId} name={actorName} />
                  </b>
                </>
              )}{' '}
              <ClockTime time={at} />
            </span>
            {action}
          </div>
          {text !== null && (
            <blockquote>
              <UserText>{text}</UserText>
            </blockquote>
          )}
        </li>
      ))}
  </ol>
);
