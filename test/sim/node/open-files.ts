import { readFileSync, writeFileSync } from 'node:fs';
import fs, { type FileHandle } from 'node:fs/promises';

/**
 * Closes the files that are opened from now on, when it is disposed. A simulated crash leaves the process's files open,
 * and Node exits if it collects such a handle. Until then, whole files are read and written synchronously, because Node
 * does not list those operations as active resources, so virtual time would not wait for them.
 */
export function trackOpenFiles(): AsyncDisposable {
  const { open, readFile, writeFile } = fs;
  Object.assign(fs, {
    readFile: async (...args: Parameters<typeof readFileSync>) => readFileSync(...args),
    writeFile: async (...args: Parameters<typeof writeFileSync>) => writeFileSync(...args),
  });
  const handles: FileHandle[] = [];
  fs.open = async (...args) => {
    const handle = await open(...args);
    handles.push(handle);
    return handle;
  };
  return {
    async [Symbol.asyncDispose]() {
      Object.assign(fs, { open, readFile, writeFile });
      await Promise.all(handles.map((handle) => handle.close()));
    },
  };
}
