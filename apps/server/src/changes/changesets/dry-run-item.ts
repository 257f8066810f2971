import type { JsonText } from '@config-guardian/values';
import type { PolicyPreview } from '../../content/write-gate/change-intent';
import type { InputError } from '../../common/problems/rejected';
import type { ConfigEntity } from '../../content/configs/tables/config.entity';
import type { PlainDataMark } from '../../content/configs/plain-data-mark';
import type { StateView } from '../../storage/consensus/state/state';
import type { NamedSchemaDto } from '../../content/schemas/named-schema';
import { schemas } from '../../content/schemas/schemas.table';
import type { ChangeInput } from './change-input';
import type { AppliedItem } from './changeset-payload';
import type { AffectedRequestDto, PartlyUndoneDto } from './changesets.dto';
import type { ExpiryWarningDto } from './warnings/expiry-warning.dto';
import type { CheckedWrite } from '../../content/write-gate/warning-source';

/** An item in the response to a dry run. */
export interface DryRunItem extends Omit<AppliedItem, 'version'>, PlainDataMark {
  /** Null if the item is invalid. */
  readonly version: number | null;
  /** Present only if the change sets a base version. */
  readonly baseVersion?: number | null;
  readonly previousSchema: NamedSchemaDto | null;
  readonly schema: NamedSchemaDto | null;
  readonly changes: JsonText;
  readonly errors: readonly InputError[];
  readonly affectedRequests?: readonly AffectedRequestDto[];
  readonly expiryWarnings?: readonly ExpiryWarningDto[];
  readonly springWarnings?: readonly string[];
  readonly partlyUndoes?: PartlyUndoneDto;
}

/** The internal result of validating an item, from which its `DryRunItem` is built. */
export interface SimulatedItem extends PolicyPreview {
  /** The new content as canonical JSON, or null for a deletion. */
  readonly content: string | null;
  readonly hasTemplates: boolean;
  /** The version that the config would have. */
  readonly version: number;
  /** The current content as canonical JSON. */
  readonly currentContent: string | null;
  /** The paths that a patch names, if temporary or scheduled changes could be affected by them. */
  readonly writtenPaths?: readonly string[] | undefined;
  /** How much the item counts toward `changesetLimits.bytes`. */
  readonly bytes: number;
  /** The schema used for validation, if it has not been stored yet. */
  readonly newSchema?: NamedSchemaDto;
}

export interface SizedDryRunItem {
  readonly item: DryRunItem;
  readonly bytes: number;
  /** Undefined if the item is invalid. */
  readonly write?: CheckedWrite;
  readonly isPatch?: boolean;
}

export function toCheckedWrite(
  item: ChangeInput,
  {
    currentContent: before,
    content: after,
    writtenPaths,
  }: Pick<SimulatedItem, 'currentContent' | 'content' | 'writtenPaths'>,
): CheckedWrite {
  const { projectId, key, baseVersion, planned } = item;
  const targetVersion = item.operation === 'rollback' ? item.targetVersion : undefined;
  const schemaId = 'schemaId' in item ? item.schemaId : undefined;
  return { projectId, key, before, after, schemaId, writtenPaths, targetVersion, baseVersion, planned };
}

/** Returns the current version of the schema that the item would be validated against. */
export function targetSchema(
  state: StateView,
  item: ChangeInput,
  current: ConfigEntity | undefined,
): NamedSchemaDto | null {
  if (item.operation === 'delete') return null;
  const schemaId = ('schemaId' in item ? item.schemaId : undefined) ?? current?.schemaId;
  const schema = schemaId === undefined ? undefined : state.of(schemas).get(schemaId);
  return schema ? { id: schema.id, name: schema.name, version: schema.version } : null;
}
