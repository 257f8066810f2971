import type { OptionalNote } from '../../consensus/command-note';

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

export const policyFieldsOf = ({ emergency, confirm }: IntentFields): PolicyFields => ({ emergency, confirm });

/** Returns the fields that a changeset passes to each item. An emergency authorizes the changeset as a whole instead. */
export const itemFieldsOf = ({ note, confirm }: ChangeIntent): IntentFields => ({ note, confirm });

/** Adds the intent to the audit summary of a single-config command. `withNote` appends the note. */
export const withIntent = (summary: string, { emergency }: IntentFields): string =>
  emergency ? `${summary} in an emergency (${emergency.reason})` : summary;
