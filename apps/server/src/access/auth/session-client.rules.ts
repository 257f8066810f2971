import { type CommandDefinition, type CommandResult, defineCommand } from '../../storage/consensus/command';
import { refreshFamilies } from '../users/refresh-families.table';
import type { SessionKind } from '../users/refresh-family.entity';

/** Helps a user to tell their sessions apart. The client reports it, so no rule may depend on it. */
export interface SessionClient {
  readonly kind: SessionKind;
  readonly machine: string | null;
}

/** Defines version 2 of a command that starts a session, which also stores the session's client. */
export function storingClient<Payload extends { readonly familyId: string }, Result extends CommandResult>(
  command: CommandDefinition<Payload, Result>,
): CommandDefinition<Payload & { readonly client: SessionClient }, Result> {
  return defineCommand<Payload & { readonly client: SessionClient }, Result>({
    type: command.type,
    version: 2,
    since: 10,
    before: { command, payload: ({ client: _client, ...payload }) => payload },
    requires: command.requires,
    apply(state, payload, context) {
      const result = command.apply(state, payload, context);
      const { kind, machine } = payload.client;
      const session = state.of(refreshFamilies).get(payload.familyId);
      if (session) state.of(refreshFamilies).put({ ...session, kind, ...(machine !== null && { machine }) });
      return result;
    },
    audit: (payload, result) => command.audit(payload, result),
  });
}
