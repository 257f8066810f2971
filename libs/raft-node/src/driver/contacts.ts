import type { MemberId } from '@config-guardian/raft';
import type { Clock } from '../clock';

/** Records when each member was last heard from. */
export class Contacts {
  private readonly heardAt = new Map<MemberId, number>();

  constructor(private readonly clock: Clock) {}

  record(member: MemberId): void {
    this.heardAt.set(member, this.clock.monotonic());
  }

  /** Returns the milliseconds since the last contact, or null if there has been none. */
  msSinceContact(member: MemberId): number | null {
    const at = this.heardAt.get(member);
    return at === undefined ? null : Math.max(0, this.clock.monotonic() - at);
  }
}
