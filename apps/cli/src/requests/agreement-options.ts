import type { Command } from 'commander';
import { Option } from 'commander';
import { noteOption } from '../command-line/command';
import { localZone } from '../time-zones/local-zone';
import { momentFrom } from './moment';

/** Why something is changed, and how others agree to it, as the options of a command say. */
export interface Agreement {
  readonly note?: string;
  readonly request?: true;
  readonly at?: string;
  readonly until?: string;
  readonly emergency?: string;
}

/** Adds the options for the reason of a change, for one that somebody approves, and for one that has a time. */
export function takesAgreement(command: Command): Command {
  const heading = 'In protected projects, and for later:';
  const waiting = [
    new Option('--request', 'change nothing: leave a request, which others approve'),
    new Option('--at <time>', 'leave a request that is published then: 2026-12-24T18:00, "monday 9:00", +2h'),
    new Option('--until <time>', 'leave a request whose values end then: what was before comes back'),
  ];
  const urgent = new Option('--emergency <why>', 'change it now without approval; everybody sees why').conflicts(
    waiting.map((option) => option.attributeName()),
  );
  // The groups are shown in the order of their first options.
  command.addOption(noteOption());
  for (const option of [...waiting, urgent]) command.addOption(option.helpGroup(heading));
  return command;
}

export interface Times {
  readonly publishAt?: string;
  readonly until?: string;
  readonly timeZone?: string;
}

/** Whether the options ask for a request in place of a change. */
export const isForLater = ({ request, at, until }: Agreement): boolean =>
  request === true || at !== undefined || until !== undefined;

/** When the request is published and ends. Undefined when the options ask for a change at once. */
export function timesIn(given: Agreement): Times | undefined {
  if (!isForLater(given)) return undefined;
  const { at, until } = given;
  const now = new Date();
  const publishAt = at === undefined ? undefined : momentFrom(at, { option: '--at', now, start: now });
  const end = until === undefined ? undefined : momentFrom(until, { option: '--until', now, start: publishAt ?? now });
  const timeZone = publishAt || end ? localZone()?.name : undefined;
  return {
    ...(publishAt && { publishAt: publishAt.toISOString() }),
    ...(end && { until: end.toISOString() }),
    ...(timeZone !== undefined && { timeZone }),
  };
}
