import type { InstanceEvent, ServedRequest } from '../world';

type WithoutTime<Entry> = Entry extends unknown ? Omit<Entry, 'at'> : never;

/** The day's clock, and what the services and the callers have seen since the last observation. */
export class TruthLog {
  #beganAt = Date.now();
  #requests: ServedRequest[] = [];
  #instanceEvents: InstanceEvent[] = [];

  get now(): number {
    return Date.now() - this.#beganAt;
  }

  /** The day's time 0, in milliseconds since the epoch. */
  get beganAt(): number {
    return this.#beganAt;
  }

  /** Makes this moment time 0. The starts of the instances so far get that time, and their requests are forgotten. */
  beginDay(): void {
    this.#beganAt = Date.now();
    this.#requests = [];
    this.#instanceEvents = this.#instanceEvents.map((event) => ({ ...event, at: 0 }));
  }

  addRequest(request: WithoutTime<ServedRequest>): void {
    this.#requests.push({ at: this.now, ...request });
  }

  addInstanceEvent(event: WithoutTime<InstanceEvent>): void {
    this.#instanceEvents.push({ at: this.now, ...event });
  }

  take(): { readonly requests: readonly ServedRequest[]; readonly instanceEvents: readonly InstanceEvent[] } {
    return { requests: this.#requests.splice(0), instanceEvents: this.#instanceEvents.splice(0) };
  }
}

/** Parses a list of edits that a service has printed or sent. */
export const parseEdits = (list = ''): readonly string[] => (list === '' ? [] : list.split(','));
