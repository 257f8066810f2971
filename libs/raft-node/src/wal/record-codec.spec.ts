import type { LogEntry } from './record';
import { encodeEntries, encodeForThread } from './record-codec';

const entry = (index: number, data: Uint8Array): LogEntry => ({ index, term: 3, kind: 'command', data });
const shared = (text: string): Buffer => {
  const data = Buffer.from(new SharedArrayBuffer(text.length));
  data.write(text);
  return data;
};

describe('encodeForThread', () => {
  const entries = [entry(5, Buffer.from('own')), entry(6, shared('shared')), entry(7, Buffer.from('own again'))];

  it('produces the on-disk bytes without copying entries that are in shared memory', () => {
    const parts = encodeForThread(entries);
    expect(Buffer.concat(parts).equals(encodeEntries(entries))).toBe(true);
    expect(parts).toContain(entries[1]!.data);
    expect(encodeForThread([entries[0]!])).toEqual([encodeEntries([entries[0]!])]);
  });

  it('rejects entries that are not consecutive', () => {
    expect(() => encodeForThread([entries[1]!, entries[0]!])).toThrow('Entry 5 does not follow the previous entry.');
  });
});
