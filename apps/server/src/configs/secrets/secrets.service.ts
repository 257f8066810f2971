import { Inject, Injectable } from '@nestjs/common';
import { JsonText } from '@config-guardian/values';
import type { Page, PageQuery } from '../../common/http/page';
import { decodeCursor, toPage } from '../../common/http/page';
import type { RequestContext } from '../../common/http/request-context';
import { listNames, mostListed } from '../../common/problems/list-names';
import type { InputError } from '../../common/problems/rejected';
import { reject, Rejected } from '../../common/problems/rejected';
import { ENVIRONMENT } from '../../common/settings/env';
import type { Environment } from '../../common/settings/env';
import { Slices } from '../../common/slices';
import { ConsensusService } from '../../consensus/consensus.service';
import { encodeKey } from '../../consensus/state/table-definition';
import { KeyComparison } from '../../encryption/key-comparison';
import { actorName } from '../../roles/actor-name.rules';
import { proposeChecked } from '../../schemas/checked-proposal';
import { SchemaChecks } from '../../schemas/schema-checks';
import { hidingValues } from '../../secrets/checked-secrets';
import { secretsIn } from '../../secrets/secret-references';
import type { SecretEntity } from '../../secrets/secret.entity';
import { secretNamePattern, secretOf, versionsIn } from '../../secrets/secret.rules';
import { SecretValues } from '../../secrets/secret-values';
import { secrets } from '../../secrets/secrets.table';
import { deleteSecret } from '../commands/delete-secret.command';
import { putSecret } from '../commands/put-secret.command';
import type { SecretName } from '../commands/put-secret.command';
import { configs } from '../configs.table';
import { usesOf } from './secret-uses';
import type { PutSecretDto, SecretDto } from './secrets.dto';

const longestValue = 64 * 1024;

interface Uses {
  readonly usedBy: string[];
  readonly namedBy: string[];
}

@Injectable()
export class SecretsService {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly values: SecretValues,
    @Inject(KeyComparison) private readonly keys: Pick<KeyComparison, 'recheckRefusal'>,
    private readonly checks: SchemaChecks,
    @Inject(ENVIRONMENT) private readonly environment: Pick<Environment, 'maxResponseBytes'>,
  ) {}

  async list(projectId: string, { limit, cursor }: PageQuery, context: RequestContext): Promise<Page<SecretDto>> {
    const { state } = this.consensus;
    const after = cursor === undefined ? undefined : encodeKey([projectId, ...decodeCursor(cursor, 1)]);
    const rows = [...state.of(secrets).list('byProject', [projectId], { after })].filter(
      ({ sealed }) => sealed !== null,
    );
    const uses = await this.#usesOf(projectId, rows.slice(0, limit));
    return toPage(
      rows,
      { limit, maxBytes: this.environment.maxResponseBytes },
      (row) => this.#viewOf(row, uses, context),
      ({ name }) => [name],
    );
  }

  async put(place: SecretName, { value, expectedVersion }: PutSecretDto, context: RequestContext): Promise<SecretDto> {
    this.consensus.requireUnderstood(putSecret);
    requireName(place.name);
    requireValue(value);
    await this.keys.recheckRefusal();
    const prepare = async () => {
      const { state, appliedIndex: checkedIndex } = this.consensus;
      const version = (state.of(secrets).get(place.projectId, place.name)?.version ?? 0) + 1;
      const sealed = this.values.seal({ ...place, version }, value);
      await this.#requireFitting(place, value);
      return { ...place, version, sealed, expectedVersion: expectedVersion ?? null, checkedIndex };
    };
    await proposeChecked(this.consensus, putSecret, prepare, context);
    const row = secretOf(this.consensus.state, place.projectId, place.name) ?? reject('secret-not-found');
    return this.#viewOf(row, await this.#usesOf(place.projectId, [row]), context);
  }

  async delete(place: SecretName, expectedVersion: number | undefined, context: RequestContext): Promise<void> {
    this.consensus.requireUnderstood(deleteSecret);
    const payload = { ...place, expectedVersion: expectedVersion ?? null };
    await this.consensus.execute(deleteSecret, payload, context);
  }

  /** Rejects the value unless every config that references the secret stays valid with it. */
  async #requireFitting({ projectId, name }: SecretName, value: string): Promise<void> {
    const { state } = this.consensus;
    const errors: InputError[] = [];
    const broken: string[] = [];
    const slices = new Slices();
    for (const { key, schemaId, content } of usesOf(state, projectId, name)) {
      try {
        const text = this.values.fillText(state, projectId, content, { [name]: value });
        await hidingValues(content, this.checks.requireValid(schemaId, new JsonText(text)));
      } catch (error) {
        if (!(error instanceof Rejected)) throw error;
        if (error.code === 'payload-too-large') reject(error.code, `${key}: ${error.message}`);
        if (error.code !== 'content-invalid') throw error;
        const found = error.detail.errors ?? [];
        broken.push(`${key} (${[...new Set(found.map(({ keyword = 'schema' }) => keyword))].join(', ')})`);
        if (errors.length < mostListed)
          errors.push(...found.map(({ message }) => ({ pointer: '/value', message: `${key}: ${message}` })));
      }
      await slices.next();
    }
    if (broken.length === 0) return;
    const detail = `This value would make the following configs invalid: ${listNames(broken)}.`;
    reject('content-invalid', { detail, errors: errors.slice(0, mostListed) });
  }

  /** Finds the referencing configs of each secret in one pass over the project. */
  async #usesOf(projectId: string, wanted: readonly SecretEntity[]): Promise<ReadonlyMap<string, Uses>> {
    const uses = new Map<string, Uses>(wanted.map(({ name }) => [name, { usedBy: [], namedBy: [] }]));
    if (uses.size === 0) return uses;
    const slices = new Slices();
    for (const config of [...this.consensus.state.of(configs).list('byProject', [projectId])]) {
      const used = versionsIn(config);
      for (const name of secretsIn(config.content))
        uses.get(name)?.[Object.hasOwn(used, name) ? 'usedBy' : 'namedBy'].push(config.key);
      if (slices.isOver) await slices.next();
    }
    return uses;
  }

  #viewOf(row: SecretEntity, uses: ReadonlyMap<string, Uses>, context: RequestContext): SecretDto {
    const { state } = this.consensus;
    const { sealed: _sealed, ...shown } = row;
    const nameOf = (userId: string | null) => actorName(state, context, userId, [row.projectId]);
    const names = { createdByName: nameOf(row.createdBy), updatedByName: nameOf(row.updatedBy) };
    return { ...shown, ...(uses.get(row.name) ?? { usedBy: [], namedBy: [] }), ...names };
  }
}

function requireName(name: string): void {
  if (secretNamePattern.test(name)) return;
  const message =
    'must be 1 to 255 ASCII letters, digits, dots, dashes or underscores, and start with a letter or digit';
  reject('validation-failed', { errors: [{ parameter: 'name', message }] });
}

function requireValue(value: string): void {
  const bytes = Buffer.byteLength(value);
  const message =
    bytes === 0
      ? 'must not be empty'
      : bytes > longestValue
        ? `is ${bytes} bytes long; the maximum is ${longestValue}`
        : /\p{Surrogate}/u.test(value)
          ? 'must be valid Unicode, without unpaired surrogates'
          : undefined;
  if (message !== undefined) reject('validation-failed', { errors: [{ pointer: '/value', message }] });
}
