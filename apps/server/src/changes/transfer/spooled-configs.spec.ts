import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type SpooledConfig, SpooledConfigs } from './spooled-configs';

describe('SpooledConfigs', () => {
  const directory = mkdtempSync(join(tmpdir(), 'spooled-'));
  afterAll(() => rmSync(directory, { recursive: true }));

  it('reads back configs of any size in order, repeatedly', async () => {
    const lengths = [0, 1, 100_000, 262_000, 300_000, 5, 900_000, 262_144, 7, 200_000];
    const contents = lengths.map((length, index) => ({
      index,
      text: 'ü\t\n"😀'.repeat(length / 10) + 'x'.repeat(length),
    }));
    const file = await SpooledConfigs.create(directory);
    for (const content of contents) await file.add({ key: `key-${content.index}`, schema: 'a\tschema', content });
    await file.flush();
    const expected = contents.map((content) => ({
      key: `key-${content.index}`,
      schema: 'a\tschema',
      content: JSON.stringify(content),
    }));
    for (let pass = 0; pass < 2; pass++) {
      const readBack: SpooledConfig[] = [];
      for await (const config of file) readBack.push(config);
      expect(readBack).toEqual(expected);
    }
    await file.remove();
    expect(readdirSync(directory)).toEqual([]);
  });
});
