import type { OptionalNote } from '../../storage/consensus/command-note';

/** Why a change is made, and which checks the caller asks to bypass. Services and commands pass it on as a whole. */
export interface ChangeIntent {
  readonly note: string | null;
  /** The reason for bypassing approval in protected projects. */
  readonly emergency?: string | undefined;
  /** Confirms a change that the size guard would reject. In a command, it is either true or absent. */
  readonly confirm?: boolean | undefined;
}

export interface Emergency {
  /** The ID of the change request that tracks the emergency until it is acknowledged. */
  readonly id: string;
  readonly reason: string;
}

/** The part of the intent that the write policy reads. */
export interface PolicyFields extends Omit<ChangeIntent, 'note' | 'emergency'> {
  readonly emergency?: Emergency | undefined;
}

/** The intent in the payload of a single-config command. */
export interface IntentFields extends OptionalNote, PolicyFields {}

/** Returns the fields that a changeset passes to each item. `emergency` is checked once for the whole changeset. */
export const itemFieldsOf = ({ note, confirm }: ChangeIntent): IntentFields => ({ note, confirm });

/** Adds the emergency reason, if there is one, to the audit summary of a single-config command. */
export const withIntent = (summary: string, { emergency }: IntentFields): string =>
  emergency ? `${summary} in an emergency (${emergency.reason})` : summary;

/** The options that a change request stores and its approvals cover. */
export interface RequestOptions {
  /** The log index of the change that the items undo. */
  readonly reverts?: number | null | undefined;
  readonly publishOnApproval?: boolean | null | undefined;
  readonly confirm?: boolean | null | undefined;
  /** The stages and checks of its rollout, as JSON text. */
  readonly stages?: string | null | undefined;
  readonly checks?: string | null | undefined;
  /** The signals that its rollout ignores, as JSON text. */
  readonly ignore?: string | null | undefined;
  /** Whether each stage needs successful work with the change. */
  readonly requireWork?: boolean | null | undefined;
  /** Whether its risks are only reported. It does not affect what is published, so the hash omits it. */
  readonly isRollback?: boolean | null | undefined;
}

/** Returns only the options that are set. */
export const optionsOf = ({
  reverts,
  publishOnApproval,
  confirm,
  stages,
  checks,
  ignore,
  requireWork,
  isRollback,
}: RequestOptions) => ({
  ...(reverts && { reverts }),
  ...(publishOnApproval && { publishOnApproval }),
  ...(confirm && { confirm }),
  ...(stages && { stages, checks: checks ?? null }),
  ...(ignore && { ignore }),
  ...(requireWork && { requireWork }),
  ...(isRollback && { isRollback }),
});

/** Options count only if they are set, so that change requests from earlier releases keep their hashes. */
export function optionsToHash(options: RequestOptions): string {
  const {
    reverts = null,
    publishOnApproval = false,
    confirm,
    stages,
    checks,
    ignore,
    requireWork,
  } = optionsOf(options);
  let text = '';
  if (reverts || publishOnApproval) text += JSON.stringify({ reverts, publishOnApproval });
  if (confirm) text += JSON.stringify({ confirm });
  if (stages) text += JSON.stringify({ stages, checks });
  if (ignore) text += JSON.stringify({ ignore });
  if (requireWork) text += JSON.stringify({ requireWork });
  return text;
}
