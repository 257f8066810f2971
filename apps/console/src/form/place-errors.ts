import type { Diagnostic } from '@codemirror/lint';
import { pointerOf } from '@config-guardian/values';
import type { Shapes } from '../api/client';
import type { Placed } from '../json/json-tree';
import { nearest } from '../json/json-tree';
import { errorInWords } from './error-in-words';
import type { ErrorsByPlace, PlacedError } from './form-context';

export interface PlacedErrors {
  readonly byPlace: ErrorsByPlace;
  readonly diagnostics: readonly Diagnostic[];
}

/** Maps the node's validation errors to form fields and editor ranges. */
export function placeErrors(root: Placed, errors: readonly Shapes['ContentErrorDto'][]): PlacedErrors {
  const byPlace = new Map<string, readonly PlacedError[]>();
  const diagnostics = errors.map((found): Diagnostic => {
    const { pointer, keyword, message, missing } = found;
    const { placed, path } = nearest(root, pointer);
    const place = pointerOf(path);
    const isThere = place === pointer;
    const saying = (text: string): string => (isThere ? text : `${pointer.slice(place.length + 1)}: ${text}`);
    const error = {
      message: saying(errorInWords(found)),
      missing: isThere && keyword === 'required' ? missing : undefined,
    };
    byPlace.set(place, [...(byPlace.get(place) ?? []), error]);
    const { offset, length, children } = placed.node;
    // Underline only the first character of an object or array, so that errors inside it remain visible.
    return { from: offset, to: children ? offset + 1 : offset + length, severity: 'error', message: saying(message) };
  });
  return { byPlace, diagnostics };
}
