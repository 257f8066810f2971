import { stat } from 'node:fs/promises';

const checkIntervalMs = 1_000;

/**
 * Calls back if the log directory is removed while the node runs, because Linux would let the node keep writing to the
 * deleted files. A restore moves the directory briefly, so it must be missing in two consecutive checks.
 */
export function watchLogDirectory(directory: string, onRemoved: (message: string) => void): void {
  let wasMissing = false;
  const checkDirectory = async (): Promise<void> => {
    const isMissing = await stat(directory).then(
      () => false,
      ({ code }: NodeJS.ErrnoException) => code === 'ENOENT',
    );
    if (isMissing && wasMissing) {
      clearInterval(timer);
      onRemoved(
        `${directory} was removed while the node was running. Exiting, because new writes would be lost. If the ` +
          'directory was moved, move it back. Otherwise replace this node, or restore a backup if it is the only ' +
          'node.',
      );
    }
    wasMissing = isMissing;
  };
  const timer = setInterval(() => void checkDirectory(), checkIntervalMs);
  timer.unref();
}
