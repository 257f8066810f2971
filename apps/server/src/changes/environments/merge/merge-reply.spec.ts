import { decodeReply, encodeReply } from './merge-reply';

it('keeps all overrides in order across several batches', async () => {
  const kept = Array.from({ length: 2_500 }, (_, index) => ({ pointer: `/f${index}`, value: '1e400' }));
  const merged = { content: '{}', kept, ended: [] };
  const reply = encodeReply(merged);
  expect(reply.kept).toHaveLength(3);
  expect(await decodeReply(reply)).toEqual(merged);
});
