import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { randomBytes } from 'node:crypto';
import { eventually } from '../../../../../../test/support/common/eventually';
import { acceptedCodings } from './accepted-codings';
import { CompressedBodies } from './compressed-bodies';
import { Compressor } from './compressor';
import { minCompressedBytes, awaitRepresentation, readyRepresentation } from './representation';

let addedCount: number;

function aResponse(body: Buffer, compressor = new Compressor()) {
  return { etag: '"7"', body, compressed: new CompressedBodies(body, compressor, () => addedCount++) };
}

const large = Buffer.from('x'.repeat(minCompressedBytes));
const select = (response: ReturnType<typeof aResponse>, header: string) =>
  readyRepresentation(response, acceptedCodings(header));

beforeEach(() => (addedCount = 0));

describe('choosing a representation', () => {
  it.each([
    ['br, gzip', 'br', brotliDecompressSync],
    ['gzip', 'gzip', gunzipSync],
  ] as const)(
    'for %s, sends the uncompressed body until %s is ready, and compresses only once',
    async (header, coding, decompress) => {
      const compressor = new Compressor();
      const compress = jest.spyOn(compressor, 'compress');
      const response = aResponse(large, compressor);
      expect(select(response, header)).toEqual({ etag: '"7"', coding: null, body: large });
      expect(select(response, header)?.coding).toBeNull();
      await eventually(() => select(response, header)?.coding === coding);
      const { etag, body } = select(response, header) ?? {};
      expect(etag).toBe(`"7-${coding}"`);
      expect(decompress(body ?? '')).toEqual(large);
      expect(select(response, header)?.body).toBe(body);
      expect(compress).toHaveBeenCalledTimes(1);
      expect([addedCount, response.compressed.bytes]).toEqual([1, body?.length]);
    },
  );

  it('falls back to another accepted coding while the best one is not ready', async () => {
    const response = aResponse(large);
    await response.compressed.compress('gzip');
    expect(select(response, 'br, gzip')?.coding).toBe('gzip');
    await eventually(() => select(response, 'br, gzip')?.coding === 'br');
  });

  it('does not compress small bodies, or for clients that do not ask', () => {
    const small = aResponse(large.subarray(1));
    for (const header of ['br, gzip', 'deflate', '']) {
      expect(select(small, header)?.coding).toBeNull();
      expect(small.compressed.bytes).toBe(0);
    }
    expect(readyRepresentation(aResponse(large), acceptedCodings(undefined))?.coding).toBeNull();
  });

  it('sends an incompressible body uncompressed, and tries only once', async () => {
    const compressor = new Compressor();
    const compress = jest.spyOn(compressor, 'compress');
    const noise = aResponse(randomBytes(2_000), compressor);
    expect(select(noise, 'gzip')?.coding).toBeNull();
    await eventually(() => noise.compressed.get('gzip') !== undefined);
    expect(select(noise, 'gzip')?.coding).toBeNull();
    expect(compress).toHaveBeenCalledTimes(1);
  });

  it.each([large, large.subarray(1), randomBytes(10)])(
    'waits for compression if the client rejects identity (%#)',
    async (body) => {
      const response = aResponse(body);
      const accepted = acceptedCodings('gzip, identity;q=0');
      expect(readyRepresentation(response, accepted)).toBeUndefined();
      const sent = await awaitRepresentation(response, accepted);
      expect(sent).toMatchObject({ etag: '"7-gzip"', coding: 'gzip' });
      expect(gunzipSync(sent.body)).toEqual(body);
      expect(readyRepresentation(response, accepted)).toEqual(sent);
    },
  );

  it.each(['*;q=0', 'identity;q=0', 'zstd, *;q=0'])(
    'sends the uncompressed body if the client accepts nothing: %s',
    (header) => {
      expect(select(aResponse(large), header)).toEqual({ etag: '"7"', coding: null, body: large });
    },
  );
});

describe('Compressor', () => {
  it('compresses one body at a time, and other requests do not wait for it', async () => {
    const compressor = new Compressor();
    const [first, second] = [aResponse(large, compressor), aResponse(large, compressor)];
    select(first, 'gzip');
    expect(compressor.isBusy).toBe(true);
    select(second, 'gzip');
    await eventually(() => !compressor.isBusy);
    expect(first.compressed.bytes).toBeGreaterThan(0);
    expect(second.compressed.bytes).toBe(0);
    select(second, 'gzip');
    await eventually(() => second.compressed.bytes > 0);
  });

  it('continues after a failure', async () => {
    const compressor = new Compressor();
    const failed = compressor.compress(7 as unknown as Buffer, 'gzip');
    await expect(failed).rejects.toThrow();
    expect(gunzipSync(await compressor.compress(large, 'gzip'))).toEqual(large);
    expect(compressor.isBusy).toBe(false);
  });
});
