import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import { randomUUID } from 'node:crypto';
import { decodeCursor, type Page, type PageQuery, toPage } from '../../common/http/pagination/page';
import type { RequestContext } from '../../common/http/request-context';
import { listNames, maxListedNames } from '../../common/problems/list-names';
import { type InputError, reject, Rejected } from '../../common/problems/rejected';
import { SETTINGS, type Settings } from '../../common/settings/settings';
import { TimeSlicer } from '../../common/time-slicer';
import { findReferencingCandidates, findReferencingConfigs } from '../configs/secret-usage';
import { ConsensusService } from '../../storage/consensus/consensus.service';
import { encodeKey } from '../../storage/consensus/state/table-definition';
import { KeyComparison } from '../../storage/encryption/key-comparison';
import { actorName } from '../../access/roles/actor-name.rules';
import { SchemaChecks } from '../schemas/schema-checks';
import { type CommandChoice, validateAndPropose } from '../../storage/consensus/validate-and-propose';
import { enforceIntentLimits } from '../write-gate/change-intent';
import type { Emergency } from '../write-gate/change-intent.rules';
import { findEmergencyRejection, writeRulesOf } from '../write-gate/write-policy.rules';
import { deleteSecret } from './commands/delete-secret.command';
import {
  type DirectSecretWrite,
  type PutSecret,
  putSecretV3,
  requireVersion,
  type SecretName,
  type WrittenSecret,
} from './commands/put-secret.command';
import { type Repeatable, repeatSecret } from './commands/repeat-secret.command';
import { rejectNotKept, undoSecretV3 } from './commands/undo-secret.command';
import { withRedactedErrors } from '../secret-values/secret-validation';
import { SecretValues } from '../secret-values/secret-values';
import type { SecretEntity } from '../secret-values/secret.entity';
import { keptValueOf, secretNamePattern, secretOf } from '../secret-values/secret.rules';
import { secrets } from '../secret-values/secrets.table';
import { FutureUsage } from './future-usage';
import { pendingRotationsOf } from './pending-rotations.rules';
import { authorizeDirectWrite, protectsSecrets, type Rotation, undoHoursOfRotation } from './secret-protection.rules';
import type { PutSecretDto, SecretDto, UndoSecretDto } from './secrets.dto';
import { termsOf } from '../write-gate/write-warnings';
import { findRotationWarnings } from './rotation-warnings';
import { ReferenceIndex, type SecretUsage } from './reference-index';

const maxValueBytes = 64 * 1024;

/**
 * Lists, sets, rotates and deletes the secrets of a project. A rotation can keep the replaced value for an undo (the
 * "kept value"). A "repetition" is a write of the current value, which is audited but changes nothing. `sealed` is the
 * encrypted value, and is null in the row of a deleted secret.
 */
