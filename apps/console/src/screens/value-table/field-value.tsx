import type { ValueSummary } from '@config-guardian/values';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { Subject } from '../../api/subject';
import type { ValueField } from '../../api/values';
import type { IncompleteInputs } from '../../editing/document/edited-document';
import { useTrackedInput } from '../../editing/document/incomplete-input';
import { Icon } from '../../ui/icons';
import { notifyError } from '../../ui/notices';
import { needsQuotes, revealBidiControls } from '../../ui/user-text';
import { labelOf } from './field-names';
import type { CellAddress } from './table-context';
import { type DraftValue, parseIfValid } from './use-row-drafts';

interface FieldValueProps extends CellAddress {
  readonly field: ValueField;
  /** The value in the draft, if it changes this field. */
  readonly edited: DraftValue | undefined;
}

/** Edits run in order, because each reads the draft that the previous one wrote. */
let lastEdit = Promise.resolve();
export const waitForEdits = (): Promise<void> => lastEdit;

/** The cells whose input is invalid or was not saved. They block the review of the drafts. */
export const incompleteCells = new Subject<IncompleteInputs>(new Map());

export const isReviewShortcut = ({ key, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  (ctrlKey || metaKey) && ['s', 'enter'].includes(key.toLowerCase());

/** One value: a switch, a button that edits it in place, or a link to the editor if it does not fit in a line. */
export function FieldValue({ edited, ...cell }: FieldValueProps) {
  const { row, column, position, field } = cell;
  const [input, setInput] = useState<CellInput & { readonly pinned: PinnedValue }>();
  const button = useRef<HTMLButtonElement>(null);
  const [value, version] = [edited ?? field.values[position], row.cells[position]?.version];
  if (!value || !version) return null;
  const { kind, preview, isTruncated, flag } = value;
  const label = labelOf(cell);
  const canEdit = column.canEdit && !row.cells[position]?.source;
  const config = { projectId: column.id, key: row.key };
  /** Writes to the config's draft. Nothing is published until the user reviews the drafts. */
  const save = (json: string, pointer = field.pointer, shownVersion = version, onFailure?: () => void): void =>
    enqueue(async () => (await import('./field-edits')).editField(config, shownVersion, pointer, json), onFailure);
  // The input closes before the draft is written, so that typing can continue. A failure reopens it, and must have
  // rendered when `waitForEdits` resolves.
  const reopen = (): void => flushSync(() => setInput(input && { ...input, error: 'Not saved' }));
  if (kind === 'boolean') return <CellSwitch label={label} isOn={preview === 'true'} canEdit={canEdit} onSave={save} />;
  if (flag)
    return (
      <>
        <CellSwitch
          label={label}
          isOn={flag.enabled}
          canEdit={canEdit}
          onSave={(json) => save(json, `${field.pointer}/$flag/enabled`)}
        />
        <Link to="/projects/$projectId/configs/$key" params={config} className="cell-value">
          {flag.enabled ? 'for' : 'when on:'} {revealBidiControls(flag.audience)}
        </Link>
      </>
    );
  const difference = edited ? undefined : field.values[position]?.difference;
  const text = difference
    ? revealBidiControls(`${kind === 'text' ? `line ${difference.line}: ` : ''}${difference.text}`)
    : displayTextOf(value);
  const valueProps = { className: 'cell-value', 'data-kind': kind, title: revealBidiControls(preview) };
  const inputKind = inputKindOf(kind, field, edited);
  if (isTruncated || inputKind === 'text' || inputKind === 'secret')
    return (
      <Link to="/projects/$projectId/configs/$key" params={config} {...valueProps} data-excerpt={difference && true}>
        {kind === 'secret' && <Icon name="secret" size={13} />}
        {text}
      </Link>
    );
  if (!canEdit) return <span {...valueProps}>{text}</span>;
  return (
    <>
      <button
        type="button"
        ref={button}
        {...valueProps}
        aria-label={`Edit ${label}: ${text}`}
        onClick={() => setInput(input ?? { text: preview, pinned: { version, kind: inputKind, text: preview } })}
      >
        {text}
      </button>
      {input && (
        <ValueInput
          label={label}
          pinned={input.pinned}
          input={input}
          onChange={(next) => setInput({ ...next, pinned: input.pinned })}
          onSave={(json) => save(json, field.pointer, input.pinned.version, reopen)}
          onClose={(returnsFocus) => {
            setInput(undefined);
            if (returnsFocus) button.current?.focus();
          }}
        />
      )}
    </>
  );
}

interface CellSwitchProps {
  readonly label: string;
  readonly isOn: boolean;
  readonly canEdit: boolean;
  readonly onSave: (json: string) => void;
}

const CellSwitch = ({ label, isOn, canEdit, onSave }: CellSwitchProps) => (
  <button
    type="button"
    role="switch"
    className="cell-switch"
    aria-label={label}
    aria-checked={isOn}
    disabled={!canEdit}
    onClick={() => onSave(String(!isOn))}
  >
    {isOn ? 'on' : 'off'}
  </button>
);

/** Shows the published value that a draft would hide, if it has changed since the draft began. */
export function DraftConflict({ row, column, position, field, edited }: FieldValueProps) {
  const [published, version] = [field.values[position], row.cells[position]?.version];
  if (!edited || !published || !version || version <= edited.base.version) return null;
  if ([edited, edited.base].some(({ kind, preview }) => kind === published.kind && preview === published.preview))
    return null;
  return (
    <Link className="cell-note" to="/projects/$projectId/configs/$key" params={{ projectId: column.id, key: row.key }}>
      <span className="error">Conflict: now {displayTextOf(published)}</span>
    </Link>
  );
}

/** Shows a validation error of an edited value, of a part of it, or of an object that contains it. */
export function DraftError({ row: { key }, column, field, text }: Omit<FieldValueProps, 'edited'> & { text: string }) {
  const { data: errors } = useQuery({
    queryKey: ['draft errors', column.id, key, text],
    queryFn: async ({ signal }) =>
      (await import('./field-edits')).validateDraft({ projectId: column.id, key }, text, signal),
  });
  const path = `${field.pointer}/`;
  const error = errors?.find(({ pointer }) => path.startsWith(`${pointer}/`) || pointer.startsWith(path));
  return (
    error && (
      <small role="alert" className="cell-error">
        {revealBidiControls(error.message)}
      </small>
    )
  );
}

function inputKindOf(kind: ValueSummary['kind'], field: ValueField, edited?: DraftValue): ValueSummary['kind'] {
  if (kind === 'unset') return inheritedKindOf(field);
  // The editor's form stores an incomplete number in the draft as a string.
  return kind === 'string' && edited?.base.kind === 'number' ? 'number' : kind;
}

/** A new value gets the type that the field has in other environments. It is a secret if it is one in any of them. */
function inheritedKindOf({ values }: ValueField): ValueSummary['kind'] {
  const kinds = values.map(({ kind }) => kind).filter((kind) => kind !== 'unset');
  return kinds.includes('secret') ? 'secret' : (kinds[0] ?? 'unset');
}

function enqueue(edit: () => Promise<void>, onFailure?: () => void): void {
  lastEdit = lastEdit.then(edit).catch((error: unknown) => {
    notifyError(error);
    onFailure?.();
  });
}

function displayTextOf({ kind, preview, flag }: ValueSummary): string {
  if (flag) return flag.enabled ? revealBidiControls(`on for ${flag.audience}`) : 'off';
  if (kind === 'unset') return 'not set';
  const isAmbiguous = kind === 'string' && needsQuotes(preview);
  return revealBidiControls(isAmbiguous ? JSON.stringify(preview) : preview.replaceAll(/\s*\n\s*/g, ' ↵ '));
}

interface CellInput {
  readonly text: string;
  readonly error?: string;
}

/** The cell as it was when its input opened. The edit is based on that version, so a later change is a conflict. */
interface PinnedValue {
  readonly version: number;
  readonly kind: ValueSummary['kind'];
  readonly text: string;
}

interface ValueInputProps {
  readonly label: string;
  readonly pinned: PinnedValue;
  readonly input: CellInput;
  readonly onChange: (input: CellInput) => void;
  readonly onSave: (json: string) => void;
  readonly onClose: (returnsFocus: boolean) => void;
}

/** Saves on Enter and on blur. Invalid text stays and blocks the review, until it is fixed or cancelled with Escape. */
function ValueInput({ label, pinned, input: { text, error }, onChange, onSave, onClose }: ValueInputProps) {
  const { kind } = pinned;
  useTrackedInput(incompleteCells, label, error !== undefined);
  const isClosed = useRef(false);
  const close = (returnsFocus: boolean): void => {
    isClosed.current = true;
    // Clear the error first, or closing would be reported as a loss.
    if (error !== undefined) flushSync(() => onChange({ text }));
    onClose(returnsFocus);
  };
  const commit = (returnsFocus: boolean): void => {
    if (isClosed.current) return;
    if (text === pinned.text) return close(returnsFocus);
    const json = kind === 'string' ? JSON.stringify(text) : text.trim();
    if (kind === 'boolean' && json !== 'true' && json !== 'false')
      return onChange({ text, error: 'Enter true or false' });
    if (parseIfValid(json) === undefined || (kind === 'number' && !/^-?\d/.test(json)))
      return onChange({ text, error: kind === 'number' ? 'Enter a number' : 'Enter valid JSON' });
    onSave(json);
    close(returnsFocus);
  };
  // Another user's change can remove the cell, which causes no blur.
  const onUnmount = useEffectEvent(() => {
    if (text === pinned.text || error !== undefined) return;
    commit(false);
    if (!isClosed.current) notifyError(`The invalid input in ${label} was discarded.`);
  });
  useEffect(() => () => onUnmount(), []);
  return (
    <span className="cell-input">
      <input
        aria-label={label}
        aria-invalid={error !== undefined}
        autoFocus={error === undefined}
        autoCapitalize="off"
        spellCheck={false}
        value={text}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onChange={({ currentTarget }) => onChange({ text: currentTarget.value })}
        onBlur={() => commit(false)}
        onKeyDown={(event) => {
          const isCommit = event.key === 'Enter' || isReviewShortcut(event.nativeEvent);
          if (event.nativeEvent.isComposing || (!isCommit && event.key !== 'Escape')) return;
          // Enter would otherwise also press the button that gets the focus.
          event.preventDefault();
          if (isCommit) commit(true);
          else close(true);
          // The review must not open without a value that was rejected here.
          if (!isClosed.current) event.stopPropagation();
        }}
      />
      {error && <span role="alert">{error}</span>}
    </span>
  );
}
