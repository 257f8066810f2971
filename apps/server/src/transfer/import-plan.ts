import type { WantedChange } from '../changesets/wanted-change';
import { JsonText, pointerOf } from '@config-guardian/values';
import { mostErrors } from '../common/problems/input-errors';
import type { InputError } from '../common/problems/rejected';
import { reject } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import { configs } from '../configs/configs.table';
import type { StateView } from '../consensus/state/state';
import { schemas } from '../schemas/schemas.table';
import { isSameValue } from './same-value';
import type { SpooledConfig, SpooledConfigs } from './spooled-configs';

/** How to handle a config that already exists with different content or a different schema. */
export const conflictRules = ['fail', 'skip', 'replace'] as const;
export type ConflictRule = (typeof conflictRules)[number];

const nothing = 0;
const creation = -1;

/** The changes that an import must make. Configs that are not in the file are left unchanged. */
export class ImportPlan {
  /** For each config in the file: `skipStep`, `createStep`, or the version to replace. */
  readonly #steps: number[] = [];
  readonly #differing: InputError[] = [];

  constructor(
    private readonly projectId: string,
    private readonly file: SpooledConfigs,
    /** The names of the schemas that will be created before any config. */
    private readonly missingSchemas: ReadonlySet<string>,
    private readonly state: () => StateView,
  ) {}

  /** The existing configs that differ from the file. */
  get differing(): readonly InputError[] {
    return this.#differing;
  }

  /**
   * Compares the file with the project's current state. Rejects a config whose schema is neither stored nor in the
   * file.
   */
  async make(onConflict: ConflictRule): Promise<void> {
    const slices = new Slices();
    const lost: InputError[] = [];
    for await (const config of this.file) {
      if (this.#schemaIdOf(config) === undefined)
        lost.push({
          pointer: pointerOf(['configs', config.key, 'schema']),
          message: 'refers to a schema that does not exist and is not in the file',
        });
      if (lost.length === mostErrors) break;
      this.#steps.push(this.#stepFor(config, onConflict));
      await slices.next();
    }
    if (lost.length > 0) reject('schema-not-found', { errors: lost });
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<WantedChange, void> {
    const { projectId } = this;
    let place = 0;
    for await (const config of this.file) {
      const step = this.#steps[place++] ?? nothing;
      if (step === nothing) continue;
      const wanted = {
        projectId,
        key: config.key,
        schemaId: this.#schemaIdOf(config) ?? '',
        content: new JsonText(config.content),
      };
      // Keep the spread last. V8 creates a hidden class for every object that has properties after a spread, and frees
      // it only in a full garbage collection.
      yield step === creation
        ? { operation: 'create', ...wanted }
        : { operation: 'update', expectedVersion: step, ...wanted };
    }
  }

  #stepFor(config: SpooledConfig, onConflict: ConflictRule): number {
    const held = this.state().of(configs).get(this.projectId, config.key);
    if (!held) return creation;
    const hasOtherSchema = held.schemaId !== this.#schemaIdOf(config);
    if (!hasOtherSchema && isSameValue(held.content, config.content)) return nothing;
    if (onConflict === 'skip') return nothing;
    if (onConflict === 'fail' && this.#differing.length < mostErrors) {
      const what = hasOtherSchema ? 'already exists with a different schema' : 'already exists with different content';
      const message = `${what} (version ${held.version})`;
      this.#differing.push({ pointer: pointerOf(['configs', config.key]), message, currentVersion: held.version });
    }
    return held.version;
  }

  /** A schema that is not stored yet is identified by its name. */
  #schemaIdOf({ schema }: SpooledConfig): string | undefined {
    const stored = this.state().of(schemas).find('name', schema);
    return stored?.id ?? (this.missingSchemas.has(schema) ? schema : undefined);
  }
}
