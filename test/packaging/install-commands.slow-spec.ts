import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const pagesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.md') && !path.includes('node_modules'))
    .map((path) => join(folder, path));

const pages = ['README.md', ...['docs', 'examples', 'helm', 'libs'].flatMap(pagesIn)];

it.each([
  ['lets npx install a package from the public registry', /npx (?:config-guardian|cg)\b/],
  [
    'lets pip or uv look up our name on PyPI',
    /(?:pip3? (?:install|download)|uv add)(?![^`\n]*--no-index)[^`\n]* config[-_]guardian(?![\w-])/,
  ],
  ['makes a service depend on a URL whose content changes', /npm install .*\/downloads\/config-guardian-client/],
])('has no command in the manual that %s', (_mistake, pattern) => {
  expect(pages.filter((page) => pattern.test(readFileSync(page, 'utf8')))).toEqual([]);
});

it('gives every long-running agent in the manual a cache, so that its service starts during an outage', () => {
  const recipes = pages
    .flatMap((page) => readFileSync(page, 'utf8').match(/^\S*cg agent --(?:.*\\\n)*.*/gm) ?? [])
    .filter((command) => command.includes('--url') && !command.includes('--once'));
  expect(recipes).not.toEqual([]);
  expect(recipes.filter((command) => !command.includes('--cache-dir'))).toEqual([]);
});
