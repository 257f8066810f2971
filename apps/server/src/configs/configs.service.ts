import { Injectable } from '@nestjs/common';
import { urgencyOf } from '../approvals/emergency.dto';
import type { MayEnd } from '../approvals/change-request.rules';
import { endOf } from '../approvals/change-request.rules';
import { etagOf } from '../common/http/etag';
import { requirePrecondition, withEtagInRejection } from '../common/http/precondition';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import type { MayBeUrgent } from '../approvals/agreed-changes.rules';
import { requireRoomForEmergency } from '../approvals/change-request.rules';
import { ConsensusService } from '../consensus/consensus.service';
import { withNote, noteOf, commandFor } from '../consensus/command-note';
import { proposeChecked } from '../schemas/checked-proposal';
import type { ExpectedVersionQuery } from '../schemas/expected-version';
import type { AboutConfigDeletion } from './config-deletion.dto';
import { preconditionFrom } from '../schemas/expected-version';
import { CheckedChanges } from './checked-changes';
import { createConfig } from './commands/create-config.command';
import { deleteConfig } from './commands/delete-config.command';
import type { RollbackConfig } from './commands/rollback-config.command';
import { rollbackConfig } from './commands/rollback-config.command';
import { updateConfig } from './commands/update-config.command';
import { baseVersionOf } from './config-base.rules';
import { ConfigHistory } from './config-history';
import type { RollbackDto } from './config-revisions.dto';
import type { ConfigSummary } from './config.rules';
import { requireConfig, shownRow } from './config.rules';
import type { ConfigView } from './config-view';
import { viewOfConfig } from './config-view';
import type { CreateConfigDto, UpdateConfigDto } from './configs.dto';
import { configs } from './configs.table';

/** A config as returned by the API. */
export type ConfigAnswer = ConfigView & {
  readonly content: JsonValue | JsonText;
  readonly baseVersion?: number;
} & MayEnd;

@Injectable()
export class ConfigsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly changes: CheckedChanges,
    private readonly history: ConfigHistory,
  ) {}

  get(projectId: string, key: string, context: RequestContext): ConfigAnswer {
    const { state } = this.consensus;
    const config = requireConfig(state, projectId, key);
    const baseVersion = baseVersionOf(state, config);
    return {
      ...viewOfConfig(state, context, shownRow(config)),
      ...(baseVersion !== null && { baseVersion }),
      ...endOf(state, config),
      content: new JsonText(config.content),
    };
  }

  async create(projectId: string, dto: CreateConfigDto, context: RequestContext): Promise<ConfigAnswer> {
    const content = this.changes.serialize(dto.content);
    const prepare = async () => ({
      ...(await this.changes.creation({ projectId, key: dto.key }, dto.schemaId, content)),
      ...noteOf(dto),
      ...this.#emergencyOf(projectId, dto, context),
    });
    const { result } = await proposeChecked(this.consensus, commandFor(createConfig, dto), prepare, context);
    // A retried request has the same body, so `dto.content` is also the stored content.
    return { ...this.#viewOf(result, context), content: dto.content };
  }

  async update(
    projectId: string,
    key: string,
    dto: UpdateConfigDto,
    query: ExpectedVersionQuery,
    context: RequestContext,
  ): Promise<ConfigAnswer> {
    const etag = this.#etag(projectId, key);
    const precondition = requirePrecondition(preconditionFrom(dto, query, context, etag), context);
    const content = this.changes.serialize(dto.content);
    const prepare = async () => ({
      ...(await this.changes.update({ projectId, key }, content, dto.schemaId, context)),
      ...precondition,
      ...noteOf(dto),
      ...this.#emergencyOf(projectId, dto, context),
    });
    const write = proposeChecked(this.consensus, commandFor(updateConfig, dto), prepare, context);
    const { result } = await this.#withEtagInRejection(projectId, key, context, write);
    return { ...this.#viewOf(result, context), content: dto.content };
  }

  async rollback(
    projectId: string,
    key: string,
    dto: RollbackDto,
    query: ExpectedVersionQuery,
    context: RequestContext,
  ): Promise<ConfigAnswer> {
    const etag = this.#etag(projectId, key);
    const precondition = requirePrecondition(preconditionFrom(dto, query, context, etag), context);
    const prepare = async () => ({
      ...(await this.changes.rollback({ projectId, key }, dto.targetVersion, context, dto)),
      ...precondition,
      ...noteOf(dto),
      ...this.#emergencyOf(projectId, dto, context),
    });
    const write = dto.withSchema
      ? this.#rollbackWithSchema(dto, prepare, context)
      : proposeChecked(this.consensus, commandFor(rollbackConfig, dto), prepare, context);
    const { result } = await this.#withEtagInRejection(projectId, key, context, write);
    return { ...this.#viewOf(result, context), content: await this.#contentOf(result, context) };
  }

  async delete(
    projectId: string,
    key: string,
    body: AboutConfigDeletion,
    query: AboutConfigDeletion,
    context: RequestContext,
  ): Promise<void> {
    const why = { note: body.note ?? query.note };
    const urgency = this.#emergencyOf(projectId, body.emergency ? body : query, context);
    const precondition = preconditionFrom(body, query, context, this.#etag(projectId, key));
    const payload = { projectId, key, ...precondition, ...noteOf(why), ...urgency };
    const write = this.consensus.execute(commandFor(deleteConfig, why), payload, context);
    await this.#withEtagInRejection(projectId, key, context, write);
  }

  validate(projectId: string, key: string, content: JsonValue) {
    return this.changes.verdict({ projectId, key }, content);
  }

  /** `config.rollback` cannot change the schema, so this proposes an update that records `targetVersion`. */
  #rollbackWithSchema(dto: RollbackDto, prepare: () => Promise<RollbackConfig>, context: RequestContext) {
    // Nodes that do not support this command version would drop `targetVersion`.
    this.consensus.requireUnderstood(withNote(updateConfig));
    const prepareUpdate = async () => ({ ...(await prepare()), namesSchema: true });
    return proposeChecked(this.consensus, commandFor(updateConfig, dto), prepareUpdate, context);
  }

  #viewOf(config: ConfigSummary, context: RequestContext): ConfigView {
    return viewOfConfig(this.consensus.state, context, config);
  }

  #withEtagInRejection<T>(projectId: string, key: string, context: RequestContext, write: Promise<T>): Promise<T> {
    return withEtagInRejection(context, () => this.#etag(projectId, key), write);
  }

  #emergencyOf(projectId: string, dto: { readonly emergency?: string }, context: RequestContext): MayBeUrgent {
    const { state } = this.consensus;
    if (dto.emergency && !this.consensus.keptOutcome(context)) requireRoomForEmergency(state, context, projectId);
    return urgencyOf(state, projectId, dto);
  }

  #etag(projectId: string, key: string): string | undefined {
    const config = this.consensus.state.of(configs).get(projectId, key);
    return config && etagOf(config.modIndex);
  }

  /** Returns the content of a version that was just written, from the history if it has already been replaced. */
  async #contentOf({ projectId, key, version }: ConfigSummary, context: RequestContext): Promise<JsonText> {
    const current = this.consensus.state.of(configs).get(projectId, key);
    const text =
      current?.version === version ? current.content : await this.history.contentOf(projectId, key, version, context);
    return new JsonText(text);
  }
}
