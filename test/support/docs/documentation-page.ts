import { existsSync } from 'node:fs';
import { type Browser, chromium, type Locator, type Page } from 'playwright-core';
import { waitTimeoutMs } from '../common/eventually';
import type { SkipReason } from '../runner/skip-reasons';

/** The headless shell comes first, because it is about 25% faster. */
const candidatePaths = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'].map(
  (name) => `/usr/bin/${name}`,
);

const chromiumPath = process.env['CHROMIUM'] ?? candidatePaths.find((path) => existsSync(path));

export const withoutChromium: SkipReason =
  chromiumPath === undefined
    ? 'Chromium is not installed: install it (apt-get install --no-install-recommends chromium-headless-shell) or set CHROMIUM'
    : undefined;

/**
 * The sandbox is off because containers often cannot run it, and the browser opens only our own pages. The GPU is off
 * because test machines have none, and Chromium would emulate one on the CPU.
 */
export const launchChromium = (args: readonly string[] = []): Promise<Browser> =>
  chromium.launch({ executablePath: chromiumPath, chromiumSandbox: false, args: ['--disable-gpu', ...args] });

interface OperationInput {
  readonly parameters?: Readonly<Record<string, string>>;
  /** The name of the example to choose instead of the prefilled one. */
  readonly example?: string;
  /** The text to type over each placeholder of the body. */
  readonly replace?: Readonly<Record<string, string>>;
}

/** Drives Swagger UI in a real browser by clicking and typing. */
export class DocumentationPage {
  /** Console errors, content security policy violations, exceptions and failed requests. */
  readonly browserErrors: string[] = [];

  private constructor(
    readonly browser: Browser,
    readonly page: Page,
    private readonly url: string,
  ) {
    page.on('console', (message) => {
      if (message.type() === 'error' || message.type() === 'warning') this.browserErrors.push(message.text());
    });
    page.on('pageerror', (error) => this.browserErrors.push(String(error)));
    page.on('requestfailed', (request) => this.browserErrors.push(`${request.url()} failed`));
  }

  static async open(url: string, browserArgs: readonly string[] = []): Promise<DocumentationPage> {
    const browser = await launchChromium(browserArgs);
    const page = await browser.newPage({ viewport: { width: 1280, height: 1000 } });
    page.setDefaultTimeout(waitTimeoutMs);
    const documentation = new DocumentationPage(browser, page, url);
    await documentation.load();
    return documentation;
  }

  /** Loads the page from the top. A plain reload would scroll to the last operation at an unpredictable time. */
  async load(): Promise<void> {
    await this.page.goto(this.url);
    await this.page.locator('.opblock').first().waitFor();
  }

  close(): Promise<void> {
    return this.browser.close();
  }

  /** Finds an operation with the filter and opens it. Swagger UI renders only the rows near the viewport. */
  async expand(operationId: string): Promise<Locator> {
    const filter = this.page.locator('.operation-filter-input');
    await filter.fill(operationId);
    // Without Enter, the filter applies after a delay, and can replace the row in the middle of the click.
    await filter.press('Enter');
    const operation = this.page.locator(`[id$="-${operationId}"].opblock`).first();
    await operation.locator('.opblock-summary-control').click();
    return operation;
  }

  /** Fills in an operation, presses Execute and reads the response from the page. */
  async execute(
    operationId: string,
    { parameters = {}, example, replace = {} }: OperationInput = {},
  ): Promise<{ status: string; text: string; body: Record<string, unknown> }> {
    const operation = await this.expand(operationId);
    for (const [name, value] of Object.entries(parameters)) {
      await operation.locator(`tr[data-param-name="${name}"] input`).fill(value);
    }
    if (example) await operation.locator('.opblock-section-request-body .examples-select select').selectOption(example);
    for (const [placeholder, value] of Object.entries(replace)) {
      const text = operation.locator('textarea.body-param__text');
      await text.fill((await text.inputValue()).replaceAll(placeholder, () => value));
    }
    await operation.getByRole('button', { name: 'Execute' }).click();
    const response = operation.locator('.live-responses-table');
    const status = await firstLine(response.locator('tbody .response-col_status'));
    const text = await response.locator('.highlight-code code').first().innerText();
    return { status, text, body: JSON.parse(text) as Record<string, unknown> };
  }

  /** Enters the token in the Authorize dialog. */
  async authorize(token: string): Promise<void> {
    await this.page.locator('.auth-wrapper .btn.authorize').click();
    const dialog = this.page.locator('.dialog-ux');
    await dialog.getByLabel('auth-bearer-value').fill(token);
    await dialog.getByLabel('Apply credentials').first().click();
    await dialog.getByRole('button', { name: 'Close' }).last().click();
  }
}

async function firstLine(locator: Locator): Promise<string> {
  return (await locator.first().innerText()).split('\n')[0] ?? '';
}
