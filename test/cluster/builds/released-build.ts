import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { SkipReason } from '../../support/runner/skip-reasons';

/** Every later release must open the data of these releases. */
export const releasedBuilds = {
  '0.1.0': { commit: 'c0fcd51', clusterVersion: 1 },
  '0.2.0': { commit: 'a8c85aed', clusterVersion: 2 },
  '0.3.0': { commit: 'cbdeb5e4', clusterVersion: 3 },
  '0.4.0': { commit: 'd0421f13', clusterVersion: 4 },
  '0.5.0': { commit: '46b5894d', clusterVersion: 5 },
  '0.6.0': { commit: '2bb64696', clusterVersion: 6 },
  '0.7.0': { commit: 'dc0586c1', clusterVersion: 7 },
  '0.8.0': { commit: '913d78af', clusterVersion: 8 },
  '0.9.0': { commit: 'ed2031e6', clusterVersion: 9 },
} as const;
export type ReleasedBuild = keyof typeof releasedBuilds;

/** Only the nodes and clients of this release must work alongside the current build. */
export const previousRelease = Object.keys(releasedBuilds).at(-1) as ReleasedBuild;

export function withoutRelease(name: ReleasedBuild): SkipReason {
  const { commit } = releasedBuilds[name];
  try {
    execFileSync('git', ['cat-file', '-e', `${commit}^{commit}`], { stdio: 'ignore' });
    return undefined;
  } catch {
    return `this checkout's history does not include release ${name} (${commit}); run git fetch --unshallow`;
  }
}

function extract(name: ReleasedBuild, directory: string, ...paths: readonly string[]): void {
  const archive = execFileSync('git', ['archive', releasedBuilds[name].commit, ...paths], { maxBuffer: 2 ** 28 });
  execFileSync('tar', ['-x', '-C', directory], { input: archive });
}

/** Installs the packages that the previous release has locked, once, and returns their folder. Older releases run on them too. */
function installReleasedPackages(): string {
  const cache = join(process.cwd(), 'node_modules', '.cache', 'config-guardian');
  const installed = join(cache, `release-${previousRelease}`);
  if (!existsSync(installed)) {
    mkdirSync(cache, { recursive: true });
    const draft = mkdtempSync(join(cache, 'draft-'));
    extract(previousRelease, draft, 'package.json', 'package-lock.json', 'scripts');
    execFileSync('npm', ['ci', '--no-audit', '--no-fund'], { cwd: draft, stdio: 'pipe' });
    // Another test may have finished first.
    if (existsSync(installed)) rmSync(draft, { recursive: true });
    else renameSync(draft, installed);
  }
  return join(installed, 'node_modules');
}

/** Extracts the release's source into the directory, links its dependencies, and returns its path. */
export function checkOutRelease(name: ReleasedBuild, directory: string): string {
  const checkout = join(directory, name);
  mkdirSync(checkout);
  extract(name, checkout);
  symlinkSync(installReleasedPackages(), join(checkout, 'node_modules'));
  return checkout;
}

/** Builds the release in the directory, and returns the path of its main.js. */
export function buildRelease(name: ReleasedBuild, directory: string): string {
  const checkout = checkOutRelease(name, directory);
  // A release's own build script may need packages that are no longer installed. The current script produces the same
  // output.
  const build = join(checkout, 'scripts', 'build.mjs');
  copyFileSync(join(process.cwd(), 'scripts', 'build.mjs'), build);
  execFileSync(process.execPath, [build], { stdio: 'pipe' });
  return join(checkout, 'dist', 'apps', 'server', 'src', 'main.js');
}
