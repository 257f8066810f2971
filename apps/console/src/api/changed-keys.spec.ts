import { changedKeys } from './changed-keys';

it('extracts the keys regardless of content and chunk boundaries', async () => {
  const events = [
    { key: 'one', version: 1, content: { key: 'not this', text: 'a\u2028data: b\u2029\u0085c' } },
    [
      { key: 'two', content: '\u2028' },
      { key: 'three', deleted: true },
    ],
    { index: 3, items: [{ key: 'four', content: 1 }] },
  ];
  const frames = events.map((data, id) => `id: ${id}\nevent: any\ndata: ${JSON.stringify(data)}\n\n: beat\nid: 9\n\n`);
  const bytes = new TextEncoder().encode(frames.join(''));
  for (const size of [1, 7, bytes.length]) {
    const keysByEvent: unknown[] = [];
    const body = new ReadableStream<Uint8Array>({
      start(controller) {
        for (let offset = 0; offset < bytes.length; offset += size)
          controller.enqueue(bytes.subarray(offset, offset + size));
        controller.close();
      },
    });
    for await (const keys of changedKeys(body)) keysByEvent.push(keys);
    expect(keysByEvent).toEqual([['one'], ['two', 'three'], ['four']]);
  }
});
