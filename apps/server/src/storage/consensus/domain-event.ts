/**
 * An event emitted by an applied command and delivered once to every subscriber. Payloads contain IDs and rows, never
 * secrets.
 */
export interface DomainEvent<Type extends string = string, Payload = unknown> {
  readonly type: Type;
  readonly payload: Payload;
}

/** A domain event with its log position. */
export type Published<Event extends DomainEvent = DomainEvent> = Event & {
  readonly index: number;
  /** The term of the leader that appended the entry. */
  readonly term: number;
  /** The entry's timestamp, in RFC 3339 format. */
  readonly at: string;
  readonly actorId: string | null;
};

export interface EventDefinition<Type extends string, Payload> {
  (payload: Payload): DomainEvent<Type, Payload>;
  readonly type: Type;
}

/** Defines an event type, for example `defineEvent('config.updated')<{ config: ConfigRow }>()`. */
export function defineEvent<const Type extends string>(type: Type) {
  return <Payload>(): EventDefinition<Type, Payload> =>
    Object.assign((payload: Payload) => ({ type, payload }), { type });
}
