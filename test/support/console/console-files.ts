import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';

const folder = join('dist', 'console');
/** The assets that a page loads before it renders anything. */
const assetsLoadedBy = (page: string): readonly string[] =>
  [...page.matchAll(/\/assets\/([\w.-]+\.(?:js|css))/g)].map(([, name = '']) => name);

export const gzippedSize = (names: readonly string[]): number =>
  names.reduce((sum, name) => sum + gzipSync(readFileSync(join(folder, 'assets', name))).byteLength, 0);

interface BundleSize {
  /** Files alone give only the entry bundle. The code of each first screen is measured in a browser. */
  readonly firstScreen: number;
  readonly everything: number;
}

/** The gzipped size of the built console, in bytes. */
export function consoleBundleSize(): BundleSize {
  const all = readdirSync(join(folder, 'assets')).filter((name) => /\.(js|css)$/.test(name));
  return {
    firstScreen: gzippedSize(assetsLoadedBy(readFileSync(join(folder, 'index.html'), 'utf8'))),
    everything: gzippedSize(all),
  };
}

/** The size budget. The total includes the file parsers and syntax modes, which load only when they are needed. */
export const maxBundleSize: BundleSize = { firstScreen: 250_000, everything: 825_000 };

/** The status codes of /console and of each asset that it loads. */
export async function fetchConsoleStatuses(url: string): Promise<readonly number[]> {
  const page = await fetch(`${url}/console`);
  const files = await Promise.all(
    assetsLoadedBy(await page.text()).map((name) => fetch(`${url}/console/assets/${name}`)),
  );
  return [page, ...files].map(({ status }) => status);
}
