/** Formats strings as a PostgreSQL array literal. */
export const textArray = (texts: readonly string[]): string =>
  `{${texts.map((text) => `"${text.replace(/[\\"]/g, '\\$&')}"`).join(',')}}`;

export const bytesArray = (all: readonly Buffer[]): string =>
  textArray(all.map((bytes) => `\\x${bytes.toString('hex')}`));
