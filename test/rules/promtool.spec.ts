import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describeUnless, installedByGate, withoutTools } from '../support/lacking';
import { rulesDirectory } from './rules';

const lacking = withoutTools('promtool');
const files = (directory: string, suffix: string) =>
  readdirSync(directory)
    .filter((name) => name.endsWith(suffix))
    .map((name) => join(directory, name));

const promtool = (...args: readonly string[]): string =>
  execFileSync('promtool', [...args], { encoding: 'utf8', stdio: 'pipe' });

describeUnless(installedByGate(lacking && `${lacking} (apt-get install prometheus)`), 'promtool', () => {
  it('accepts the rules', () => {
    const printed = promtool('check', 'rules', ...files(rulesDirectory, '.yaml'));
    expect(printed.match(/SUCCESS: [1-9]\d* rules found/g)).toHaveLength(files(rulesDirectory, '.yaml').length);
  });

  it.each(files(__dirname, '.test.yaml'))('passes the alert tests in %s', (file) => {
    expect(promtool('test', 'rules', file)).toMatch(/SUCCESS/);
  });
});
