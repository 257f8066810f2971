import type { CDPSession } from 'playwright-core';
import { consoleBundleSize, maxBundleSize } from '../support/console/console-files';
import { ConsoleUser } from '../support/console/console-page';
import { launchChromium } from '../support/docs/documentation-page';
import { NodeProcess } from '../support/node/node-process';
import { createBenchDirectory } from './bench-directory';
import { json, password } from './http-target';
import { printTable } from './load-run';

/**
 * Measures the console's gzipped size, the editor with a config of many fields, and the table with many configs in four
 * environments. Fails if a result exceeds its budget. Needs Chromium.
 *
 * npm run bench -- console            FIELDS=500 CONFIGS=5000
 */
const fieldCount = Number(process.env['FIELDS'] ?? 500);
const configCount = Number(process.env['CONFIGS'] ?? 5_000);
const kilobytes = (bytes: number): string => `${Math.round(bytes / 1000)} kB`;

function sizes(): readonly (readonly string[])[] {
  const { firstScreen, everything } = consoleBundleSize();
  return [
    ['entry bundle', kilobytes(firstScreen), kilobytes(maxBundleSize.firstScreen)],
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

/** Creates a base project and four environments, with an override in every 25th config of staging. Returns the base ID. */
async function aLargeProject(url: string): Promise<string> {
  const { accessToken } = await post<{ accessToken: string }>(`${url}/v1/auth/login`, admin);
  const create = (path: string, body: object) => post<{ id: string }>(`${url}${path}`, body, `Bearer ${accessToken}`);
  const write = async (items: readonly object[]): Promise<void> => {
    for (let from = 0; from < items.length; from += 200)
      await create('/v1/changesets', { title: 'Fill', items: items.slice(from, from + 200) });
  };
  const { id: projectId } = await create('/v1/projects', { name: 'many' });
  const { id: schemaId } = await create('/v1/schemas', { name: 'many', content: { type: 'object' } });
  const configs = Array.from({ length: configCount }, (_, n) => ({
    key: `team-${n % 500}.part-${n}`,
    content: {
      enabled: true,
      timeoutMs: n,
      host: `host-${n}.internal`,
      pool: { min: 1, max: 8 },
      regions: ['eu', 'us'],
    },
  }));
  await write(configs.map((config) => ({ ...config, projectId, schemaId, operation: 'create' })));
  for (const name of ['development', 'test', 'staging', 'production']) {
    const { id } = await create(`/v1/projects/${projectId}/environments`, { name });
    await create(`/v1/projects/${id}/promotions`, {});
    const overridden = configs.filter((_config, n) => name === 'staging' && n % 25 === 0);
    await write(
      overridden.map(({ key, content }) => ({
        projectId: id,
        key,
        operation: 'update',
        expectedVersion: 1,
        content: { ...content, enabled: false },
      })),
    );
  }
  return projectId;
}

async function measureTable(user: ConsoleUser): Promise<readonly (readonly string[])[]> {
  const { page } = user;
  const projectId = await aLargeProject(user.url);
  // The page records the time itself, after the next paint, because Playwright's polling would add to it.
  await page.addInitScript(`new MutationObserver((_records, observer) => {
    if (!document.querySelector('tbody [role=switch]')) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(() => (document.body.dataset.firstRowsMs = performance.now())));
  }).observe(document, { childList: true, subtree: true })`);
  await user.open(`/projects/${projectId}/configs`);
  const firstRowsMs = Number(await page.locator('body[data-first-rows-ms]').getAttribute('data-first-rows-ms'));
  const session = await user.context.newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const text = `part-${configCount - 1}`;
  const typeFilter = async (delay: number): Promise<string> => {
    await page.locator('[data-filter]').fill('');
    await page.locator('a[title="team-0.part-0"]').waitFor();
    const before = await cpuSeconds(session);
    await page.keyboard.type(text, { delay });
    await page.locator(`a[title$=".${text}"]`).waitFor();
    return `${((((await cpuSeconds(session)) - before) * 1000) / text.length).toFixed(0)} ms`;
  };
  return [
    [`first rows of ${configCount} configs, from page load`, `${(firstRowsMs / 1000).toFixed(2)} s`, '1.00 s'],
    ['one keystroke in their filter', await typeFilter(120), '50 ms'],
    // React renders these results in the background, and interrupts that for the next key.
    ['the same, with new results for every key', await typeFilter(700), ''],
  ];
}

async function main(): Promise<void> {
  const dataDir = createBenchDirectory();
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
    const rows = [
      ...sizes(),
      [`open a form with ${fieldCount} fields`, `${(afterOpening - before).toFixed(2)} s`, '0.70 s'],
      ['one keystroke in it', `${((afterTyping - afterOpening) * 100).toFixed(0)} ms`, ''],
      ...(await measureTable(user)),
    ];
    printTable(['', 'measured', 'budget'], rows);
    for (const [name, measured = '', budget] of rows)
      if (budget && !(parseFloat(measured) <= parseFloat(budget))) {
        console.error(`Over budget: ${name}`);
        process.exitCode = 1;
      }
  } finally {
    await browser.close();
    await node.stop();
  }
}

void main();
