import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { CDPSession } from 'playwright-core';
import { consoleBundleSize, maxBundleSize } from '../support/console-files';
import { ConsoleUser } from '../support/console-page';
import { launchChromium } from '../support/documentation-page';
import { NodeProcess } from '../support/node-process';
import { json, password } from './http-target';
import { printTable } from './load-run';

/**
 * Measures the console's gzipped size and the browser CPU time for a config with many fields. Needs Chromium.
 *
 * npm run bench -- console            FIELDS=500
 */
const fieldCount = Number(process.env['FIELDS'] ?? 500);
const kilobytes = (bytes: number): string => `${Math.round(bytes / 1000)} kB`;

function sizes(): readonly (readonly string[])[] {
  const { firstScreen, everything } = consoleBundleSize();
  return [
    ['first screen', kilobytes(firstScreen), kilobytes(maxBundleSize.firstScreen)],
    ['everything', kilobytes(everything), kilobytes(maxBundleSize.everything)],
  ];
}

const fieldKinds = [
  { schema: { type: 'string' }, value: 'a' },
  { schema: { type: 'integer' }, value: 1 },
  { schema: { type: 'boolean' }, value: true },
  { schema: { enum: ['fast', 'safe'] }, value: 'fast' },
] as const;

const admin = { email: 'admin@example.com', password };

async function post<T>(url: string, body: object, authorization = ''): Promise<T> {
  const response = await fetch(url, {
    method: 'POST',
    headers: { ...json, authorization },
    body: JSON.stringify(body),
  });
  if (!response.ok) throw new Error(`POST ${url}: ${response.status} ${await response.text()}`);
  return (await response.json()) as T;
}

/** Returns the project ID. */
async function aLargeConfig(url: string): Promise<string> {
  const mapFields = <Value>(pick: (kind: (typeof fieldKinds)[number]) => Value): Record<string, Value> =>
    Object.fromEntries(
      Array.from({ length: fieldCount }, (_, n) => [`field ${n}`, pick(fieldKinds[n % 4] ?? fieldKinds[0])]),
    );
  const { accessToken } = await post<{ accessToken: string }>(`${url}/v1/auth/login`, admin);
  const create = (path: string, body: object) => post<{ id: string }>(`${url}${path}`, body, `Bearer ${accessToken}`);
  const { id: projectId } = await create('/v1/projects', { name: 'large' });
  const objectSchema = { type: 'object', properties: mapFields((kind) => kind.schema) };
  const { id: schemaId } = await create('/v1/schemas', { name: 'large', content: objectSchema });
  await create(`/v1/projects/${projectId}/configs`, {
    key: 'large',
    schemaId,
    content: mapFields(({ value }) => value),
  });
  return projectId;
}

/** The CPU seconds that the page has used. */
async function cpuSeconds(session: CDPSession): Promise<number> {
  const { metrics } = await session.send('Performance.getMetrics');
  return metrics.find(({ name }) => name === 'TaskDuration')?.value ?? 0;
}

async function main(): Promise<void> {
  const dataDir = mkdtempSync(join(tmpdir(), 'config-guardian-console-'));
  const node = await NodeProcess.on(dataDir, { ADMIN_PASSWORD: password });
  const browser = await launchChromium();
  try {
    await node.start();
    const projectId = await aLargeConfig(node.url);
    const user = await ConsoleUser.with(browser, node.url);
    await user.signIn(admin, `/projects/${projectId}/configs`);
    const { page } = user;
    const link = page.getByRole('main').getByRole('link', { name: 'large' });
    await link.hover();
    const session = await user.context.newCDPSession(page);
    await session.send('Performance.enable', { timeDomain: 'threadTicks' });
    const before = await cpuSeconds(session);
    await link.click();
    await page.getByLabel(`field ${fieldCount - 1}`, { exact: true }).waitFor();
    const afterOpening = await cpuSeconds(session);
    await page.getByLabel('field 0', { exact: true }).pressSequentially('ten digits');
    const afterTyping = await cpuSeconds(session);
    printTable(
      ['', 'measured', 'budget'],
      [
        ...sizes(),
        [`open a form with ${fieldCount} fields`, `${(afterOpening - before).toFixed(2)} s`, '0.70 s'],
        ['one keystroke in it', `${((afterTyping - afterOpening) * 100).toFixed(0)} ms`, ''],
      ],
    );
  } finally {
    await browser.close();
    await node.stop();
    rmSync(dataDir, { recursive: true, force: true });
  }
}

void main();
