import { Injectable } from '@nestjs/common';
import type { DomainEvent, EventDefinition, Published } from './domain-event';

type Listener = (event: Published) => void;

/**
 * Publishes the events of every applied command in log order, after the state has been updated. Listeners run
 * synchronously and must not throw: as in `apply`, an exception halts the node.
 */
@Injectable()
export class DomainEvents {
  readonly #listeners = new Map<string, Set<Listener>>();
  readonly #onReplaced: ((appliedIndex: number) => void)[] = [];

  on<Type extends string, Payload>(
    definition: EventDefinition<Type, Payload>,
    listener: (event: Published<DomainEvent<Type, Payload>>) => void,
  ): () => void {
    const listeners = this.#listeners.get(definition.type) ?? new Set();
    this.#listeners.set(definition.type, listeners);
    listeners.add(listener as unknown as Listener);
    return () => listeners.delete(listener as unknown as Listener);
  }

  publish(events: readonly Published[]): void {
    for (const event of events) for (const listener of this.#listeners.get(event.type) ?? []) listener(event);
  }

  /** Calls the listener when the whole state is loaded or replaced, which emits no events for individual changes. */
  onReplaced(listener: (appliedIndex: number) => void): void {
    this.#onReplaced.push(listener);
  }

  emitReplaced(appliedIndex: number): void {
    for (const listener of this.#onReplaced) listener(appliedIndex);
  }
}
