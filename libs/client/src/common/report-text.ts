/** Shortens a text and replaces the characters that nodes do not accept: NUL and lone surrogates. */
export const toReportText = (text: string, maxLength: number): string =>
  text
    .slice(0, maxLength)
    .replaceAll('\0', '\ufffd')
    .replace(/\p{Surrogate}/gu, '\ufffd');
