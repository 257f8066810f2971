import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { alerts, root, rules } from './rules';

const runbook = readFileSync(join(root, 'docs', 'runbook.md'), 'utf8');
const headings = [...runbook.matchAll(/^## (.+)$/gm)].map(([, heading = '']) => heading);

/** Converts a heading to its GitHub anchor. */
const anchor = (heading: string) =>
  heading
    .toLowerCase()
    .replaceAll(/[^\w\- ]/g, '')
    .replaceAll(' ', '-');

describe.each(alerts)('the alert $alert', ({ alert = '', labels, annotations }) => {
  it('links to its own runbook section, with a meaning, a check and a fix', () => {
    const [path, fragment] = (annotations?.['runbook_url'] ?? '').split('#');
    expect(path).toBe('docs/runbook.md');
    expect(headings.filter((heading) => anchor(heading) === fragment)).toEqual([alert]);
    const section = runbook.split(/^## /m).find((text) => text.startsWith(`${alert}\n`));
    expect([...(section ?? '').matchAll(/^- \*\*(Meaning|Check|Fix)\.\*\* \S/gm)].map(([, part]) => part)).toEqual([
      'Meaning',
      'Check',
      'Fix',
    ]);
  });

  it('has a routable severity, a summary and a description', () => {
    expect(['critical', 'warning', 'info']).toContain(labels?.['severity']);
    expect(annotations?.['summary']).toBeTruthy();
    expect(annotations?.['description']).toBeTruthy();
  });

  it('is tested', () => {
    const fired = new RegExp(`alertname: ${alert}\\n +exp_alerts:`);
    const tests = ['backups', 'data', 'latency', 'members', 'requests'].map((name) =>
      readFileSync(join(__dirname, `${name}.test.yaml`), 'utf8'),
    );
    expect(tests.some((text) => fired.test(text))).toBe(true);
    expect(readFileSync(join(__dirname, 'quiet.test.yaml'), 'utf8')).toContain(`alertname: ${alert}\n`);
  });
});

it('has no runbook section for a nonexistent alert', () => {
  const alertHeadings = headings.filter((heading) => heading.startsWith('ConfigGuardian'));
  expect(alertHeadings.sort()).toEqual(alerts.map(({ alert }) => alert).sort());
});

it('uses each recorded series', () => {
  for (const { record } of rules)
    if (record !== undefined) expect(rules.filter(({ expr }) => expr.includes(record)).length).toBeGreaterThan(0);
});
