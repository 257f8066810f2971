const bytesPerUnit: Readonly<Record<string, number>> = { '': 1, B: 1, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 };

/** Parses `1048576`, `512KiB` or `1MiB` into bytes. Returns undefined for anything else. */
export function parseSize(text: string): number | undefined {
  const match = /^(\d{1,12}) ?(B|KiB|MiB|GiB|)$/.exec(text);
  const value = match ? Number(match[1]) * (bytesPerUnit[match[2] ?? ''] ?? Number.NaN) : Number.NaN;
  return Number.isSafeInteger(value) ? value : undefined;
}
