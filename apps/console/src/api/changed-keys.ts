/** Yields the config keys in each event of a watch stream. */
export async function* changedKeys(body: ReadableStream<Uint8Array>): AsyncGenerator<readonly string[]> {
  const reader = body
    .pipeThrough<string>(new TextDecoderStream() as ReadableWritablePair<string, Uint8Array>)
    .getReader();
  let rest = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) return;
    // Split on LF only. JSON may contain characters that regular expressions treat as line breaks, such as U+2028.
    const lines = (rest + value).split('\n');
    rest = lines.pop() ?? '';
    for (const line of lines) if (line.startsWith('data: ')) yield keysOf(line.slice('data: '.length));
  }
}

/** Ignores the contents, which may have a `key` field of their own. */
function keysOf(data: string): readonly string[] {
  const event = JSON.parse(data) as
    | { readonly key?: string; readonly items?: readonly { key: string }[] }
    | { key: string }[];
  const changes = Array.isArray(event) ? event : (event.items ?? [event]);
  return changes.flatMap(({ key }) => key ?? []);
}
