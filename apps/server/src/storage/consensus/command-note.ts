import type { CommandDefinition, CommandResult } from './command';

/** A payload with an optional note that gives the reason for the change. */
export interface OptionalNote {
  readonly note?: string | null;
}

/** Returns `{ note }`, or `{}` if there is no note, for spreading into a payload. */
export const noteOf = ({ note }: OptionalNote): { readonly note?: string } => (note ? { note } : {});

/**
 * Derives the next version of a command, which accepts a note. The new version shares the original `apply`, which
 * stores the note if there is one. Requests without a note keep using the original version, so they are executed,
 * audited and deduplicated as before.
 */
export function withNote<Payload extends OptionalNote, Result extends CommandResult>(
  command: CommandDefinition<Payload, Result>,
): CommandDefinition<Payload, Result> {
  return {
    ...command,
    version: command.version + 1,
    since: Math.max(2, command.since ?? 1),
    before: command.before && { ...command.before, command: withNote(command.before.command) },
    audit: (payload, result) => {
      const record = command.audit(payload, result);
      return { ...record, summary: `${record.summary}: ${payload.note}` };
    },
  };
}

/** Selects the command version for a request: the next version if it has a note, otherwise the original. */
export const commandFor = <Payload extends OptionalNote, Result extends CommandResult>(
  command: CommandDefinition<Payload, Result>,
  request: OptionalNote,
): CommandDefinition<Payload, Result> => (request.note ? withNote(command) : command);
