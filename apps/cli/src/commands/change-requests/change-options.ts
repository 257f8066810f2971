import { type Command, Option } from 'commander';
import { noteOption } from '../shared/command';
import { confirmOption, type RolloutOptions, withRolloutOptions } from '../rollouts/rollout-options';
import { asRecovery, withRiskOptions } from '../shared/risky-changes';
import { localZone } from '../../terminal/local-zone';
import { parseFutureTime } from '../../terminal/time-arguments';

/** The options that all commands that change configs share: the note, and how the change is approved or scheduled. */
export interface ChangeOptions extends RolloutOptions {
  readonly yes?: true;
  readonly note?: string;
  readonly request?: true;
  readonly publishOnApproval?: true;
  readonly at?: string;
  readonly until?: string;
  readonly emergency?: string;
  readonly confirm?: true;
}

/** Adds the options for notes, change requests, scheduling, emergency changes and rollouts. */
export function withChangeOptions(command: Command, { canRollOut = true, isRecovery = false } = {}): Command {
  const heading = 'Approval and scheduling:';
  const requestOptions = [
    new Option('--request', 'Open a change request, which stays open until you publish it'),
    new Option(
      '--publish-on-approval',
      'Open a change request, and publish it as soon as it needs no more approvals',
    ).conflicts('at'),
    new Option('--at <time>', 'Schedule the change for this time: 2026-12-24T18:00, "monday 9:00" or +2h'),
    new Option('--until <time>', 'Make the change temporary: it expires at this time, and the previous values return'),
  ];
  const emergencyOption = new Option(
    '--emergency <reason>',
    'Bypass approval and apply the change now. The reason is shown to reviewers',
  ).conflicts(requestOptions.map((option) => option.attributeName()));
  // Add --note first, because help groups are ordered by their first option.
  command.addOption(noteOption()).addOption(confirmOption());
  if (isRecovery) asRecovery(command);
  else withRiskOptions(command);
  for (const option of [...requestOptions, emergencyOption]) command.addOption(option.helpGroup(heading));
  return canRollOut ? withRolloutOptions(command) : command;
}

/** The scheduling fields of a change request. `until` is the time at which a temporary change expires. */
export interface Schedule {
  readonly publishAt?: string;
  readonly until?: string;
  readonly timeZone?: string;
  readonly publishOnApproval?: boolean;
}

/** Whether the options call for a change request instead of a direct change. */
export const opensChangeRequest = (options: ChangeOptions): boolean =>
  options.request === true || options.publishOnApproval === true || options.stages !== undefined || hasTime(options);

/** Whether the change is scheduled or temporary. Such a change matters even if it sets the current value. */
export const hasTime = ({ at, until }: ChangeOptions): boolean => at !== undefined || until !== undefined;

/** Parses when the change request is published and when it expires. Returns undefined for a direct change. */
export function parseSchedule(options: ChangeOptions): Schedule | undefined {
  if (!opensChangeRequest(options)) return undefined;
  const { at, until, request } = options;
  // With `until`, the server publishes a change request that needs no approval, unless this is false.
  const publishOnApproval = options.publishOnApproval ?? (request && until !== undefined ? false : undefined);
  const now = new Date();
  const publishAt = at === undefined ? undefined : parseFutureTime(at, { option: '--at', now, start: now });
  const expiresAt =
    until === undefined ? undefined : parseFutureTime(until, { option: '--until', now, start: publishAt ?? now });
  const timeZone = publishAt || expiresAt ? localZone()?.name : undefined;
  return {
    ...(publishAt && { publishAt: publishAt.toISOString() }),
    ...(expiresAt && { until: expiresAt.toISOString() }),
    ...(timeZone !== undefined && { timeZone }),
    ...(publishOnApproval !== undefined && { publishOnApproval }),
  };
}
