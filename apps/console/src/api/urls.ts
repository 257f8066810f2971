/** Use the module URL, not the page URL: a proxy's path prefix may also contain the word "console". */
const moduleUrl: string = import.meta.url;

/** The build puts this module in `assets/`, but Vite's development server serves it from `src/api/`. */
const pathToConsole = new URL(moduleUrl).pathname.endsWith('.ts') ? '../..' : '..';

/** Base URL of the console, e.g. `https://example.com/settings/console/` behind a proxy with a path prefix. */
export const consoleUrl = new URL(pathToConsole, moduleUrl);

/** Base URL of the node that serves the console, without a trailing slash. */
export const nodeUrl = new URL('..', consoleUrl).href.replace(/\/$/, '');