@Injectable()
export class SecretsService {
  readonly #references = new ReferenceIndex();

  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
    @Inject(KeyComparison) private readonly keys: Pick<KeyComparison, 'recheckIfNoUsableKey'>,
    private readonly checks: SchemaChecks,
    @Inject(SETTINGS) private readonly settings: Pick<Settings, 'maxResponseBytes'>,
    private readonly futureUsage: FutureUsage,
  ) {}

  async list(projectId: string, { limit, cursor }: PageQuery, context: RequestContext): Promise<Page<SecretDto>> {
    const { state } = this.consensus;
    const after = cursor === undefined ? undefined : encodeKey([projectId, ...decodeCursor(cursor, 1)]);
    const rows = [...state.of(secrets).list('byProject', [projectId], { after })].filter(
      ({ sealed }) => sealed !== null,
    );
    const usage = await this.#references.of(state, projectId);
    return toPage(
      rows,
      { limit, maxBytes: this.settings.maxResponseBytes },
      (row) => this.#toDto(row, usage, context),
      ({ name }) => [name],
    );
  }

  async put(secret: SecretName, dto: PutSecretDto, context: RequestContext): Promise<SecretDto> {
    requireName(secret.name);
    requireValue(dto.value);
    const { value, expectedVersion } = dto;
    const emergency = this.#toEmergency(secret, dto, context);
    const prepare = async (): Promise<DirectSecretWrite & Repeatable> => {
      const { state, now } = this.consensus;
      if (protectsSecrets(state, secret.projectId))
        requireVersion(secretOf(state, secret.projectId, secret.name), expectedVersion ?? null);
      // All checks that reject without a log entry must run before `findRepetition` compares the values. Otherwise an
      // editor could test guesses of the current value without leaving an audit record.
      authorizeDirectWrite(state, { ...secret, emergency }, context, now);
      context.warningReport?.record(findRotationWarnings(state, secret.projectId, secret.name), termsOf(dto));
      const keepPrevious = this.shouldKeepPrevious(secret, dto);
      const write = await this.prepareWrite(secret, value, expectedVersion);
      const repetition = this.findRepetition(secret, value, { keepPrevious });
      return { ...write, keepPrevious, ...(emergency && { emergency }), ...repetition };
    };
    return this.#store(({ repetition }) => (repetition ? repeatSecret : putSecretV3), secret, prepare, context);
  }

  /** A rotation keeps the previous value by default, unless it cannot be decrypted. */
  shouldKeepPrevious({ projectId, name }: SecretName, { keepPrevious }: Pick<PutSecretDto, 'keepPrevious'>): boolean {
    const current = secretOf(this.consensus.state, projectId, name);
    const isLost = current !== undefined && this.values.tryDecrypt(current) === undefined;
    if (isLost && keepPrevious)
      reject('validation-failed', 'The previous value cannot be decrypted. Rotate the secret without keeping it.');
    return keepPrevious ?? !isLost;
  }

  /**
   * Returns `repetition` if the write would change nothing. Writing the current value without `keepPrevious` does have
   * an effect while a kept value exists: the write discards the kept value, which may have leaked.
   */
  findRepetition(secret: SecretName, value: string, { keepPrevious }: Pick<Rotation, 'keepPrevious'>): Repeatable {
    const { state, now } = this.consensus;
    const current = secretOf(state, secret.projectId, secret.name);
    const hasKeptValue = keptValueOf(state, secret, now) !== undefined;
    if (!current || (hasKeptValue && !keepPrevious)) return {};
    return this.values.tryDecrypt(current) === value ? { repetition: { hasKeptValue } } : {};
  }

  /** Returns undefined if there is no approval to bypass. */
  #toEmergency({ projectId }: SecretName, dto: UndoSecretDto, context: RequestContext): Emergency | undefined {
    if (!dto.emergency || !protectsSecrets(this.consensus.state, projectId)) return undefined;
    enforceIntentLimits(this.consensus, dto, [projectId], context);
    return { id: randomUUID(), reason: dto.emergency };
  }

  async undo(secret: SecretName, dto: UndoSecretDto, context: RequestContext): Promise<SecretDto> {
    const { expectedVersion } = dto;
    const emergency = this.#toEmergency(secret, dto, context);
    const prepare = async (): Promise<DirectSecretWrite> => {
      const { state, now } = this.consensus;
      const current = secretOf(state, secret.projectId, secret.name) ?? reject('secret-not-found');
      requireVersion(current, expectedVersion ?? null);
      this.#requireNoUnpublishedRotation(current, dto, context);
      const value = this.values.decrypt(keptValueOf(state, secret, now) ?? rejectNotKept(secret.name));
      // This rejects the undo before anything reaches the log.
      authorizeDirectWrite(state, { ...secret, emergency, undoWindow: undoHoursOfRotation }, context, now);
      const write = await this.prepareWrite(secret, value, expectedVersion);
      return emergency ? { ...write, emergency } : write;
    };
    return this.#store(() => undoSecretV3, secret, prepare, context);
  }

  /**
   * Rejects an undo while a newer rotation is in a running or halted rollout. The user probably means that rotation,
   * but the undo would reverse the last published one, and restore a value that has probably been revoked. An emergency
   * may proceed if the rollout is halted.
   */
  #requireNoUnpublishedRotation(secret: SecretEntity, { emergency }: UndoSecretDto, context: RequestContext): void {
    const { state } = this.consensus;
    const { projectId, name } = secret;
    for (const { requestId, state: rotationState } of pendingRotationsOf(state, secret)) {
      if (rotationState === 'waiting') continue;
      if (rotationState === 'running')
        reject(
          'rollout-running',
          `The new value of ${name} is still in a rollout, so an undo would reverse the rotation before it. ` +
            `To return to the published value, run "cg rollout halt ${requestId}" instead.`,
        );
      if (!emergency)
        reject(
          'rollout-not-ready',
          `The last rotation of ${name} was halted and never published, so it needs no undo. ` +
            `To reverse the rotation before it, first withdraw or reject the change request ${requestId}.`,
        );
      // Within the undo window, nothing else checks that the caller may make an emergency change.
      const rules = writeRulesOf(state, projectId);
      const rejection = rules && findEmergencyRejection(state, rules, context);
      if (rejection) throw rejection;
    }
  }

  /** Validates the value against the configs that use the secret, and encrypts it for the next version. */
  async prepareWrite(secret: SecretName, value: string, expectedVersion?: number): Promise<PutSecret> {
    const { state, appliedIndex: checkedIndex } = this.consensus;
    const version = (state.of(secrets).get(secret.projectId, secret.name)?.version ?? 0) + 1;
    const sealed = this.values.encrypt({ ...secret, version }, value);
    await this.#requireConfigsStayValid(secret, value);
    return { ...secret, version, sealed, expectedVersion: expectedVersion ?? null, checkedIndex };
  }

  /** Validates the value like `prepareWrite`, and returns it encrypted for a change request. */
  async preparePending(secret: SecretName, requestId: string, value: string): Promise<string> {
    requireName(secret.name);
    requireValue(value);
    await this.keys.recheckIfNoUsableKey();
    await this.#requireConfigsStayValid(secret, value);
    return this.values.encrypt({ ...secret, requestId }, value);
  }

  async #store(
    command: CommandChoice<DirectSecretWrite & Repeatable, WrittenSecret>,
    secret: SecretName,
    prepare: () => Promise<DirectSecretWrite & Repeatable>,
    context: RequestContext,
  ): Promise<SecretDto> {
    await this.keys.recheckIfNoUsableKey();
    const { result } = await validateAndPropose(this.consensus, command, prepare, context);
    const row = secretOf(this.consensus.state, secret.projectId, secret.name) ?? reject('secret-not-found');
    const dto = this.#toDto(row, await this.#references.of(this.consensus.state, secret.projectId), context);
    return result.isUnchanged ? { ...dto, isUnchanged: true } : dto;
  }

  async delete(secret: SecretName, expectedVersion: number | undefined, context: RequestContext): Promise<void> {
    const payload = { ...secret, expectedVersion: expectedVersion ?? null };
    // The command's own rejections, such as a missing role, take precedence.
    if (
      !this.consensus.findRepeated(context) &&
      this.consensus.dryRun(deleteSecret, payload, context).status !== 'rejected'
    )
      await this.futureUsage.requireUnused(secret, context.deadline);
    await this.consensus.execute(deleteSecret, payload, context);
  }

  /** Rejects the value unless every config that references the secret stays valid with it. */
  async #requireConfigsStayValid({ projectId, name }: SecretName, value: string): Promise<void> {
    const { state } = this.consensus;
    const errors: InputError[] = [];
    const brokenConfigs: string[] = [];
    const slicer = new TimeSlicer();
    const referencing = [
      ...findReferencingConfigs(state, projectId, name),
      ...findReferencingCandidates(state, projectId, name),
    ];
    for (const config of referencing) {
      const { key, schemaId, content } = config;
      try {
        const text = this.values.resolveForValidation(state, config, { [name]: value });
        await withRedactedErrors(content, this.checks.requireValid(schemaId, new JsonText(text)));
      } catch (error) {
        if (!(error instanceof Rejected)) throw error;
        if (error.code === 'payload-too-large') reject(error.code, `${key}: ${error.message}`);
        if (error.code !== 'content-invalid') throw error;
        const configErrors = error.detail.errors ?? [];
        brokenConfigs.push(
          `${key} (${[...new Set(configErrors.map(({ keyword = 'schema' }) => keyword))].join(', ')})`,
        );
        if (errors.length < maxListedNames)
          errors.push(...configErrors.map(({ message }) => ({ pointer: '/value', message: `${key}: ${message}` })));
      }
      await slicer.next();
    }
    if (brokenConfigs.length === 0) return;
    const detail = `This value would make the following configs invalid: ${listNames(brokenConfigs)}.`;
    reject('content-invalid', { detail, errors: errors.slice(0, maxListedNames) });
  }

  #toDto(row: SecretEntity, usage: ReadonlyMap<string, SecretUsage>, context: RequestContext): SecretDto {
    const { state } = this.consensus;
    const { sealed: _sealed, ...metadata } = row;
    const nameOf = (userId: string | null) => actorName(state, context, userId, [row.projectId]);
    const names = { createdByName: nameOf(row.createdBy), updatedByName: nameOf(row.updatedBy) };
    const undoableUntil = keptValueOf(state, row, this.consensus.now)?.expiresAt;
    const pendingRotations = pendingRotationsOf(state, row);
    return {
      ...metadata,
      undoableUntil,
      ...(pendingRotations.length > 0 && { pendingRotations }),
      ...(usage.get(row.name) ?? { usedBy: [], namedBy: [] }),
      ...names,
    };
  }
}

function requireName(name: string): void {
  if (secretNamePattern.test(name)) return;
  const message =
    'must be 1 to 255 ASCII letters, digits, dots, dashes or underscores, and start with a letter or digit';
  reject('validation-failed', { errors: [{ parameter: 'name', message }] });
}

function requireValue(value: string): void {
  const message = describeInvalidValue(value);
  if (message !== undefined) reject('validation-failed', { errors: [{ pointer: '/value', message }] });
}

function describeInvalidValue(value: string): string | undefined {
  const bytes = Buffer.byteLength(value);
  if (bytes === 0) return 'must not be empty';
  if (bytes > maxValueBytes) return `is ${bytes} bytes long; the maximum is ${maxValueBytes}`;
  if (/\p{Surrogate}/u.test(value)) return 'must be valid Unicode, without unpaired surrogates';
  return undefined;
}
