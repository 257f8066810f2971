import { existsSync } from 'node:fs';
import type { Browser, Locator, Page } from 'playwright-core';
import { chromium } from 'playwright-core';
import { patienceMs } from './eventually';
import type { Lacking } from './lacking';

/** The headless shell comes first, because it is about 25% faster. */
const usualPlaces = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'].map(
  (name) => `/usr/bin/${name}`,
);

const chromiumPath = process.env['CHROMIUM'] ?? usualPlaces.find((path) => existsSync(path));

export const withoutChromium: Lacking =
  chromiumPath === undefined
    ? 'Chromium is not installed: install it (apt-get install --no-install-recommends chromium-headless-shell) or set CHROMIUM'
    : undefined;

/** Containers often cannot run the browser's sandbox, and it only opens our own pages. */
export const launchChromium = (args: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath: chromiumPath, chromiumSandbox: false, args: [...args] });

/** Drives Swagger UI in a real browser by clicking and typing. */
export class DocumentationPage {
  /** Console errors, content security policy violations, exceptions and failed requests. */
  readonly complaints: string[] = [];

  private constructor(
    private readonly browser: Browser,
    readonly page: Page,
  ) {
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') this.complaints.push(message.text());
    });
    page.on('pageerror', (error) => this.complaints.push(String(error)));
    page.on('requestfailed', (request) => this.complaints.push(`${request.url()} failed`));
  }

  static async open(url: string): Promise<DocumentationPage> {
    const browser = await launchChromium();
    const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
    page.setDefaultTimeout(patienceMs);
    const documentation = new DocumentationPage(browser, page);
    await page.goto(url);
    await page.locator('.opblock').first().waitFor();
    return documentation;
  }

  close(): Promise<void> {
    return this.browser.close();
  }

  /** Fills in an operation, presses Execute and reads the response from the page. */
  async execute(
    operationId: string,
    { parameters = {}, edit }: { parameters?: Readonly<Record<string, string>>; edit?: (body: object) => object } = {},
  ): Promise<{ status: string; body: Record<string, unknown> }> {
    const operation = this.page.locator(`[id$="-${operationId}"].opblock`);
    await operation.locator('.opblock-summary-control').click();
    for (const [name, value] of Object.entries(parameters)) {
      await operation.locator(`tr[data-param-name="${name}"] input`).fill(value);
    }
    if (edit) {
      const text = operation.locator('textarea.body-param__text');
      await text.fill(JSON.stringify(edit(JSON.parse(await text.inputValue()) as object), null, 2));
    }
    await operation.getByRole('button', { name: 'Execute' }).click();
    const answer = operation.locator('.live-responses-table');
    const status = await firstLine(answer.locator('tbody .response-col_status'));
    const body = await answer.locator('.highlight-code code').first().innerText();
    return { status, body: JSON.parse(body) as Record<string, unknown> };
  }

  /** Enters the token in the Authorize dialog. */
  async authorize(token: string): Promise<void> {
    await this.page.locator('.auth-wrapper .btn.authorize').click();
    const dialogue = this.page.locator('.dialog-ux');
    await dialogue.getByLabel('auth-bearer-value').fill(token);
    await dialogue.getByLabel('Apply credentials').first().click();
    await dialogue.getByRole('button', { name: 'Close' }).last().click();
  }
}

async function firstLine(locator: Locator): Promise<string> {
  return (await locator.first().innerText()).split('\n')[0] ?? '';
}
