import type { ColumnOptions } from 'typeorm';

/** A log index or other counter: bigint in PostgreSQL, a safe integer in entities (the driver returns a string). */
export const safeInteger = {
  type: 'bigint',
  transformer: {
    from: (value: string | null) => (value === null ? null : Number(value)),
    to: (value: number | null) => value,
  },
} as const satisfies ColumnOptions;

/** A timestamp, held in entities as an RFC 3339 string in UTC with milliseconds. */
export const timestamp = {
  type: 'timestamptz',
  precision: 3,
  transformer: { from: (value: Date | null) => value?.toISOString() ?? null, to: (value: string | null) => value },
} as const satisfies ColumnOptions;
