import { compareCiphers, formatCiphers } from './cipher-checksums';
import type { EncryptedValue } from './convert-repository';

const encrypted = (secretName: string, value: string) => ({ secretName, property: { value } }) as EncryptedValue;

it('tells changed {cipher} values from new and unchanged ones, also after git converted the line endings', () => {
  const earlier = formatCiphers([encrypted('same', '{cipher}aa'), encrypted('rotated', '{cipher}bb')]);
  const values = [encrypted('same', '{cipher}aa'), encrypted('rotated', '{cipher}cc'), encrypted('new', '{cipher}aa')];

  for (const text of [earlier, earlier.replaceAll('\n', '\r\n')])
    expect(compareCiphers(text, values)).toEqual({ created: ['new'], changed: ['rotated'] });
});
