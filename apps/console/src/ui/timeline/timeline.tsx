import { offsetText } from '@config-guardian/values';
import type { ReactNode } from 'react';
import { localOffsetAt } from '../local-time';
import './timeline.css';

interface Entry {
  readonly index: number;
  readonly at: string;
  /** Tells apart the entries that share a log index. */
  readonly requestId?: string | null;
}

interface TimelineProps<Item> {
  /** Newest first. */
  readonly entries: readonly Item[];
  /** The headings of the columns after the time, for screen readers. */
  readonly columns: readonly string[];
  /** Whether the entries are still those of the previous filters. */
  readonly isStale: boolean;
  /** Renders the cells after the time. */
  readonly children: (entry: Item) => ReactNode;
}

const dayFormat = new Intl.DateTimeFormat(undefined, { dateStyle: 'full' });
const clockFormat = new Intl.DateTimeFormat(undefined, { timeStyle: 'medium', hourCycle: 'h23' });
const { timeZone } = dayFormat.resolvedOptions();

/** A day on which the clocks change forms two groups, so that no clock time is ambiguous. */
function groupByDay<Item extends Entry>(entries: readonly Item[]) {
  const groups: { day: string; zone: string; items: Item[] }[] = [];
  for (const entry of entries) {
    const epochMs = Date.parse(entry.at);
    const day = dayFormat.format(epochMs);
    const zone = timeZone === 'UTC' ? timeZone : `${timeZone} (UTC${offsetText(localOffsetAt(epochMs))})`;
    const last = groups.at(-1);
    if (last?.day === day && last.zone === zone) last.items.push(entry);
    else groups.push({ day, zone, items: [entry] });
  }
  return groups;
}

/** Lists entries by day, with their clock times in the browser's time zone. */
export const Timeline = <Item extends Entry>({ entries, columns, isStale, children }: TimelineProps<Item>) => (
  <table className="day-table" aria-busy={isStale}>
    <thead className="sr-only">
      <tr>
        {['Time', ...columns].map((heading) => (
          <th key={heading} scope="col">
            {heading}
          </th>
        ))}
      </tr>
    </thead>
    {groupByDay(entries).map(({ day, zone, items }) => (
      <tbody key={day + zone}>
        <tr className="day-heading">
          <th scope="rowgroup" colSpan={columns.length + 1}>
            {day} <span>{zone}</span>
          </th>
        </tr>
        {items.map((entry) => (
          <tr key={`${entry.index} ${entry.requestId}`}>
            <td className="day-clock">
              <time dateTime={entry.at} title={entry.at}>
                {clockFormat.format(Date.parse(entry.at))}
              </time>
            </td>
            {children(entry)}
          </tr>
        ))}
      </tbody>
    ))}
  </table>
);
