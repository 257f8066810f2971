import { SpringError } from './spring-error';

const maxCharacters = 16_000_000;
/** A response is built without yielding, so other requests wait for it. */
const maxProperties = 50_000;
/** V8 hashes a string of over 16,383 characters by its length alone, so a map of such names takes quadratic time. */
const maxNameLength = 10_000;

/**
 * Limits the work of one step of a response. A small config can expand to gigabytes, through long names that each
 * nested property repeats, or through placeholders that refer to each other.
 */
export class SizeBudget {
  #spent = 0;
  #properties = 0;

  addProperty(name: string): void {
    if (name.length > maxNameLength)
      throw new SpringError('config-not-renderable', 'A property name has more than 10,000 characters. Shorten it.');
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
