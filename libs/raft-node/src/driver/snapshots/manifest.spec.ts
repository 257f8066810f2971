import { decodeManifest, encodeManifest } from './manifest';
import { decodePart, encodePart } from './snapshot-protocol';

describe('snapshot manifest', () => {
  const manifest = { id: '0'.repeat(32), nodeId: 'n1', files: [{ name: 'current', size: 1, sha256: 'x' }] };

  it('round-trips through encoding', () => {
    expect(decodeManifest(encodeManifest(manifest))).toEqual(manifest);
  });

  it.each(['../x', '/etc/passwd', '.hidden', 'history', '', 'a/b', 'a'.repeat(200)])(
    'rejects the file name %p',
    (name) => {
      const hostile = encodeManifest({ ...manifest, files: [{ name, size: 1, sha256: 'x' }] });
      expect(() => decodeManifest(hostile)).toThrow(RangeError);
    },
  );

  it.each(['../../x', '', 'ab', 'Z'.repeat(32)])('rejects the ID %p', (id) => {
    expect(() => decodeManifest(encodeManifest({ ...manifest, id }))).toThrow(RangeError);
  });

  it('detects a corrupted part', () => {
    const body = encodePart(Buffer.from('a part'), 'next');
    expect(decodePart(body)).toEqual({ part: Buffer.from('a part'), next: 'next' });
    body[body.length - 1]! ^= 1;
    expect(() => decodePart(body)).toThrow('corrupted');
  });
});
