/** Formats strings as a PostgreSQL array literal. */
export const textArray = (values: readonly string[]): string =>
  `{${values.map((value) => `"${value.replace(/[\\"]/g, '\\$&')}"`).join(',')}}`;

export const bytesArray = (buffers: readonly Buffer[]): string =>
  textArray(buffers.map((bytes) => `\\x${bytes.toString('hex')}`));
