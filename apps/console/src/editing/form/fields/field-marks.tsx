import {
  isAtOrBelow,
  isJsonObject,
  isSameJsonValue,
  jsonText,
  type MaybeJson,
  pointerOf,
} from '@config-guardian/values';
import { Link } from '@tanstack/react-router';
import type { MouseEvent } from 'react';
import { flushSync } from 'react-dom';
import { exactValueOf } from '../../../json/json-changes';
import { setOrRemove } from '../../../json/json-edits';
import type { JsonNode, Path } from '../../../json/json-tree';
import { useIsPlainData } from '../../../ui/plain-data-context';
import { Icon } from '../../../ui/icons';
import { UserText } from '../../../ui/user-text';
import { describeValue, useAnnotations, valueAtPath, withoutOverrides } from '../annotations';
import { useForm } from '../form-context';

export interface AnnotatedFieldProps {
  readonly path: Path;
  readonly label: string;
  /** Undefined if the draft has no value here. */
  readonly json: JsonNode | undefined;
  /** Whether the value is an object whose fields have rows of their own. */
  readonly isGroup?: boolean;
}

const requestMarks = {
  request: { icon: 'requests', text: 'Requested' },
  scheduled: { icon: 'requests', text: 'Scheduled' },
  rollout: { icon: 'rollouts', text: 'Rolling out' },
  temporary: { icon: 'clock', text: 'Temporary' },
} as const;

/** Marks a field as edited, overridden, behind base, temporary, or part of a change request. */
export function FieldMarks({ path, label, json, isGroup = false }: AnnotatedFieldProps) {
  const annotations = useAnnotations(path);
  const isPlainData = useIsPlainData();
  if (!annotations) return null;
  const pointer = pointerOf(path);
  // A group gets only the marks of its own pointer, because its fields show theirs.
  const isHere = (other: string): boolean => (isGroup ? other === pointer : isAtOrBelow(other, pointer));
  const published = valueAtPath(annotations.published, path);
  const equalsDraft = (value: MaybeJson): boolean => isSameJsonValue(value, json && exactValueOf(json));
  // A new object is marked once, instead of in each of its fields.
  const isInNewObject = path.length > 0 && !isJsonObject(valueAtPath(annotations.published, path.slice(0, -1)));
  const isEdited = !isInNewObject && (isGroup ? !isJsonObject(published) : !equalsDraft(published));
  const overrides = annotations.overrides.filter((override) => isHere(override.pointer));
  const base = overrides.length > 0 ? withoutOverrides(published, path, overrides) : undefined;
  const isOverride = overrides.length > 0 && !equalsDraft(base);
  const requests = annotations.requests.filter(({ pointers }) => pointers.some(isHere));
  const isBehindBase = annotations.behindBase.some(isHere);
  if (!isEdited && !isOverride && !isBehindBase && requests.length === 0) return null;
  const editedOrRemoved = json ? 'Edited' : 'Removed';
  const publishedText = isEdited ? describeValue(published, isPlainData) : '';
  return (
    <div className="field-marks">
      {isOverride && (
        <span>
          <span className="field-mark" data-kind="override">
            Override
          </span>
          {path.length === 0 && base === undefined ? (
            'This config was not promoted from base.'
          ) : (
            <RestoreButton {...{ path, label }} action="Reset to base" value={base} />
          )}
        </span>
      )}
      {isBehindBase && (
        <span className="field-mark" data-kind="behind-base" title="Changed in base since the last promotion">
          <Icon name="arrowDown" size={12} />
          Behind base
        </span>
      )}
      {requests.map(({ projectId, requestId, title, kind }) => (
        <Link
          key={requestId}
          to="/projects/$projectId/requests/$requestId"
          params={{ projectId, requestId }}
          className="field-mark"
          data-kind={kind}
          title={title}
        >
          <Icon name={requestMarks[kind].icon} size={12} />
          {requestMarks[kind].text}
        </Link>
      ))}
      {isEdited && (
        <span>
          <span className="field-mark" data-kind="edited">
            {published === undefined ? 'Added' : editedOrRemoved}
          </span>
          {published !== undefined && (
            <span className="clipped" title={publishedText}>
              was <UserText isCode>{publishedText}</UserText>
            </span>
          )}
          <RestoreButton {...{ path, label }} action="Revert" value={published} />
        </span>
      )}
    </div>
  );
}

interface RestoreButtonProps extends Pick<AnnotatedFieldProps, 'path' | 'label'> {
  readonly action: string;
  readonly value: MaybeJson;
}

function RestoreButton({ path, label, action, value }: RestoreButtonProps) {
  const { edit, isReadOnly } = useForm();
  const isPlainData = useIsPlainData();
  if (isReadOnly) return null;
  const restore = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    const form = currentTarget.closest<HTMLElement>('.form');
    flushSync(() => edit((text) => setOrRemove(text, path, value === undefined ? undefined : jsonText(value))));
    // This button is gone now. The row takes the focus, because an input would open the keyboard on a phone.
    const rows = [...(form?.querySelectorAll<HTMLElement>('[data-pointer]') ?? [])];
    const row = rows.findLast(({ dataset }) => isAtOrBelow(pointerOf(path), dataset['pointer'] ?? '')) ?? form;
    row?.setAttribute('tabindex', '-1');
    row?.focus({ preventScroll: true });
  };
  return (
    <button
      type="button"
      className="link"
      aria-label={`${action}: ${label}`}
      title={value === undefined ? 'Remove this field' : `Set to ${describeValue(value, isPlainData)}`}
      onClick={restore}
    >
      {action}
    </button>
  );
}
