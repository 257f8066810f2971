import { existsSync } from 'node:fs';
import { formatCount, referencedSecretName, tokensOf, valueAt } from '@config-guardian/values';
import type { Api, Query } from '../../../api/api';
import { type InputError, ApiError } from '../../../api/api-error';
import type { ApiSchemas } from '../../../api/api-schemas';
import { errorMessage, isDirectWriteError } from '../../../api/policy-errors';
import type { ChangesetItem } from '../../change-requests/open-request';
import { abortCommand, nothingChanged } from '../../../terminal/command-error';
import { createSchemaLookup } from '../../configs/find-schema';
import type { LineFinder } from '../../../files/file-format';
import { createLineFinder } from '../../../files/file-formats';
import { yamlFile } from '../../../files/yaml-file';
import { inferredTypeHint, isTypeError } from '../../shared/type-hint';
import { missingSecretHint, missingSecretHints } from '../../shared/missing-secrets';
import type { LocalConfig } from '../directory/local-configs';
import type { Step } from '../plan/plan';
import { proposedSchemaName } from '../plan/proposed-schemas';
import type { SchemasFile } from '../directory/schemas-file';

/** The response to a changeset. Only the items of a dry run have `errors`. */
export interface Changeset {
  readonly items: readonly ChangesetResultItem[];
  /** Set in the dry run of a part: the memory that it needs together with the earlier parts. */
  readonly growthBytes?: number;
}

type ChangesetResultItem = ApiSchemas['ChangesetItemDto'] &
  Partial<Pick<ApiSchemas['DryRunItemDto'], 'errors' | 'affectedRequests' | 'expiryWarnings'>>;

export async function toChangesetItems(
  api: Api,
  projectId: string,
  steps: readonly Step[],
  schemas: SchemasFile,
): Promise<readonly ChangesetItem[]> {
  requireSchemas(steps, schemas);
  const items: ChangesetItem[] = [];
  const findSchemaId = createSchemaLookup(api);
  for (const step of steps) {
    if (step.kind !== 'create') {
      items.push(toWriteItem(projectId, step));
      continue;
    }
    const { key, value: content } = step.local;
    // `requireSchemas` has checked that the entry exists.
    const schemaName = schemas.get(key) as string;
    const schemaId = await findSchemaId(schemaName);
    items.push({ projectId, key, content, operation: 'create', schemaId });
  }
  return items;
}

/** Returns the item that updates or deletes an existing config. */
export function toWriteItem(projectId: string, step: Exclude<Step, { kind: 'create' }>): ChangesetItem {
  const { key, version: expectedVersion } = step.remote;
  return step.kind === 'delete'
    ? { projectId, key, operation: 'delete', expectedVersion }
    : { projectId, key, content: step.local.value, operation: 'update', expectedVersion };
}

/** Fails if a new config has no schema, and prints the lines to add to the schemas file. */
function requireSchemas(steps: readonly Step[], schemas: SchemasFile): void {
  const created = steps.flatMap((step) => (step.kind === 'create' ? [step.local] : []));
  const withoutSchema = created.filter(({ key }) => schemas.get(key) === undefined);
  const [first] = withoutSchema;
  if (!first) return;
  const [subject, pronoun] =
    withoutSchema.length === 1
      ? [`${first.path} is a new config`, 'it']
      : [`${first.path} and ${formatCount(withoutSchema.length - 1, 'other file')} are new configs`, 'them'];
  const exampleYaml = yamlFile.write(Object.fromEntries(withoutSchema.map(({ key }) => [key, 'NAME'])));
  abortCommand('differs', [
    `${subject}. Specify the schema for ${pronoun} in ${schemas.path}:`,
    ...exampleYaml.trimEnd().split('\n'),
    'Run `cg schema list` to see the schemas, or add --infer-schema. To skip files, list only the keys to apply: cg apply DIR KEY...',
  ]);
}

