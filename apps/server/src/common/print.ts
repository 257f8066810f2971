/** Writes text that is not part of the log. Write errors are ignored, so a closed pipe does not crash the process. */
export function printText(stream: NodeJS.WriteStream, text: string): void {
  // Files throw write errors, whereas pipes emit them later.
  ignoreWriteErrors(stream);
  try {
    stream.write(text);
  } catch {
    // The stream has no reader.
  }
}

/** Ignores errors from a closed pipe, for writers that do not handle them. */
export function ignoreWriteErrors(stream: NodeJS.WriteStream): void {
  if (!stream.listeners('error').includes(noop)) stream.on('error', noop);
}

const noop = (): void => undefined;
