import { stat } from 'node:fs/promises';

const checkIntervalMs = 1_000;

/**
 * Calls back when somebody has removed the directory of the log while the node runs: Linux lets it go on writing to files that
 * nobody can open any more. A restore moves the directory away for a moment, so it has to be missing twice.
 */
export function watchLogDirectory(directory: string, onRemoved: (message: string) => void): void {
  let wasMissing = false;
  const checkDirectory = async (): Promise<void> => {
    const isMissing = await stat(directory).then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === 'ENOENT',
    );
    if (isMissing && wasMissing) {
      clearInterval(watch);
      onRemoved(
        `${directory} was removed while the node ran: it ends, because no change would outlast it. ` +
          'If it was moved, move it back. Otherwise replace this node, or restore a backup if it is the only one.',
      );
    }
    wasMissing = isMissing;
  };
  const watch = setInterval(() => void checkDirectory(), checkIntervalMs);
  watch.unref();
}
