import type { Locator } from 'playwright-core';
import { unique } from '../../node/world';
import type { CrawledPage } from './crawled-page';

export const closingLabel = /^(Cancel|Back|Close)$/;

const textInputs =
  ':is(textarea, input:not([type=checkbox], [type=radio], [type=file], [readonly], [role=combobox])):visible:enabled';

/** The button that advances a dialog is its last one. */
export const submitButtonOf = (dialog: Locator): Locator =>
  dialog.locator('button.mantine-Button-root:visible').filter({ hasNotText: closingLabel }).last();

async function textFor(input: Locator, nodeUrl: string): Promise<string> {
  const type = await input.getAttribute('type');
  const labels = input.page().locator(`label[for="${await input.getAttribute('id')}"]`);
  const [label = ''] = await labels.allTextContents();
  const [, nameToConfirm] = /^Type (.+) to confirm/.exec(label) ?? [];
  if (nameToConfirm) return nameToConfirm;
  if (type === 'url') return `${nodeUrl}/${unique('hook')}`;
  if (type === 'email') return `${unique('user')}@example.com`;
  if (type === 'number') return '1';
  if (type === 'datetime-local') return `${new Date().getFullYear() + 1}-12-31T09:00`;
  return unique('typed');
}

/** Enters as little as possible, step by step, until the dialog can be submitted. Returns whether it can. */
export async function fillDialog(crawled: CrawledPage): Promise<boolean> {
  const { page, topDialog: dialog } = crawled;
  const submit = submitButtonOf(dialog);
  if ((await submit.count()) === 0) return false;
  const type = async (input: Locator): Promise<void> => input.fill(await textFor(input, new URL(page.url()).origin));
  const typeIfEmpty = async (input: Locator): Promise<void> => {
    if ((await input.inputValue()) === '') await type(input);
  };
  const chooseOption = async (select: Locator): Promise<void> => {
    await select.click();
    await crawled.settle();
    const option = page.getByRole('listbox').getByRole('option', { selected: false, disabled: false }).first();
    await ((await option.count()) > 0 ? option.click() : select.blur());
  };
  const file = { name: 'imported.json', mimeType: 'application/json', buffer: Buffer.from('{"port": 1}') };
  const steps: readonly (readonly [selector: string, fill: (input: Locator) => Promise<void>])[] = [
    ['input[type=file]', (input) => input.setInputFiles(file)],
    ['input[role=combobox]:visible:enabled', chooseOption],
    [textInputs, typeIfEmpty],
    ['input:is([type=checkbox], [type=radio]):enabled', (input) => input.check()],
    [textInputs, type],
  ];

  for (const input of await dialog.locator(`${textInputs}[required]`).all()) await typeIfEmpty(input);
  await crawled.settle();
  for (const [selector, fill] of steps) {
    const inputs = dialog.locator(selector);
    for (let index = 0; index < (await inputs.count()); index++) {
      if (await submit.isEnabled()) return true;
      await fill(inputs.nth(index));
      await crawled.settle();
    }
  }
  return submit.isEnabled();
}
