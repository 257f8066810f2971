import { Readable } from 'node:stream';
import { limitSize } from './backup-restore';

it('passes on 1 GiB of an uploaded backup, and rejects the next byte', async () => {
  const mebibyte = Buffer.alloc(1024 ** 2);
  const body = Readable.from([...Array.from({ length: 1024 }, () => mebibyte), Buffer.alloc(1)]);
  let bytes = 0;
  const read = async (): Promise<void> => {
    for await (const chunk of limitSize(body)) bytes += chunk.length;
  };
  await expect(read()).rejects.toMatchObject({ code: 'payload-too-large' });
  expect(bytes).toBe(1024 ** 3);
});
