/** Takes the output of a lenient decoder, which turns invalid bytes into U+FFFD, and returns the first such line. */
export const firstInvalidLine = (text: string): number => (text.split('\ufffd', 1)[0] ?? '').split('\n').length;
