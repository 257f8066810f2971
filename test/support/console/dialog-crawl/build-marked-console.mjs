// node build-marked-console.mjs DIRECTORY
// Builds the console with a `data-site` prop on each dialog tag, so that an open dialog can be traced to its source.
// Prints the sites, each as its file, its tag and its position among those tags: `screens/a.tsx FormDialog 2`.
import { join, relative } from 'node:path';
import { build } from 'vite';

const consoleDirectory = join(import.meta.dirname, '../../../../apps/console');
const dialogTag = /<(Dialog|FormDialog|ConfirmDialog|ConfirmButton|DeletionDialog|SecretDialog)(?=\s)/g;
const sites = [];

function markSites(code, path) {
  if (!path.endsWith('.tsx')) return null;
  const file = relative(join(consoleDirectory, 'src'), path);
  const counts = new Map();
  return code.replaceAll(dialogTag, (opening, tag) => {
    counts.set(tag, (counts.get(tag) ?? 0) + 1);
    const site = `${file} ${tag} ${counts.get(tag)}`;
    sites.push(site);
    return `${opening} data-site="${site}"`;
  });
}

process.env.NODE_ENV = 'production';
await build({
  configFile: join(consoleDirectory, 'vite.config.mjs'),
  logLevel: 'error',
  plugins: [{ name: 'mark-dialog-sites', enforce: 'pre', transform: markSites }],
  build: { outDir: process.argv[2], emptyOutDir: false },
});
process.stdout.write(JSON.stringify(sites));
