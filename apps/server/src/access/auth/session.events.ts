import { defineEvent } from '../../storage/consensus/domain-event';

interface SessionEvent {
  readonly familyId: string;
  readonly userId: string;
}

export const sessionStarted = defineEvent('session.begun')<SessionEvent>();
export const sessionRenewed = defineEvent('session.renewed')<SessionEvent>();
/** The reason is `reuse` if a refresh token was used twice, and `displaced` if the user had too many sessions. */
export const sessionEnded = defineEvent('session.ended')<
  SessionEvent & { readonly reason: 'logout' | 'reuse' | 'displaced' | 'expired' }
>();
