import {
  jsonText,
  type MaybeJson,
  parseStored,
  summarizeValue,
  tokensOf,
  valueAt,
  type ValueSummary,
} from '@config-guardian/values';
import { useQueries } from '@tanstack/react-query';
import { useMemo } from 'react';
import { revisionQuery } from '../../api/queries';
import type { Draft } from '../../editing/document/drafts';

export interface DraftValue extends ValueSummary {
  /** The whole draft. */
  readonly text: string;
  /** The version that the draft is based on, and the field's value in it. */
  readonly base: ValueSummary & { readonly version: number };
}

/** Returns a field's value in the draft, or undefined if the draft does not change it. */
export type DraftLookup = (pointer: string) => DraftValue | undefined;

/** The drafts of one config by project ID. */
export type RowDrafts = ReadonlyMap<string, DraftLookup>;

const textsOf = (results: readonly { readonly data?: { readonly content: { readonly text: string } } }[]) =>
  results.map(({ data }) => data?.content.text);

/** Compares each draft with the version that it is based on, so that later changes by others do not look like edits. */
export function useRowDrafts(drafts: readonly Draft[]): RowDrafts {
  const bases = useQueries({
    queries: drafts.map(({ projectId, key, baseVersion }) => revisionQuery(projectId, key, baseVersion)),
    combine: textsOf,
  });
  return useMemo(
    () => new Map(drafts.map((draft, position) => [draft.projectId, toLookup(bases[position], draft)])),
    [drafts, bases],
  );
}

function toLookup(baseText: string | undefined, { text, baseVersion }: Draft): DraftLookup {
  const [base, edited] = [baseText, text].map(parseIfValid);
  return (pointer) => {
    if (base === undefined || edited === undefined) return undefined;
    const [before, after] = [base, edited].map((content) => valueAt(content, tokensOf(pointer) ?? []));
    const isSame =
      before === undefined || after === undefined ? before === after : jsonText(before) === jsonText(after);
    return isSame
      ? undefined
      : { ...summarizeValue(after), text, base: { ...summarizeValue(before), version: baseVersion } };
  };
}

export function parseIfValid(text = ''): MaybeJson {
  try {
    // `parseStored` assumes valid syntax.
    JSON.parse(text);
    return parseStored(text);
  } catch {
    return undefined;
  }
}
