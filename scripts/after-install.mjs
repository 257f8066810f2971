// Runs after `npm install`. Does nothing without git or outside a checkout, as in an image or an archive.
import { execFileSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';

const { npm_config_cache: cache } = process.env;

// For `npm install git+https://...`, npm clones into its cache, installs and packs without running `prepack`. Build
// here rather than in `prepare`, because npm warns everyone who installs a package that has a `prepare` script.
if (cache && existsSync(cache) && process.cwd().startsWith(realpathSync(cache)))
  await (await import('./build.mjs')).buildAll();
else {
  installGitHooks();
  await prebuildConsole();
}

/**
 * Builds the console now, so that the first start does not wait for it. Production installs are prebuilt and lack the
 * build tools.
 */
async function prebuildConsole() {
  if (!existsSync('apps/console') || !existsSync('node_modules/vite')) return;
  // `npm run build` reports any error.
  await (await import('./build-console.mjs')).buildConsole().catch(() => undefined);
}

function installGitHooks() {
  try {
    if (existsSync('.git')) execFileSync('git', ['config', 'core.hooksPath', '.githooks'], { stdio: 'ignore' });
  } catch {
    // Git is missing or the checkout belongs to another user, so no commits are made here.
  }
}
