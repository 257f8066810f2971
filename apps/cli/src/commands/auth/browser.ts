import { spawn } from 'node:child_process';
import { join } from 'node:path';

/** Whether the user can see a browser that is opened on this machine. */
export function hasBrowser(env: NodeJS.ProcessEnv): boolean {
  if (env['SSH_CONNECTION'] || env['SSH_TTY']) return false;
  if (process.platform === 'darwin' || process.platform === 'win32') return true;
  return Boolean(env['DISPLAY'] || env['WAYLAND_DISPLAY']);
}

/**
 * Opens a URL in the browser. The promise resolves only on failure, because the opener may be the browser itself and
 * run for hours.
 */
export function openBrowser(env: NodeJS.ProcessEnv, url: string): Promise<void> {
  const [program, ...args] = findOpener(env);
  // Use a separate process group, so that Ctrl-C does not kill the browser.
  const child = spawn(program, [...args, new URL(url).href], { detached: true, stdio: 'ignore' });
  child.unref();
  return new Promise((resolve) => {
    child.once('error', () => resolve());
    child.once('exit', (code) => {
      if (code !== 0) resolve();
    });
  });
}

/** Returns the platform's URL opener. Avoids `start` on Windows, because the shell would interpret the URL. */
function findOpener(env: NodeJS.ProcessEnv): readonly [program: string, ...args: string[]] {
  if (process.platform === 'darwin') return ['open'];
  if (process.platform !== 'win32') return ['xdg-open'];
  const system = join(env['SystemRoot'] || 'C:\\Windows', 'System32');
  return [join(system, 'rundll32.exe'), 'url.dll,FileProtocolHandler'];
}
