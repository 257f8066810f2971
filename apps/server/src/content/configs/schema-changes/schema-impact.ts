import { Injectable } from '@nestjs/common';
import { setImmediate } from 'node:timers/promises';
import { parseStored } from '@config-guardian/values';
import { BoundedQueue } from '../../../common/bounded-queue';
import type { Deadline } from '../../../common/deadline';
import { reject, Rejected } from '../../../common/problems/rejected';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import { encodeKey } from '../../../storage/consensus/state/table-definition';
import { findDeletedProject } from '../../../access/projects/deleted-project.rules';
import { candidates } from '../../pending-changes/rollouts.table';
import { candidatesOf, SchemaCatalogue, sourceOf } from '../../schemas/schema-bundle';
import { candidateOf, type InspectedSchema, SchemaChecks, withContentPointer } from '../../schemas/schema-checks';
import type { SchemaEntity } from '../../schemas/schema.entity';
import { SchemaValidator } from '../../schemas/validation/schema-validator';
import type { SchemaBundle, ValidationError } from '../../schemas/validation/validation.types';
import { redactSecretErrors } from '../../secret-values/secret-validation';
import { SecretValues } from '../../secret-values/secret-values';
import { hasTemplates } from '../../secret-values/secret.rules';
import { hideTemplates } from '../../secret-values/templates';
import { ConfigVersions } from '../history/config-versions';
import { configs } from '../tables/configs.table';
import { type CheckedConfig, loadConfigsAfterExpiries } from '../expired-configs';
import { fullVisibility, type ImpactVisibility } from './impact-visibility.rules';
import { ConfigResolver, type ResolvedConfig } from '../resolved-configs';
import { schemasAffectedBy } from './schema-change.rules';
import type { BrokenConfigDto } from './schema-changes.dto';
import { isCopy } from '../copies/copy.rules';

export interface Impact {
  /** The first configs that would become invalid. */
  readonly breaks: readonly BrokenConfigDto[];
  /** The total number of invalid configs that the caller may see. */
  readonly brokenCount: number;
  /** The number of configs that might become invalid but must not be revealed to the caller. */
  readonly hidden: number;
  readonly checked: number;
}

interface MutableImpact {
  readonly breaks: BrokenConfigDto[];
  brokenCount: number;
  hidden: number;
  checked: number;
}

/** A schema affected by a change, bundled as it would be afterwards. */
export interface AffectedSchema {
  readonly schemaId: string;
  readonly bundle: SchemaBundle;
}

const queueLimits = { running: 2, waiting: 16 };
const maxBreaks = 100;
const maxErrorsPerConfig = 10;
/** The maximum number of configs, and of their characters, to validate before yielding to other requests. */
const maxChunkConfigs = 256;
const maxChunkCharacters = 1 << 20;

/** As the log index `since`, this selects all configs instead of only the recently changed ones. */
const sinceStart = 0;

/**
 * Determines how a schema change would affect dependent schemas and configs. Besides the current contents, it validates
 * the "pending" ones: the contents that temporary changes will restore, and the candidates of rollouts.
 * Contents are read in chunks (`#chunks`). Each chunk is divided into groups that share a schema bundle, and each group
 * is sent to a worker in batches (`#validateBatch`).
 */
