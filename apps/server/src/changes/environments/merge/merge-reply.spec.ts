import { decodeReply, encodeReply } from './merge-reply';

it('keeps all overrides in order across several batches', async () => {
  const keptOverrides = Array.from({ length: 2_500 }, (_, index) => ({ pointer: `/f${index}`, value: '1e400' }));
  const merged = { content: '{}', keptOverrides, removedOverrides: [] };
  const reply = encodeReply(merged);
  expect(reply.keptOverrides).toHaveLength(3);
  expect(await decodeReply(reply)).toEqual(merged);
});
