import type { Diagnostic } from '@codemirror/lint';
import { pointerOf } from '@config-guardian/values';
import type { ApiSchemas } from '../../../api/client';
import { findNearest, type JsonNode } from '../../../json/json-tree';
import { formatContentError } from './format-error';
import type { ErrorsByPointer, FieldError } from '../form-context';

export interface LocatedErrors {
  readonly byPointer: ErrorsByPointer;
  readonly diagnostics: readonly Diagnostic[];
}

/** Maps the node's validation errors to form fields and editor ranges. */
export function locateErrors(root: JsonNode, errors: readonly ApiSchemas['ContentErrorDto'][]): LocatedErrors {
  const byPointer = new Map<string, readonly FieldError[]>();
  const diagnostics = errors.map((contentError): Diagnostic => {
    const { pointer, keyword, message, missing } = contentError;
    const { json, path } = findNearest(root, pointer);
    const nearestPointer = pointerOf(path);
    const exists = nearestPointer === pointer;
    const withPath = (text: string): string => (exists ? text : `${pointer.slice(nearestPointer.length + 1)}: ${text}`);
    const error = {
      message: withPath(formatContentError(contentError)),
      missingField: exists && keyword === 'required' ? missing : undefined,
    };
    byPointer.set(nearestPointer, [...(byPointer.get(nearestPointer) ?? []), error]);
    const { offset, length, children } = json.node;
    // Underline only the first character of an object or array, so that errors inside it remain visible.
    return { from: offset, to: children ? offset + 1 : offset + length, severity: 'error', message: withPath(message) };
  });
  return { byPointer, diagnostics };
}