@Injectable()
export class SchemaImpact {
  readonly #queue = new BoundedQueue({
    ...queueLimits,
    detail: 'Too many schema changes are being validated. Try again shortly.',
  });
  readonly #resolver: ConfigResolver;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly validator: SchemaValidator,
    private readonly secrets: SecretValues,
    private readonly versions: ConfigVersions,
  ) {
    this.#resolver = new ConfigResolver(consensus, secrets);
  }

  /** Rejects if a dependent schema would no longer compile. */
  async findAffected(
    schema: SchemaEntity,
    text: string,
    inspected: InspectedSchema,
  ): Promise<readonly AffectedSchema[]> {
    const { state } = this.consensus;
    const [, ...dependents] = schemasAffectedBy(state, schema.id);
    const candidate = candidateOf(schema.id, inspected.schemaUri ?? '', text);
    const affected: AffectedSchema[] = [
      { schemaId: schema.id, bundle: { root: candidate, references: inspected.sources } },
    ];
    for (const dependent of dependents) {
      const catalogue = new SchemaCatalogue(state, candidatesOf([candidate]));
      const references = await this.#referencesOf(dependent, catalogue);
      affected.push({ schemaId: dependent.id, bundle: { root: sourceOf(dependent), references } });
    }
    return affected;
  }

  /**
   * Validates all affected configs without blocking other requests. Concurrency is limited so that a worker stays free
   * for ordinary config writes. Rejects with `overloaded` if the queue is full.
   */
  async checkAll(
    affected: readonly AffectedSchema[],
    deadline: Deadline,
    visibility: ImpactVisibility = fullVisibility,
  ): Promise<Impact> {
    return this.#queue.run(() => this.#check(affected, sinceStart, deadline, visibility), deadline);
  }

  /**
   * Validates only the configs that changed after the log index `since`. Bypasses the queue, because there are few
   * such configs and writes to them may be paused.
   */
  async checkChangedSince(
    affected: readonly AffectedSchema[],
    since: number,
    deadline: Deadline,
    visibility: ImpactVisibility = fullVisibility,
  ): Promise<Impact> {
    return this.#check(affected, since, deadline, visibility);
  }

  async #check(
    affected: readonly AffectedSchema[],
    since: number,
    deadline: Deadline,
    visibility: ImpactVisibility,
  ): Promise<Impact> {
    const impact: MutableImpact = { breaks: [], brokenCount: 0, hidden: visibility.hidden, checked: 0 };
    for (const { schemaId, bundle } of affected) {
      for await (const fullChunk of this.#chunksWithPending(schemaId, since)) {
        const chunk = fullChunk.filter(visibility.mayValidate);
        // Building the chunk resolved its secrets to measure their size, which can be slow, so let other requests run.
        await setImmediate();
        for (const group of this.#resolver.toValidationGroups(chunk, { schemaId, bundle }, visibility)) {
          let offset = 0;
          while (offset < group.configs.length) {
            if (deadline.isExpired)
              reject(
                'timeout',
                `Only ${impact.checked} configs could be validated before the timeout. Nothing was changed.`,
              );
            offset += await this.#validateBatch(group.bundle, group.configs.slice(offset), impact, visibility);
            await setImmediate();
          }
        }
      }
    }
    return impact;
  }

  /** Validates as many leading configs as fit in one worker call, and returns how many that was. */
  async #validateBatch(
    bundle: SchemaBundle,
    batch: readonly ResolvedConfig[],
    impact: MutableImpact,
    { mayBeNamed }: ImpactVisibility,
  ): Promise<number> {
    const results = await this.validator.validateMany(
      bundle,
      batch.map(({ content }) => content),
      impact.brokenCount < maxBreaks ? maxErrorsPerConfig : 0,
    );
    for (const [position, { config }] of batch.slice(0, results.length).entries()) {
      const { projectId, key, afterExpiryOf } = config;
      const isPending = (afterExpiryOf ?? config.candidateOf) !== undefined;
      const { valid = false, errors = [] } = results[position] ?? {};
      if (!isPending) impact.checked += 1;
      if (valid) continue;
      const isAlreadyListed =
        isPending && impact.breaks.some((other) => other.projectId === projectId && other.key === key);
      if (isAlreadyListed) continue;
      if (!mayBeNamed(config)) impact.hidden += 1;
      else if (++impact.brokenCount <= maxBreaks)
        impact.breaks.push({
          projectId,
          key,
          errors: toContentErrors(config, errors),
          ...this.#deletedProjectField(projectId),
          ...(afterExpiryOf && { afterExpiryOf }),
        });
    }
    return results.length;
  }

  #deletedProjectField(projectId: string): Pick<BrokenConfigDto, 'deletedProject'> {
    const deleted = findDeletedProject(this.consensus.state, projectId);
    return deleted ? { deletedProject: deleted.name } : {};
  }

  /** Temporary changes and rollouts are few, so every round checks all of them. */
  async *#chunksWithPending(schemaId: string, since: number): AsyncGenerator<readonly CheckedConfig[]> {
    yield* this.#chunks(schemaId, since);
    yield* this.#inChunks(await loadConfigsAfterExpiries(this.consensus.state, { schemaId }, this.versions));
    const rolledOut = [...this.consensus.state.of(candidates).all()].filter((row) => row.schemaId === schemaId);
    yield* this.#inChunks(rolledOut.map((row) => ({ ...row, candidateOf: row.requestId })));
  }

  /**
   * Includes configs of soft-deleted projects. Configs that change during the scan have a later index and are picked up
   * in the next round.
   */
  *#chunks(schemaId: string, since: number): Generator<readonly CheckedConfig[]> {
    const rows = this.consensus.state.withDeleted(configs);
    if (since > sinceStart)
      return yield* this.#inChunks([...rows.changedAfter(since)].filter((row) => row.schemaId === schemaId));
    let after: string | undefined;
    do {
      // Take only the first chunk and list again, because the table can change while the chunk is validated.
      const [chunk = []] = this.#inChunks(rows.list('bySchema', [schemaId], { after }));
      const last = chunk.at(-1);
      after = last && encodeKey([last.projectId, last.key]);
      yield chunk;
    } while (after !== undefined);
  }

  /** Every config passes through here, so this is where templates are hidden from the schema. */
  *#inChunks(rows: Iterable<CheckedConfig>): Generator<readonly CheckedConfig[]> {
    let chunk: CheckedConfig[] = [];
    let characters = 0;
    for (const row of rows) {
      // A copy is valid if its source is.
      if (isCopy(row)) continue;
      const config = hasTemplates(row) ? { ...row, content: hideTemplates(row.content) } : row;
      chunk.push(config);
      characters += (this.secrets.tryResolve(config) ?? config).content.length;
      if (chunk.length < maxChunkConfigs && characters <= maxChunkCharacters) continue;
      yield chunk;
      [chunk, characters] = [[], 0];
    }
    if (chunk.length > 0) yield chunk;
  }

  async #referencesOf(dependent: SchemaEntity, catalogue: SchemaCatalogue) {
    try {
      return (await this.checks.inspect(parseStored(dependent.content), catalogue, { isStored: true })).closure;
    } catch (error) {
      if (!(error instanceof Rejected && error.code === 'schema-invalid')) throw error;
      const { name, id } = dependent;
      return reject(
        'schema-in-use',
        `Schema "${name}" (${id}) references this schema and would become invalid: ${error.message}`,
      );
    }
  }
}

/** Converts validation errors, redacting secret values. */
function toContentErrors(
  { content, secrets, afterExpiryOf, candidateOf: rolloutId }: CheckedConfig,
  errors: readonly ValidationError[],
): readonly ValidationError[] {
  const contentErrors = errors.map(withContentPointer);
  const redacted = secrets ? redactSecretErrors(content, contentErrors) : contentErrors;
  if (afterExpiryOf === undefined && rolloutId === undefined) return redacted;
  const suffix = rolloutId
    ? ` (in the rollout ${rolloutId})`
    : ` (after the temporary change ${afterExpiryOf} expires)`;
  return redacted.map((error) => ({ ...error, message: error.message + suffix }));
}
