import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describeUnless, requiredInCi, withoutTools } from '../support/skip-reasons';
import { rulesDirectory } from './rules';

const skipReason = withoutTools('promtool');
const files = (directory: string, suffix: string) =>
  readdirSync(directory)
    .filter((name) => name.endsWith(suffix))
    .map((name) => join(directory, name));

const promtool = (...args: readonly string[]): string =>
  execFileSync('promtool', [...args], { encoding: 'utf8', stdio: 'pipe' });

describeUnless(requiredInCi(skipReason && `${skipReason} (apt-get install prometheus)`), 'promtool', () => {
  it('accepts the rules', () => {
    const output = promtool('check', 'rules', ...files(rulesDirectory, '.yaml'));
    expect(output.match(/SUCCESS: [1-9]\d* rules found/g)).toHaveLength(files(rulesDirectory, '.yaml').length);
  });

  it.each(files(__dirname, '.test.yaml'))('passes the alert tests in %s', (file) => {
    expect(promtool('test', 'rules', file)).toMatch(/SUCCESS/);
  });
});
