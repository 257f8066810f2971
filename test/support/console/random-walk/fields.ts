import type { Locator, Page } from 'playwright-core';
import type { Walker } from './walker';

/** One input of a form. */
export interface Field {
  readonly name: string;
  /** The values to choose from. Without them, the walk types a number that it has not used before. */
  readonly choices?: readonly string[];
  /** Whether the walk sometimes types text that is not a number. */
  readonly isInteger?: boolean;
  readonly read: (page: Page) => Promise<string>;
  readonly type: (walker: Walker, text: string) => Promise<void>;
}

const inputOf = (page: Page, label: string): Locator =>
  page.getByLabel(new RegExp(`^${label}( \\*)?$`)).and(page.locator('input, textarea'));

export const textField = (name: string, label = name): Field => ({
  name,
  read: (page) => inputOf(page, label).inputValue(),
  type: ({ page }, text) => inputOf(page, label).fill(text),
});

export const integerField = (name: string): Field => ({ ...textField(name), isInteger: true });

export const selectField = (name: string, label: string, choices: readonly string[]): Field => ({
  ...textField(name, label),
  choices,
  async type({ page }, choice) {
    if ((await inputOf(page, label).inputValue()) === choice) return;
    await inputOf(page, label).fill(choice);
    await page.getByRole('option', { name: choice }).click();
  },
});

/** Picks one choice from the list, and then types the wanted one over it. */
export const overtypedField = (name: string, label: string, choices: readonly string[]): Field => ({
  ...textField(name, label),
  choices,
  async type(walker, choice) {
    const other = choices.find((each) => each !== choice) ?? choice;
    await selectField(name, label, choices).type(walker, other);
    await inputOf(walker.page, label).fill(choice);
  },
});

/** A cell of the value table. It is a button, except while it is edited or holds invalid text. */
export function cellField(field: Field, cellLabel: string): Field {
  const buttonOf = (page: Page): Locator => page.getByRole('button', { name: `Edit ${cellLabel}:` });
  return {
    ...field,
    async read(page) {
      const input = inputOf(page, cellLabel);
      const text = (await input.isVisible()) ? await input.inputValue() : await buttonOf(page).innerText();
      // A string that looks like a number is shown in quotes.
      return text.replaceAll('"', '');
    },
    async type({ page }, text) {
      const input = inputOf(page, cellLabel);
      if (!(await input.isVisible())) await buttonOf(page).dispatchEvent('click');
      await input.fill(text);
      await input.press('Enter');
    },
  };
}
