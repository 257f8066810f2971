import { EventSourceParserStream } from 'eventsource-parser/stream';

/** Yields the config keys in each event of a watch stream. */
export async function* changedKeys(body: ReadableStream<Uint8Array>): AsyncGenerator<readonly string[]> {
  const reader = body
    .pipeThrough<string>(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>)
    .pipeThrough(new EventSourceParserStream())
    .getReader();
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    yield keysOf(value.data);
  }
}

/**
 * Extracts the config keys from an event's data. Config contents are not searched, because they may have a `key` field
 * too.
 */
function keysOf(data: string): readonly string[] {
  const event = JSON.parse(data) as
    | { readonly key?: string; readonly items?: readonly { key: string }[] }
    | { key: string }[];
  const changes = Array.isArray(event) ? event : (event.items ?? [event]);
  return changes.flatMap(({ key }) => key ?? []);
}
