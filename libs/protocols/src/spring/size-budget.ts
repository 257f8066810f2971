import { SpringError } from './spring-error';

const maxCharacters = 16_000_000;

/**
 * Limits the work of one step of a response. A small config can expand to gigabytes, through long names that each
 * nested property repeats, or through placeholders that refer to each other.
 */
export class SizeBudget {
  #spent = 0;

  spend(characters: number): void {
    if ((this.#spent += characters) <= maxCharacters) return;
    throw new SpringError(
      'config-not-renderable',
      'The configs expand to more than 16 million characters. Shorten their property names or use fewer placeholders.',
    );
  }
}
