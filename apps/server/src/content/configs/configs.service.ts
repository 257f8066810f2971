import { Injectable } from '@nestjs/common';
import { JsonText, type JsonValue } from '@config-guardian/values';
import { enforceIntentLimits, type IntentInput, intentOf, toCommandFields } from '../write-gate/change-intent';
import type { IntentFields } from '../write-gate/change-intent.rules';
import { type ExpiryFields, expiryOf } from '../write-gate/temporary-values.rules';
import { etagOf } from '../../common/http/etag';
import { withEtagInRejection } from '../../common/http/etag-in-rejection';
import { requirePrecondition } from '../../common/http/precondition';
import { linearizable, type RequestContext } from '../../common/http/request-context';
import { commandFor } from '../../storage/consensus/command-note';
import { ConsensusService, type Executed } from '../../storage/consensus/consensus.service';
import { type ExpectedVersionQuery, preconditionFrom } from '../schemas/expected-version';
import { validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { ChangeValidator } from './change-validator';
import { createConfig } from './commands/create-config.command';
import { deleteConfig } from './commands/delete-config.command';
import { rollbackConfig, type RollbackConfig } from './commands/rollback-config.command';
import { updateConfig } from './commands/update-config.command';
import { baseVersionOf } from './config-base.rules';
import type { ConfigDeletionOptions } from './config-deletion.dto';
import { ConfigHistory } from './history/config-history';
import type { RollbackDto } from './history/config-revisions.dto';
import { type ConfigView, toConfigView } from './config-view';
import { type ConfigSummary, requireConfig, toPublicConfig } from './config.rules';
import type { CreateConfigDto, UpdateConfigDto } from './configs.dto';
import { configs } from './tables/configs.table';
import { WriteWarnings } from '../write-gate/write-warnings';
import type { CommandDefinition } from '../../storage/consensus/command';
import type { ConfigName } from '../../common/config-name';
import { reject, Rejected } from '../../common/problems/rejected';

/** A config as returned by the API. */
export type ConfigResponse = ConfigView & {
  readonly content: JsonValue | JsonText;
  readonly baseVersion?: number;
} & ExpiryFields;

interface ValidatedWrite extends ConfigName {
  readonly content: string;
  readonly schemaId: string;
  readonly targetVersion?: number;
}

/**
 * Reads and writes single configs. A write is validated on this node and then proposed to the cluster. Rejecting with
 * `schema-changed` makes `validateAndPropose` validate again. `context.isUnconfirmed` means that the request skipped
 * the read barrier, so this node's state may be stale.
 */
@Injectable()
export class ConfigsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly validator: ChangeValidator,
    private readonly history: ConfigHistory,
    private readonly warnings: WriteWarnings,
  ) {}

  get(projectId: string, key: string, context: RequestContext): ConfigResponse {
    const { state } = this.consensus;
    const config = requireConfig(state, projectId, key);
    const baseVersion = baseVersionOf(state, config);
    return {
      ...toConfigView(state, context, toPublicConfig(config)),
      ...(baseVersion !== null && { baseVersion }),
      ...expiryOf(state, config),
      content: new JsonText(config.content),
    };
  }

  async create(projectId: string, dto: CreateConfigDto, context: RequestContext): Promise<ConfigResponse> {
    const content = this.validator.serialize(dto.content);
    const prepare = async () => {
      // The guard does not see the schema, on which the permission depends.
      this.consensus.checkPermission(createConfig.requires, context, { projectId, schemaId: dto.schemaId });
      return {
        ...(await this.validator.prepareCreate({ projectId, key: dto.key }, dto.schemaId, content)),
        ...this.#intentFields(projectId, dto, context),
      };
    };
    const { result } = await this.#propose(commandFor(createConfig, dto), prepare, dto, context);
    // A retried request has the same body, so `dto.content` is also the stored content.
    return { ...this.#toView(result, context), content: dto.content };
  }

  async update(
    projectId: string,
    key: string,
    dto: UpdateConfigDto,
    query: ExpectedVersionQuery,
    context: RequestContext,
  ): Promise<ConfigResponse> {
    const etag = this.#etag(projectId, key);
    const precondition = requirePrecondition(preconditionFrom(dto, query, context, etag), context);
    const content = this.validator.serialize(dto.content);
    // Risks depend on the content that is replaced. With `If-Match: *`, nothing else ensures that it is current.
    if (context.isUnconfirmed && precondition.expectedVersion === null && precondition.ifMatch === null) {
      context.isUnconfirmed = false;
      await this.consensus.barrier(linearizable, context.deadline);
    }
    const prepare = async () => ({
      ...(await this.validator.prepareUpdate({ projectId, key }, content, dto.schemaId, context)),
      ...precondition,
      ...this.#intentFields(projectId, dto, context),
    });
    const pendingWrite = this.#propose(commandFor(updateConfig, dto), prepare, dto, context);
    const { result } = await this.#withEtagInRejection(projectId, key, context, pendingWrite);
    return { ...this.#toView(result, context), content: dto.content };
  }

  async rollback(
    projectId: string,
    key: string,
    dto: RollbackDto,
    query: ExpectedVersionQuery,
    context: RequestContext,
  ): Promise<ConfigResponse> {
    const etag = this.#etag(projectId, key);
    const precondition = requirePrecondition(preconditionFrom(dto, query, context, etag), context);
    const prepare = async () => ({
      ...(await this.validator.prepareRollback({ projectId, key }, dto.targetVersion, context, dto)),
      ...precondition,
      ...this.#intentFields(projectId, dto, context),
    });
    const pendingWrite = dto.withSchema
      ? this.#rollbackWithSchema(dto, prepare, context)
      : this.#propose(commandFor(rollbackConfig, dto), prepare, dto, context);
    const { result } = await this.#withEtagInRejection(projectId, key, context, pendingWrite);
    return { ...this.#toView(result, context), content: await this.#contentOf(result, context) };
  }

  async delete(
    projectId: string,
    key: string,
    body: ConfigDeletionOptions,
    query: ConfigDeletionOptions,
    context: RequestContext,
  ): Promise<void> {
    const intent = intentOf(body, query);
    const intentFields = this.#intentFields(projectId, intent, context);
    const precondition = preconditionFrom(body, query, context, this.#etag(projectId, key));
    const payload = { projectId, key, ...precondition, ...intentFields };
    const command = commandFor(deleteConfig, intent);
    const checkAndExecute = async (): Promise<unknown> => {
      // The command's own rejections take precedence, because accepting a risk would not overcome them.
      if (this.consensus.wouldApply(command, payload, context)) {
        const before = requireConfig(this.consensus.state, projectId, key).content;
        await this.warnings.check([{ projectId, key, before, after: null }], intent, context);
      }
      return this.consensus.execute(command, payload, context);
    };
    const pendingWrite = checkAndExecute();
    await this.#withEtagInRejection(projectId, key, context, pendingWrite);
  }

  validate(projectId: string, key: string, content: JsonValue) {
    return this.validator.validate({ projectId, key }, content);
  }

  /** `config.rollback` cannot change the schema, so this proposes an update that records `targetVersion`. */
  #rollbackWithSchema(dto: RollbackDto, prepare: () => Promise<RollbackConfig>, context: RequestContext) {
    const prepareUpdate = async () => ({ ...(await prepare()), namesSchema: true });
    return this.#propose(commandFor(updateConfig, dto), prepareUpdate, dto, context);
  }

  /** Validates a write, checks it for warnings, and proposes it. */
  #propose<Payload extends ValidatedWrite>(
    command: CommandDefinition<Payload, ConfigSummary>,
    validate: () => Promise<Payload>,
    intent: IntentInput,
    context: RequestContext,
  ): Promise<Executed<ConfigSummary>> {
    const prepare = async (): Promise<Payload> => {
      const payload = await validate();
      const { projectId, key, content: after, schemaId, targetVersion } = payload;
      const currentContent = () => this.consensus.state.of(configs).get(projectId, key)?.content ?? null;
      const before = currentContent();
      try {
        await this.warnings.check([{ projectId, key, before, after, schemaId, targetVersion }], intent, context);
      } catch (refusal) {
        // Accepting a risk would not help a write that has an error too, such as a version conflict.
        const outcome = this.consensus.dryRun(command, payload, context);
        throw outcome.status === 'rejected' ? new Rejected(outcome.code, outcome.detail) : refusal;
      }
      // A node that was behind may have reached the expected version during the checks, which must then be repeated.
      if (context.isUnconfirmed && currentContent() !== before) reject('schema-changed');
      return payload;
    };
    return validateAndPropose(this.consensus, command, prepare, context);
  }

  #toView(config: ConfigSummary, context: RequestContext): ConfigView {
    return toConfigView(this.consensus.state, context, config);
  }

  #withEtagInRejection<T>(
    projectId: string,
    key: string,
    context: RequestContext,
    pendingWrite: Promise<T>,
  ): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(projectId, key), pendingWrite);
  }

  #intentFields(projectId: string, intent: IntentInput, context: RequestContext): IntentFields {
    enforceIntentLimits(this.consensus, intent, [projectId], context);
    return toCommandFields(this.consensus.state, intent, { projectId });
  }

  #etag(projectId: string, key: string): string | undefined {
    const config = this.consensus.state.of(configs).get(projectId, key);
    return config && etagOf(config.modIndex);
  }

  /**
   * Returns the content of a version that was just written. Reads it from the history if a newer version has already
   * replaced it.
   */
  async #contentOf({ projectId, key, version }: ConfigSummary, context: RequestContext): Promise<JsonText> {
    const current = this.consensus.state.of(configs).get(projectId, key);
    const text =
      current?.version === version ? current.content : await this.history.contentOf(projectId, key, version, context);
    return new JsonText(text);
  }
}
