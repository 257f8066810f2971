import fs from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';

/**
 * Closes the files that are opened from now on, when it is disposed. A simulated crash leaves the process's files open,
 * and Node exits if it collects such a handle.
 */
export function trackOpenFiles(): AsyncDisposable {
  const { open } = fs;
  const handles: FileHandle[] = [];
  fs.open = async (...args) => {
    const handle = await open(...args);
    handles.push(handle);
    return handle;
  };
  return {
    async [Symbol.asyncDispose]() {
      fs.open = open;
      await Promise.all(handles.map((handle) => handle.close()));
    },
  };
}