export const sendChangeset = (api: Api, request: ApiSchemas['CreateChangesetDto'], query?: Query): Promise<Changeset> =>
  api.change('POST', '/v1/changesets', request, query);

/**
 * Runs `send`, which sends the steps as a changeset or change request. If the server rejects the steps, nothing was
 * changed, and the command fails with the file and line of every error.
 */
export async function withFileLocations<Result extends Changeset | undefined>(
  steps: readonly Step[],
  targetFlags: string,
  send: () => Promise<Result>,
): Promise<Result> {
  const result = await send().catch((error: unknown) => rethrowWithFileLocations(error, steps, targetFlags));
  // Only a dry run returns errors in its items. The caller handles those that only call for approval or a rollout.
  const errors = result?.items.flatMap((item) => item.errors ?? []).filter((error) => !isDirectWriteError(error)) ?? [];
  return errors.length === 0 ? result : abortCommand('differs', describeErrors(errors, steps, targetFlags));
}

export function rethrowWithFileLocations(error: unknown, steps: readonly Step[], targetFlags: string): never {
  if (!(error instanceof ApiError) || error.errors.length === 0) throw error;
  return abortCommand(error.isContentError ? 'differs' : 'failed', describeErrors(error.errors, steps, targetFlags));
}

/** Whether `cg import` inferred a schema for this file. If so, a type error may be the schema's fault. */
function hasProposedSchema({ path, name, key }: LocalConfig): boolean {
  const directoryPrefix = path.slice(0, -name.length);
  return existsSync(directoryPrefix + proposedSchemaName(key));
}

function describeErrors(errors: readonly InputError[], steps: readonly Step[], targetFlags: string): readonly string[] {
  const lineFinders = new Map<LocalConfig, LineFinder>();
  const descriptions = errors.map((error) => describeError(error, steps, targetFlags, lineFinders));
  const lines = descriptions.map(({ text }) => text);
  if (descriptions.some(({ isSchemaSuspect }) => isSchemaSuspect)) lines.push(inferredTypeHint('PROJECT.KEY'));
  return [...lines, ...missingSecretHints(errors, targetFlags), nothingChanged];
}

function describeError(
  error: InputError,
  steps: readonly Step[],
  targetFlags: string,
  lineFinders: Map<LocalConfig, LineFinder>,
): { readonly text: string; readonly isSchemaSuspect?: boolean } {
  const pointer = error.pointer ?? '';
  const message = errorMessage(error);
  // The pointer refers to the request body, as in /items/3/content/port.
  const [, itemIndex = '', itemField, ...tokens] = tokensOf(pointer) ?? [];
  const step = steps[Number(itemIndex)];
  if (step === undefined) return { text: `${pointer} ${message}` };
  if (step.kind === 'delete') return { text: `${step.remote.key} ${message}` };
  if (itemField !== 'content') return { text: `${step.local.path}: ${message}` };
  const findLine = lineFinders.get(step.local) ?? createLineFinder(step.local.format, step.local.bytes);
  lineFinders.set(step.local, findLine);
  const text = `${describeLocation(step.local, tokens, findLine)} ${message}`;
  if (!isTypeError(error)) return { text };
  // In a project without secrets, the server leaves {"$secret": ...} unresolved, which shows up as a type error.
  const secret = referencedSecretName(valueAt(step.local.value, tokens));
  if (secret === undefined) return { text, isSchemaSuspect: hasProposedSchema(step.local) };
  return { text: `${text}, because its secret is missing. ${missingSecretHint(secret, targetFlags)}` };
}

function describeLocation({ path, format }: LocalConfig, tokens: readonly string[], findLine: LineFinder): string {
  // A text file is validated as one string, so its errors have no line.
  if (format === 'text') return `${path}: The text`;
  const subject = tokens.length === 0 ? 'The value' : `/${tokens.join('/')}`;
  return `${path}:${findLine(tokens)}: ${subject}`;
}
