import { Injectable } from '@nestjs/common';
import type { Caller } from '../common/caller';
import type { RequestContext } from '../common/http/request-context';
import { JsonText } from '@config-guardian/values';
import type { JsonValue } from '@config-guardian/values';
import { reject } from '../common/problems/rejected';
import { Slices } from '../common/slices';
import { ConsensusService } from '../consensus/consensus.service';
import { environmentOf } from '../projects/environment.rules';
import { projectRole } from '../roles/roles.permissions';
import { schemaName } from '../schemas/named-schema';
import { SchemaChecks } from '../schemas/schema-checks';
import { CheckedSecrets, hidingValues } from '../secrets/checked-secrets';
import { versionsIn } from '../secrets/secret.rules';
import type { LimitedVerdict } from '../schemas/limit-verdict';
import { limitVerdict } from '../schemas/limit-verdict';
import { ConfigHistory } from './config-history';
import { requireRoomForUse } from './secrets/secret-uses';
import type { CheckedContent } from './config.rules';
import { requireConfig } from './config.rules';

export interface ConfigName {
  readonly projectId: string;
  readonly key: string;
}

/** A content (parsed or `JsonText`) with its canonical JSON, which is computed once and reused across revalidations. */
export interface SerializedContent {
  readonly value: JsonValue;
  readonly text: string;
}

/** Validates config changes and builds their command payloads, including the schema versions used for validation. */
@Injectable()
export class CheckedChanges {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly checks: SchemaChecks,
    private readonly history: ConfigHistory,
    private readonly secrets: CheckedSecrets,
  ) {}

  /** Rejects if the content is too large. */
  serialize(value: JsonValue): SerializedContent {
    return { value, text: this.checks.contentText(value) };
  }

  /** Validates content against the config's schema without storing anything. */
  async verdict({ projectId, key }: ConfigName, content: JsonValue): Promise<LimitedVerdict> {
    const { schemaId } = requireConfig(this.consensus.state, projectId, key);
    const verdict = await this.secrets.verdict(projectId, this.checks.contentText(content), (text) =>
      this.checks.verdict(schemaId, text),
    );
    return limitVerdict(verdict);
  }

  async creation({ projectId, key }: ConfigName, schemaId: string, content: SerializedContent) {
    return { projectId, key, ...(await this.#check({ projectId, key }, schemaId, content)) };
  }

  async update(
    { projectId, key }: ConfigName,
    content: SerializedContent,
    wantedSchemaId: string | undefined,
    caller: Caller,
  ) {
    const config = requireConfig(this.consensus.state, projectId, key);
    const schemaId = wantedSchemaId ?? config.schemaId;
    if (schemaId !== config.schemaId) this.consensus.checkPermission(projectRole('admin'), caller, { projectId });
    const checked = await this.#check({ projectId, key }, schemaId, content);
    return { projectId, key, ...checked, namesSchema: wantedSchemaId !== undefined };
  }

  /** In an environment, this also restores `baseVersion`. */
  async rollback(
    { projectId, key }: ConfigName,
    targetVersion: number,
    context: RequestContext,
    { withSchema = false }: { readonly withSchema?: boolean } = {},
  ) {
    requireConfig(this.consensus.state, projectId, key);
    const target = await this.history.withContent(projectId, key, targetVersion, context);
    const { content: text, baseVersion } = target;
    // Read after the history query, because the config's schema may have changed in the meantime.
    const { schemaId } = withSchema ? target : requireConfig(this.consensus.state, projectId, key);
    if (schemaName(this.consensus.state, schemaId) === null)
      reject('schema-not-found', `The schema used by version ${targetVersion} has been deleted.`);
    const checked = await this.#check({ projectId, key }, schemaId, { value: new JsonText(text), text });
    const isInEnvironment = environmentOf(this.consensus.state, projectId) !== undefined;
    return { projectId, key, targetVersion, ...checked, ...(isInEnvironment && { baseVersion }) };
  }

  async #check(place: ConfigName, schemaId: string, { value, text }: SerializedContent): Promise<CheckedContent> {
    const slices = new Slices();
    const filled = this.secrets.fill(place.projectId, text);
    if (!filled) return { schemaId, content: text, closure: await this.checks.requireValid(schemaId, value) };
    await slices.next();
    await requireRoomForUse(this.consensus.state, place, Object.keys(versionsIn(filled)), text.length);
    const check = this.checks.requireValid(schemaId, new JsonText(filled.text));
    return { schemaId, content: text, closure: await hidingValues(text, check), secrets: filled.secrets };
  }
}
