import { readFileSync } from 'node:fs';

/** A row of a table in `docs/reference/limits.md`. */
export interface LimitRow {
  /** The first cell, without links. */
  readonly name: string;
  /** The numbers in the second cell, with sizes in bytes. */
  readonly values: readonly number[];
}

const bytesPerUnit: Readonly<Record<string, number>> = {
  KB: 1e3,
  MB: 1e6,
  KiB: 1024,
  MiB: 1024 ** 2,
  GiB: 1024 ** 3,
};

export function readLimitRows(): readonly LimitRow[] {
  const lines = readFileSync('docs/reference/limits.md', 'utf8').split('\n');
  return lines
    .filter((line) => line.startsWith('|') && !/^\| (?:Limit +\||-)/.test(line))
    .map((line) => {
      const [, name = '', value = ''] = line.split('|');
      return { name: name.trim().replace(/\[(.*?)\]\(.*?\)/g, '$1'), values: numbersIn(value) };
    });
}

const numbersIn = (text: string): readonly number[] =>
  Array.from(
    text.matchAll(/(\d[\d,]*(?:\.\d+)?)(?: ([KMG]i?B))?/g),
    ([, digits = '', unit = '']) => Number(digits.replaceAll(',', '')) * (bytesPerUnit[unit] ?? 1),
  );
