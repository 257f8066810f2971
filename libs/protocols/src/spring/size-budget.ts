import { SpringError } from './spring-error';

const maxCharacters = 16_000_000;
/** A response is built without yielding, so other requests wait for it. */
const maxProperties = 50_000;

/**
 * Limits the work of one step of a response. A small config can expand to gigabytes, through long names that each
 * nested property repeats, or through placeholders that refer to each other.
 */
export class SizeBudget {
  #spent = 0;
  #properties = 0;

  addProperty(name: string): void {
    this.spend(name.length);
    if (++this.#properties <= maxProperties) return;
    throw new SpringError(
      'config-not-renderable',
      'The configs have more than 50,000 properties. Move large lists to a config that is not a Spring property source.',
    );
  }

  spend(characters: number): void {
    if ((this.#spent += characters) <= maxCharacters) return;
    throw new SpringError(
      'config-not-renderable',
      'The configs expand to more than 16 million characters. Shorten their property names or use fewer placeholders.',
    );
  }
}
