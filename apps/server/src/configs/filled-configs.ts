import { Rejected } from '../common/problems/rejected';
import type { ConsensusService } from '../consensus/consensus.service';
import { findDeletedProject } from '../projects/deleted-project.rules';
import { namedPlaceOf } from '../projects/project.rules';
import { candidateOf } from '../schemas/schema-checks';
import { requireSchema } from '../schemas/schema.rules';
import type { SchemaBundle } from '../schemas/validation/validation.types';
import { placesOfSecrets } from '../secrets/secret-references';
import type { SecretValues } from '../secrets/secret-values';
import type { ConfigEntity } from './config.entity';
import type { Audience } from './schema-audience.rules';
import { withoutRulesFor } from './unchanged-rules';

/** A config and its content with secret references resolved. */
export interface FilledConfig {
  readonly config: ConfigEntity;
  readonly content: string;
}

/** Configs and the schema to validate them against. */
interface Part {
  readonly bundle: SchemaBundle;
  readonly configs: readonly FilledConfig[];
}

interface ChangedSchema {
  readonly schemaId: string;
  /** The schema after the proposed change. */
  readonly bundle: SchemaBundle;
}

/** Resolves the secret references of configs, so that they can be validated against a changed schema. */
export class FilledConfigs {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly secrets: SecretValues,
  ) {}

  /**
   * If this node cannot decrypt a secret, its field is excluded from validation, provided that the schema change cannot
   * affect it. Otherwise this rejects, naming the config only if the caller may see it.
   */
  *partsOf(
    configs: readonly ConfigEntity[],
    schema: ChangedSchema,
    audience: Pick<Audience, 'mayBeNamed'>,
  ): Generator<Part> {
    const whole: FilledConfig[] = [];
    for (const config of configs) {
      const filled = this.secrets.tryFill(config);
      if (filled) whole.push({ config, content: filled.content });
      else yield this.#withoutLost(config, schema) ?? this.#refuse(config, audience);
    }
    yield { bundle: schema.bundle, configs: whole };
  }

  #withoutLost(config: ConfigEntity, { schemaId, bundle: { root, references } }: ChangedSchema): Part | undefined {
    const { content, lost } = this.secrets.fillOthers(config);
    const members = [...placesOfSecrets(config.content)]
      .filter(({ name }) => lost.has(name))
      .map(({ topLevel }) => topLevel?.toString());
    const { content: before } = requireSchema(this.consensus.state, schemaId);
    const named = members.filter((member) => member !== undefined);
    const text = named.length < members.length ? undefined : withoutRulesFor(named, before, root.text);
    if (text === undefined) return undefined;
    return { bundle: { root: candidateOf(schemaId, '', text), references }, configs: [{ config, content }] };
  }

  #refuse(config: ConfigEntity, { mayBeNamed }: Pick<Audience, 'mayBeNamed'>): never {
    try {
      this.secrets.fill(config);
    } catch (error) {
      if (!(error instanceof Rejected)) throw error;
      const [what, why] = mayBeNamed(config)
        ? [`${config.key} in ${this.#placeOf(config)}`, error.message]
        : ['a config that you cannot access', 'This node has no encryption key for one of its secrets.'];
      const way = 'Add the key back to SECRETS_KEYS, or set the secret again.';
      throw new Rejected(error.code, {
        ...error.detail,
        detail: `Cannot determine whether ${what} would remain valid. ${why} ${way}`,
      });
    }
    throw new Error(`expected ${config.key} to have an undecryptable secret`);
  }

  #placeOf({ projectId }: ConfigEntity): string {
    const { state } = this.consensus;
    const deleted = findDeletedProject(state, projectId);
    if (deleted) return `the deleted project ${JSON.stringify(deleted.name)}`;
    const { projectName, parentName } = namedPlaceOf(state, projectId);
    return parentName === undefined ? projectName : `${parentName}/${projectName}`;
  }
}
