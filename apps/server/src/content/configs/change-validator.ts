import { Injectable } from '@nestjs/common';
import type { ConfigName } from '../../common/config-name';
import type { RequestContext } from '../../common/http/request-context';
import { JsonText, type JsonValue } from '@config-guardian/values';
import { reject, Rejected } from '../../common/problems/rejected';
import { TimeSlicer } from '../../common/time-slicer';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { environmentOf } from '../../access/projects/environment.rules';
import { projectRole } from '../../access/roles/roles.permissions';
import { schemaName } from '../schemas/named-schema';
import { SchemaChecks } from '../schemas/schema-checks';
import { SecretValidation, withRedactedErrors } from '../secret-values/secret-validation';
import { secretNamesOf } from '../secret-values/secret.rules';
import { type TruncatedResult, truncateResult } from '../schemas/truncate-result';
import { ConfigHistory } from './history/config-history';
import { contentsAfterExpiries, type PlannedWrite } from './expiring-contents';
import { keepsPlainReferences } from './plain-references';
import { enforceReferenceLimits } from './secret-reference-limits';
import { decideTemplates, type TemplatesField } from './template-activation';
import { requireConfig, type ValidatedContent } from './config.rules';
import { findCopy, requireNotCopy } from './copies/copy.rules';

/**
 * A config's content (parsed or `JsonText`) with its canonical JSON, which is computed once and reused if validation
 * is repeated.
 */
export interface SerializedContent {
  readonly value: JsonValue;
  readonly text: string;
}

/** Validates config changes and builds their command payloads, including the schema versions used for validation. */
@Injectable()
export class ChangeValidator {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly history: ConfigHistory,
    private readonly secrets: SecretValidation,
  ) {}

  /** Rejects if the content is too large. */
  serialize(value: JsonValue): SerializedContent {
    return { value, text: this.checks.contentText(value) };
  }

  /** Validates content against the config's schema without storing anything. */
  async validate({ projectId, key }: ConfigName, content: JsonValue): Promise<TruncatedResult> {
    const config = requireConfig(this.consensus.state, projectId, key);
    requireNotCopy(this.consensus.state, config);
    const { schemaId } = config;
    const text = this.checks.contentText(content);
    const hasTemplates = await decideTemplates(this.consensus.state, this.history, { projectId, key }, text);
    if (!hasTemplates && (await keepsPlainReferences(this.consensus.state, this.history, { projectId, key }, text)))
      return truncateResult(await this.checks.validate(schemaId, new JsonText(text)));
    const result = await this.secrets.validateWithPlaceholders(projectId, text, hasTemplates, (resolved) =>
      this.checks.validate(schemaId, resolved),
    );
    return truncateResult(result);
  }

  async prepareCreate(write: PlannedWrite & TemplatesField, schemaId: string, content: SerializedContent) {
    const { projectId, key } = write;
    return { projectId, key, ...(await this.#validateContent(write, schemaId, content)) };
  }

  async prepareUpdate(
    write: PlannedWrite & TemplatesField,
    content: SerializedContent,
    requestedSchemaId: string | undefined,
    caller: RequestContext,
  ) {
    const { projectId, key } = write;
    const config = requireConfig(this.consensus.state, projectId, key);
    const schemaId = requestedSchemaId ?? config.schemaId;
    if (schemaId !== config.schemaId) this.consensus.checkPermission(projectRole('admin'), caller, { projectId });
    const validated = await this.#validateContent(write, schemaId, content);
    await this.#requireExpiriesFit(write, validated, caller);
    return { projectId, key, ...validated, namesSchema: requestedSchemaId !== undefined };
  }

  /** In an environment, a rollback also restores the `baseVersion` of the target version. */
  async prepareRollback(
    { projectId, key }: ConfigName,
    targetVersion: number,
    context: RequestContext,
    { withSchema = false }: { readonly withSchema?: boolean } = {},
  ) {
    requireConfig(this.consensus.state, projectId, key);
    const target = await this.history.requireContent(projectId, key, targetVersion, context);
    const { content: text, baseVersion, hasTemplates } = target;
    // Read after the history query, because the config's schema may have changed in the meantime.
    const { schemaId } = withSchema ? target : requireConfig(this.consensus.state, projectId, key);
    if (schemaName(this.consensus.state, schemaId) === null)
      reject('schema-not-found', `The schema used by version ${targetVersion} has been deleted.`);
    const validated = await this.#validateContent({ projectId, key, hasTemplates }, schemaId, {
      value: new JsonText(text),
      text,
    });
    await this.#requireExpiriesFit({ projectId, key, baseVersion }, validated, context);
    const isInEnvironment = environmentOf(this.consensus.state, projectId) !== undefined;
    return { projectId, key, targetVersion, ...validated, ...(isInEnvironment && { baseVersion }) };
  }

  /** Rejects a switch to a schema that does not accept the values which running temporary changes will restore. */
  async #requireExpiriesFit(write: PlannedWrite, validated: ValidatedContent, context: RequestContext): Promise<void> {
    const { state } = this.consensus;
    const { projectId, key } = write;
    if (validated.schemaId === requireConfig(state, projectId, key).schemaId) return;
    const parentId = environmentOf(state, projectId)?.parentId;
    const readBase = async (version: number | null): Promise<string | null> =>
      parentId === undefined || version === null
        ? null
        : (await this.history.revision(parentId, key, version, context)).content;
    for await (const { requestId, content } of contentsAfterExpiries(state, write, validated.content, readBase)) {
      try {
        await this.#validateContent({ projectId, key, baseVersion: write.baseVersion }, validated.schemaId, {
          value: new JsonText(content),
          text: content,
        });
      } catch (error) {
        if (!(error instanceof Rejected) || !error.detail.errors) throw error;
        const reason = `once the temporary change ${requestId} has expired; expire it before switching the schema, or make its values permanent`;
        const errors = error.detail.errors.map((found) => ({ ...found, message: `${found.message} ${reason}` }));
        reject(error.code, { ...error.detail, errors });
      }
    }
  }

  async #validateContent(
    write: PlannedWrite & TemplatesField,
    schemaId: string,
    { value, text }: SerializedContent,
  ): Promise<ValidatedContent> {
    // `apply` rejects this too, but validation would first fail on the secrets that only the owner has.
    requireNotCopy(this.consensus.state, findCopy(this.consensus.state, write));
    const hasTemplates = await decideTemplates(this.consensus.state, this.history, write, text);
    // An empty `secrets` tells `apply` that validation saw the references and resolved none.
    if (!hasTemplates && (await keepsPlainReferences(this.consensus.state, this.history, write, text)))
      return { schemaId, content: text, closure: await this.checks.requireValid(schemaId, value), secrets: '{}' };
    const slicer = new TimeSlicer();
    const resolved = this.secrets.resolve(write.projectId, text, hasTemplates);
    if (!resolved) return { schemaId, content: text, closure: await this.checks.requireValid(schemaId, value) };
    await slicer.next();
    await enforceReferenceLimits(this.consensus.state, write, secretNamesOf(resolved), text.length);
    const validation = this.checks.requireValid(schemaId, new JsonText(resolved.text));
    return { schemaId, content: text, closure: await withRedactedErrors(text, validation), secrets: resolved.secrets };
  }
}
