const millisecondsPerUnit: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
};
const bytesPerUnit: Readonly<Record<string, number>> = { '': 1, B: 1, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 };

/** Parses `500ms`, `10s`, `15m`, `2h` or `30d` into milliseconds. Returns undefined for anything else. */
export function parseDuration(text: string): number | undefined {
  const match = /^(\d{1,12})(ms|s|m|h|d)$/.exec(text);
  const value = match ? Number(match[1]) * (millisecondsPerUnit[match[2] ?? ''] ?? Number.NaN) : Number.NaN;
  return Number.isSafeInteger(value) ? value : undefined;
}

/** Parses `1048576`, `512KiB` or `1MiB` into bytes. Returns undefined for anything else. */
export function parseSize(text: string): number | undefined {
  const match = /^(\d{1,12}) ?(B|KiB|MiB|GiB|)$/.exec(text);
  const value = match ? Number(match[1]) * (bytesPerUnit[match[2] ?? ''] ?? Number.NaN) : Number.NaN;
  return Number.isSafeInteger(value) ? value : undefined;
}
