import type { ChangeInput } from '../changesets/change-input';
import { omitIfCopy } from '../changesets/linked-configs';
import type { LinkedConfigDto } from '../changesets/linked-configs.dto';
import { JsonText, pointerOf } from '@config-guardian/values';
import { maxErrors } from '../../common/problems/input-errors';
import { type InputError, reject } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { configs } from '../../content/configs/tables/configs.table';
import type { StateView } from '../../storage/consensus/state/state';
import { schemas } from '../../content/schemas/schemas.table';
import { hasTemplates } from '../../content/secret-values/secret.rules';
import { templatesIn } from '../../content/secret-values/templates';
import { isSameValue } from './same-value';
import type { SpooledConfig, SpooledConfigs } from './spooled-configs';

/** How to handle a config that already exists with different content or a different schema. */
export const conflictRules = ['fail', 'skip', 'replace'] as const;
export type ConflictRule = (typeof conflictRules)[number];

/** The action for one config. A number is the version to replace. */
type Step = 'skip' | 'create' | number;

/** The changes that an import must make. Configs that are not in the file are left unchanged. */
export class ImportPlan {
  /** One step for each config, in the order of the file. */
  readonly #steps: Step[] = [];
  readonly #conflicts: InputError[] = [];
  readonly #linkedConfigs: LinkedConfigDto[] = [];

  constructor(
    private readonly projectId: string,
    private readonly file: SpooledConfigs,
    /** The names of the schemas that will be created before any config. */
    private readonly schemasToCreate: ReadonlySet<string>,
    private readonly state: () => StateView,
  ) {}

  /** One error for each existing config that differs from the file. */
  get conflicts(): readonly InputError[] {
    return this.#conflicts;
  }

  /** The copies that differ from the file. */
  get linkedConfigs(): readonly LinkedConfigDto[] {
    return this.#linkedConfigs;
  }

  /** Compares the file with the project. Rejects a config whose schema is neither stored nor in the file. */
  async build(onConflict: ConflictRule): Promise<void> {
    const timeSlicer = new TimeSlicer();
    const unknownSchemaErrors: InputError[] = [];
    for await (const config of this.file) {
      if (this.#schemaIdOf(config) === undefined)
        unknownSchemaErrors.push({
          pointer: pointerOf(['configs', config.key, 'schema']),
          message: 'refers to a schema that does not exist and is not in the file',
        });
      if (unknownSchemaErrors.length === maxErrors) break;
      this.#steps.push(this.#stepFor(config, onConflict));
      await timeSlicer.next();
    }
    if (unknownSchemaErrors.length > 0) reject('schema-not-found', { errors: unknownSchemaErrors });
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<ChangeInput, void> {
    const { projectId } = this;
    let index = 0;
    for await (const config of this.file) {
      const step = this.#steps[index++] ?? 'skip';
      if (step === 'skip') continue;
      const fields = {
        projectId,
        key: config.key,
        // If the schema was deleted after `build`, the empty ID fails validation.
        schemaId: this.#schemaIdOf(config) ?? '',
        content: new JsonText(config.content),
        hasTemplates: this.#templatesFlagOf(config),
      };
      // Keep the spread last. V8 creates a hidden class for every object that has properties after a spread, and frees
      // it only in a full garbage collection.
      yield step === 'create'
        ? { operation: 'create', ...fields }
        : { operation: 'update', expectedVersion: step, ...fields };
    }
  }

  #stepFor(config: SpooledConfig, onConflict: ConflictRule): Step {
    const current = this.state().of(configs).get(this.projectId, config.key);
    // The file may name the version to replace, or null to only create. The changeset checks it when it is applied.
    const { expectedVersion = current?.version } = config;
    const writeStep = expectedVersion ?? 'create';
    if (!current) return writeStep;
    const hasOtherSchema = current.schemaId !== this.#schemaIdOf(config);
    const activatesTemplates = config.hasTemplates && !hasTemplates(current) && templatesIn(config.content).length > 0;
    if (!hasOtherSchema && !activatesTemplates && isSameValue(current.content, config.content)) return 'skip';
    if (onConflict === 'skip') return 'skip';
    const copy = omitIfCopy(this.state(), current);
    if (copy) {
      this.#linkedConfigs.push(copy);
      return 'skip';
    }
    if (onConflict === 'fail' && this.#conflicts.length < maxErrors) {
      const conflict = hasOtherSchema
        ? 'already exists with a different schema'
        : 'already exists with different content';
      const message = `${conflict} (version ${current.version})`;
      this.#conflicts.push({ pointer: pointerOf(['configs', config.key]), message, currentVersion: current.version });
    }
    return writeStep;
  }

  /**
   * Without the file's flag, a `$template` is plain data (false), as in files of earlier releases. If the stored config
   * already has templates, the result is undefined, which lets the write detect them from the content.
   */
  #templatesFlagOf(config: SpooledConfig): boolean | undefined {
    if (config.hasTemplates) return true;
    return hasTemplates(this.state().of(configs).get(this.projectId, config.key)) ? undefined : false;
  }

  /** A schema that is not stored yet is identified by its name. */
  #schemaIdOf({ schema }: SpooledConfig): string | undefined {
    const stored = this.state().of(schemas).find('name', schema);
    return stored?.id ?? (this.schemasToCreate.has(schema) ? schema : undefined);
  }
}
