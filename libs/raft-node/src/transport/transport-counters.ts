import type { ConnectionRejection } from './connection-rejection';
import type { TransportStats } from './transport';

export type TransportLog = (level: 'info' | 'warn', text: string) => void;

/** Transport statistics since startup, and the related log messages. */
export class TransportCounters {
  connections = 0;
  framesReceived = 0;
  dropped = 0;
  private readonly refused = new Map<string, number>();

  constructor(readonly log: TransportLog) {}

  /**
   * Logs only the 1st, 2nd, 4th, 8th, ... rejection for each reason, so that repeated attempts cannot fill the disk.
   */
  recordRejection({ reason, message }: ConnectionRejection, peer: string): void {
    const count = (this.refused.get(reason) ?? 0) + 1;
    this.refused.set(reason, count);
    if ((count & (count - 1)) === 0) {
      this.log('warn', `Closed a connection with ${peer} (${reason}, ${count} so far): ${message}.`);
    }
  }

  stats(): TransportStats {
    const { connections, framesReceived, dropped } = this;
    const refused = Object.fromEntries(this.refused);
    return { connections, framesReceived, dropped, refused };
  }
}
