import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { itUnless, withoutTools } from '../support/runner/skip-reasons';

const unit = join('deploy', 'systemd', 'config-guardian.service');
const analyze = (...args: string[]) => spawnSync('systemd-analyze', args, { encoding: 'utf8' });
const skipReason = withoutTools('systemd-analyze');
const dropIns = ['secrets.conf', 'shared-database.conf'];

/** Directives known to exist in systemd 249. The newest, LoadCredential and ProtectProc, were added in 247. */
const directivesIn249: ReadonlySet<string> = new Set([
  'Description',
  'Documentation',
  'After',
  'Wants',
  'WantedBy',
  'User',
  'Group',
  'WorkingDirectory',
  'UMask',
  'Environment',
  'EnvironmentFile',
  'LoadCredential',
  'ExecStart',
  'TimeoutStopSec',
  'KillMode',
  'Restart',
  'RestartSec',
  'LimitNOFILE',
  'StateDirectory',
  'StateDirectoryMode',
  'NoNewPrivileges',
  'CapabilityBoundingSet',
  'PrivateTmp',
  'PrivateDevices',
  'ProtectSystem',
  'ProtectHome',
  'ProtectClock',
  'ProtectHostname',
  'ProtectProc',
  'ProtectControlGroups',
  'ProtectKernelLogs',
  'ProtectKernelModules',
  'ProtectKernelTunables',
  'RemoveIPC',
  'RestrictAddressFamilies',
  'RestrictNamespaces',
  'RestrictRealtime',
  'RestrictSUIDSGID',
  'LockPersonality',
  'SystemCallArchitectures',
  'SystemCallFilter',
  'UnsetEnvironment',
]);

/** Returns systemd's warnings about a unit, except that its executable is not installed on this machine. */
function verifyUnit(unitPath: string): readonly string[] {
  const { status, stdout, stderr } = analyze('verify', unitPath);
  expect([0, 1]).toContain(status);
  return `${stdout}${stderr}`.split('\n').filter((line) => line !== '' && !line.includes('is not executable'));
}

itUnless(skipReason, 'the unit in the agent guide passes systemd-analyze verify', () => {
  const guide = readFileSync(join('docs', 'clients', 'agent.md'), 'utf8');
  const [, text = ''] = /^```ini\n(.*?)^```/ms.exec(guide) ?? [];
  const unitPath = join(mkdtempSync(join(tmpdir(), 'unit-')), 'shop.service');
  writeFileSync(unitPath, text);
  expect(verifyUnit(unitPath)).toEqual([]);
  writeFileSync(unitPath, text.replace('KillMode=', 'KillModus='));
  expect(verifyUnit(unitPath)).toEqual([expect.stringContaining('KillModus')]);
  rmSync(dirname(unitPath), { recursive: true });
});

describe('the systemd unit', () => {
  for (const dropIn of dropIns)
    itUnless(skipReason, `passes systemd-analyze verify with the drop-in ${dropIn}`, () => {
      const unitPath = join(mkdtempSync(join(tmpdir(), 'unit-')), 'config-guardian.service');
      mkdirSync(`${unitPath}.d`);
      copyFileSync(unit, unitPath);
      copyFileSync(join('deploy', 'systemd', dropIn), join(`${unitPath}.d`, dropIn));
      expect(verifyUnit(unitPath)).toEqual([]);
      rmSync(dirname(unitPath), { recursive: true });
    });

  it('gives a shared-database replica its settings but no cluster secret, which it would reject', () => {
    const settings = (name: string): readonly (readonly [string, string])[] =>
      [...readFileSync(join('deploy', 'systemd', name), 'utf8').matchAll(/^(\w+)=(.*)$/gm)].map(
        ([, key = '', value = '']) => [key, value],
      );
    const variables = new Map<string, string>();
    for (const [key, value] of [...settings('config-guardian.service'), ...settings('shared-database.conf')]) {
      if (key === 'Environment')
        for (const pair of value.split(' '))
          variables.set(pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1));
    }
    // UnsetEnvironment applies to all assignments, regardless of order.
    for (const [key, value] of settings('shared-database.conf'))
      if (key === 'UnsetEnvironment') variables.delete(value);
    const files = ['ADMIN_PASSWORD_FILE', 'DATABASE_URL_FILE', 'JWT_SECRETS_FILE', 'SECRETS_KEYS_FILE'];
    expect([...variables.keys()].sort()).toEqual([...files, 'CONSENSUS', 'DATA_DIR', 'NODE_ENV'].sort());
    const credentials = settings('shared-database.conf').flatMap(([key, value]) =>
      key === 'LoadCredential' ? value : [],
    );
    // The empty first entry resets the credentials of the main unit.
    expect(credentials[0]).toBe('');
    for (const file of files) {
      const name = variables.get(file)?.replace('%t/credentials/%n/', '') ?? '';
      expect(credentials).toContain(`${name}:/etc/config-guardian/${name}`);
    }
  });

  itUnless(skipReason, 'has a security exposure level below 2', () => {
    const { stdout } = analyze('security', '--offline=true', unit);
    expect(Number(/Overall exposure level .*: ([\d.]+)/.exec(stdout)?.[1])).toBeLessThan(2);
  });

  it('uses nothing newer than systemd 249, as shipped with Ubuntu 22.04', () => {
    const files = [unit, ...dropIns.map((name) => join('deploy', 'systemd', name))].map((path) =>
      readFileSync(path, 'utf8'),
    );
    const settings = files.flatMap((text) => [...text.matchAll(/^(\w+)=(.*)$/gm)]);
    expect(settings.length).toBeGreaterThan(30);
    // If this fails, check in systemd.exec(5) which version added the directive, and add it to the list.
    expect(settings.map(([, name = '']) => name).filter((name) => !directivesIn249.has(name))).toEqual([]);
    // `%d` was added in 251.
    const specifiers = settings.flatMap(([, , value = '']) => value.match(/%./g) ?? []);
    expect([...new Set(specifiers)].sort()).toEqual(['%n', '%t']);
  });

  it('starts the packaged binary, and allows it enough time to shut down', () => {
    const text = readFileSync(unit, 'utf8');
    const { bin } = JSON.parse(readFileSync('package.json', 'utf8')) as { bin: Readonly<Record<string, string>> };
    expect(Object.keys(bin)).toContain('config-guardian');
    expect(text).toMatch(/^ExecStart=\/opt\/config-guardian\/bin\/config-guardian start$/m);
    expect(Number(/^TimeoutStopSec=(\d+)$/m.exec(text)?.[1])).toBeGreaterThan(10);
  });
});
