// Subscribes to Node's diagnostics channels, through which the SDK observes the service's requests without patching it.
import { subscribe, unsubscribe } from 'node:diagnostics_channel';

/**
 * Subscribers by the name of their channel. A channel that this Node version lacks stays silent. The type `never` lets
 * each subscriber declare the message that it expects.
 */
export type Subscribers = Readonly<Record<string, (message: never) => void>>;

/** Ignores any error that the subscriber throws. Returns a function that unsubscribes. */
export function subscribeSafely(channel: string, subscriber: Subscribers[string]): () => void {
  const onMessage = (message: unknown): void => {
    try {
      subscriber(message as never);
    } catch {
      // Any library can publish a message of another shape, and Node would turn the error into an uncaught exception.
    }
  };
  subscribe(channel, onMessage);
  return () => void unsubscribe(channel, onMessage);
}
