import { execFile } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import type { BrowserContext } from 'playwright-core';

export interface MarkedConsole {
  /** Every place in the source that renders a dialog. */
  readonly sites: readonly string[];
  readonly remove: () => void;
}

/** Makes the context load a build of the console whose dialogs know their place in the source. */
export async function useMarkedConsole(context: BrowserContext): Promise<MarkedConsole> {
  const directory = mkdtempSync(join(tmpdir(), 'marked-console-'));
  const script = join(__dirname, 'build-marked-console.mjs');
  const { stdout } = await promisify(execFile)(process.execPath, [script, directory]);
  const [, entry] = /src="\.\/assets\/(.+?\.js)"/.exec(readFileSync(join(directory, 'index.html'), 'utf8')) ?? [];
  await context.route('**/console/assets/*.js', (route) => {
    const path = join(directory, 'assets', basename(route.request().url()));
    // The node's page names the entry of the regular build.
    return route.fulfill(existsSync(path) ? { path } : { contentType: 'text/javascript', body: `import './${entry}'` });
  });
  return { sites: JSON.parse(stdout), remove: () => rmSync(directory, { recursive: true, force: true }) };
}
