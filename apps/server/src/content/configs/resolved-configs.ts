import { Rejected } from '../../common/problems/rejected';
import type { ConsensusService } from '../../storage/consensus/consensus.service';
import { findDeletedProject } from '../../access/projects/deleted-project.rules';
import { projectNamesOf } from '../../access/projects/project.rules';
import { candidateOf } from '../schemas/schema-checks';
import { requireSchema } from '../schemas/schema.rules';
import type { SchemaBundle } from '../schemas/validation/validation.types';
import { locateReferences } from '../secret-values/secret-references';
import type { SecretValues } from '../secret-values/secret-values';
import type { CheckedConfig } from './expired-configs';
import type { ImpactVisibility } from './schema-changes/impact-visibility.rules';
import { dropFieldRules } from './drop-field-rules';

/** A config and its content with secret references resolved. */
export interface ResolvedConfig {
  readonly config: CheckedConfig;
  readonly content: string;
}

/** Configs and the schema to validate them against. */
interface ValidationGroup {
  readonly bundle: SchemaBundle;
  readonly configs: readonly ResolvedConfig[];
}

interface ChangedSchema {
  readonly schemaId: string;
  /** The schema after the proposed change. */
  readonly bundle: SchemaBundle;
}

/** Resolves the secret references of configs, so that they can be validated against a changed schema. */
export class ConfigResolver {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretValues,
  ) {}

  /**
   * Groups the configs by the schema to validate them against. If this node cannot decrypt a secret, the field that
   * holds it is excluded from validation, provided that the schema change cannot affect that field. Otherwise this
   * rejects, naming the config only if the caller may see it.
   */
  *toValidationGroups(
    configs: readonly CheckedConfig[],
    schema: ChangedSchema,
    visibility: Pick<ImpactVisibility, 'mayBeNamed'>,
  ): Generator<ValidationGroup> {
    const fullyResolved: ResolvedConfig[] = [];
    for (const config of configs) {
      const resolved = this.secrets.tryResolve(config);
      if (resolved) fullyResolved.push({ config, content: resolved.content });
      else yield this.#skipUndecryptable(config, schema) ?? this.#rejectUndecryptable(config, visibility);
    }
    yield { bundle: schema.bundle, configs: fullyResolved };
  }

  #skipUndecryptable(
    config: CheckedConfig,
    { schemaId, bundle: { root, references } }: ChangedSchema,
  ): ValidationGroup | undefined {
    const { content, undecryptable } = this.secrets.resolvePartially(config);
    const fields = [...locateReferences(config.content)]
      .filter(({ name }) => undecryptable.has(name))
      .map(({ topLevel }) => topLevel?.toString());
    const { content: before } = requireSchema(this.consensus.state, schemaId);
    const topLevelFields = fields.filter((field) => field !== undefined);
    const text = topLevelFields.length < fields.length ? undefined : dropFieldRules(topLevelFields, before, root.text);
    if (text === undefined) return undefined;
    return { bundle: { root: candidateOf(schemaId, '', text), references }, configs: [{ config, content }] };
  }

  #rejectUndecryptable(config: CheckedConfig, { mayBeNamed }: Pick<ImpactVisibility, 'mayBeNamed'>): never {
    try {
      this.secrets.resolve(config);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      const [subject, reason] = mayBeNamed(config)
        ? [`${config.key} in ${this.#describeProject(config)}`, error.message]
        : ['a config that you cannot access', 'This node has no encryption key for one of its secrets.'];
      const hint = 'Add the key back to SECRETS_KEYS, or set the secret again.';
      throw new Rejected(error.code, {
        ...error.detail,
        detail: `Cannot determine whether ${subject} would remain valid. ${reason} ${hint}`,
      });
    }
    throw new Error(`expected ${config.key} to have an undecryptable secret`);
  }

  #describeProject({ projectId }: CheckedConfig): string {
    const { state } = this.consensus;
    const deleted = findDeletedProject(state, projectId);
    if (deleted) return `the deleted project ${JSON.stringify(deleted.name)}`;
    const { projectName, parentName } = projectNamesOf(state, projectId);
    return parentName === undefined ? projectName : `${parentName}/${projectName}`;
  }
}
