import { jsonText, tokensOf } from '@config-guardian/values';
import type { InputError } from '../api/refusal';
import type { Api } from '../api/api';
import { Refusal } from '../api/refusal';
import { count } from '../command-line/output';
import { stop } from '../command-line/stopped';
import { findSchema } from '../configs/find-schema';
import type { ChangesetItem } from '../requests/leave-request';
import { isOfApproval } from '../requests/leave-request';
import { fileFormats } from '../files/extensions';
import { yamlFile } from '../files/yaml-file';
import { waysToPut } from '../secrets/missing-secrets';
import type { NamedSchemas } from './named-schemas';
import type { Step } from './plan';

export interface Changeset {
  readonly items: readonly {
    readonly key: string;
    readonly version: number;
    /** Only in a dry run. */
    readonly errors?: readonly InputError[];
  }[];
}

/** The server's limits for one changeset (docs/guides/changesets.md). */
const most = { items: 200, bytes: 4_500_000 };

export async function itemsOf(
  api: Api,
  projectId: string,
  steps: readonly Step[],
  schemas: NamedSchemas,
): Promise<readonly ChangesetItem[]> {
  requireSchemas(steps, schemas);
  const items: ChangesetItem[] = [];
  const schemaIds = new Map<string, string>();
  for (const step of steps) {
    if (step.kind === 'delete') {
      const { key, version: expectedVersion } = step.stored;
      items.push({ projectId, key, operation: 'delete', expectedVersion });
      continue;
    }
    const { key, value: content } = step.local;
    const stored = step.kind === 'update' ? step.stored : undefined;
    const schema = stored ? '' : (schemas.of(key) ?? '');
    const schemaId = stored?.schemaId ?? schemaIds.get(schema) ?? (await findSchema(api, schema));
    if (!stored) schemaIds.set(schema, schemaId);
    const change = { projectId, key, content };
    if (stored) items.push({ ...change, operation: 'update', expectedVersion: stored.version });
    else items.push({ ...change, operation: 'create', schemaId });
  }
  const bytes = items.reduce((sum, item) => sum + Buffer.byteLength(jsonText(item)), 0);
  if (items.length > most.items || bytes > most.bytes)
    stop(
      'failed',
      `Cannot apply ${items.length} configs (${bytes} bytes) at once: the limit is ${most.items} configs and ` +
        `${most.bytes} bytes. Nothing was sent. Apply them in batches: cg apply DIR KEY...`,
    );
  return items;
}

/** Fails if a new config has no schema, and prints the lines to add to the schemas file. */
function requireSchemas(steps: readonly Step[], schemas: NamedSchemas): void {
  const created = steps.flatMap((step) => (step.kind === 'create' ? [step.local] : []));
  const nameless = created.filter(({ key }) => schemas.of(key) === undefined);
  const [first] = nameless;
  if (!first) return;
  const [are, them] =
    nameless.length === 1
      ? [`${first.path} is a new config`, 'it']
      : [`${first.path} and ${count(nameless.length - 1, 'other file')} are new configs`, 'them'];
  stop('differs', [
    `${are}. Specify the schema for ${them} in ${schemas.path}:`,
    ...yamlFile
      .write(Object.fromEntries(nameless.map(({ key }) => [key, 'NAME'])))
      .trimEnd()
      .split('\n'),
    'Run `cg schema list` to see the schemas. To skip files, list only the keys to apply: cg apply DIR KEY...',
  ]);
}

export const sendChangeset = (api: Api, request: object): Promise<Changeset> =>
  api.change('POST', '/v1/changesets', request);

/**
 * Sends the steps as a changeset or change request. If the server rejects them, nothing was changed, and this fails
 * with the file and line of every error.
 */
export async function withPlaces<Made extends Changeset | undefined>(
  steps: readonly Step[],
  target: string,
  send: () => Promise<Made>,
): Promise<Made> {
  const made = await send().catch((error: unknown) => {
    if (!(error instanceof Refusal) || error.errors.length === 0) throw error;
    return stop(error.isOfContent ? 'differs' : 'failed', describeErrors(error.errors, steps, target));
  });
  // Only a dry run returns errors in its items.
  const errors = made?.items.flatMap((item) => item.errors ?? []).filter((error) => !isOfApproval(error)) ?? [];
  return errors.length === 0 ? made : stop('differs', describeErrors(errors, steps, target));
}

function describeErrors(errors: readonly InputError[], steps: readonly Step[], target: string): readonly string[] {
  const lines = errors.map(({ pointer = '', message }) => {
    const [, place = '', member, ...tokens] = tokensOf(pointer) ?? [];
    const step = steps[Number(place)];
    if (step === undefined || step.kind === 'delete') return `${step?.stored.key ?? pointer} ${message}`;
    const { path, extension, file } = step.local;
    if (member !== 'content') return `${path}: ${message}`;
    const where = tokens.length === 0 ? 'The value' : `/${tokens.join('/')}`;
    return `${path}:${fileFormats[extension].lineOf(file.text, tokens)}: ${where} ${message}`;
  });
  return [...lines, ...waysToPut(errors, target), 'Nothing was changed.'];
}
