import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './dockerfile';

/** Compiles a .dockerignore pattern, which also matches everything below a matching directory. */
function compilePattern(text: string): RegExp {
  const source = text
    .replaceAll(/[.+^${}()|[\]]/g, '\\$&')
    .replaceAll('**/', '<any>')
    .replaceAll('*', '[^/]*')
    .replaceAll('<any>', '(.*/)?');
  return new RegExp(`^${source}(/.*)?$`);
}

/** As in Docker, the last matching line wins. */
export function isInContext(path: string, lines: readonly string[]): boolean {
  let included = true;
  for (const line of lines) if (compilePattern(line.replace(/^!/, '')).test(path)) included = line.startsWith('!');
  return included;
}

export const dockerignoreLines: readonly string[] = readFileSync(join(root, '.dockerignore'), 'utf8')
  .split('\n')
  .map((line) => line.trim())
  .filter((line) => line !== '' && !line.startsWith('#'));

/** The build context: the checkout's files that .dockerignore allows. */
export function listContextFiles(): readonly string[] {
  const listed = execFileSync('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], {
    cwd: root,
    encoding: 'utf8',
  });
  return listed.split('\0').filter((path) => path !== '' && isInContext(path, dockerignoreLines));
}
