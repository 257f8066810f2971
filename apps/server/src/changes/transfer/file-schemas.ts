import { type JsonValue, pointerOf } from '@config-guardian/values';
import { type InputError, reject } from '../../common/problems/rejected';
import { rowBytes } from '../../storage/consensus/state/row-size';
import type { StateView } from '../../storage/consensus/state/state';
import { schemas } from '../../content/schemas/schemas.table';
import { isSameValue } from './same-value';

/** The limit on the total size of new schemas, because they are held in memory until they are created. */
const maxNewSchemaChars = 16 * 1024 ** 2;

/** Compares the schemas in a file with the stored schemas of the same name. */
export class FileSchemas {
  readonly #newSchemas = new Map<string, JsonValue>();
  readonly #conflicts: InputError[] = [];
  #characters = 0;
  #growthBytes = 0;

  constructor(private readonly state: () => StateView) {}

  /** `text` is the canonical JSON of `content`. */
  add(name: string, content: JsonValue, text: string): void {
    const stored = this.state().of(schemas).find('name', name);
    if (!stored) {
      this.#characters += text.length;
      if (this.#characters > maxNewSchemaChars)
        reject(
          'payload-too-large',
          `The file has more than ${maxNewSchemaChars} characters of new schemas. Create them before importing.`,
        );
      this.#newSchemas.set(name, content);
      this.#growthBytes += rowBytes(schemas, { name, content: text });
    } else if (!isSameValue(stored.content, text)) {
      const message = `differs from the existing schema with this name (version ${stored.version})`;
      this.#conflicts.push({ pointer: pointerOf(['schemas', name]), message });
    }
  }

  get newSchemas(): ReadonlyMap<string, JsonValue> {
    return this.#newSchemas;
  }

  /** The memory that the new schemas will take in the state. */
  get growthBytes(): number {
    return this.#growthBytes;
  }

  requireNoConflicts(): void {
    if (this.#conflicts.length > 0) reject('import-differs', { errors: this.#conflicts });
  }
}
