import { useEffect, useState } from 'react';
import type { ContentCheck, ContentError } from '../api/content-check';
import { Problem } from '../api/problem';

export interface Verdict {
  /** The text that was validated. */
  readonly text: string;
  readonly errors: readonly ContentError[];
}

const settleMs = 300;

/** Validates the text on the node, debounced. Invalid JSON is not sent. */
export function useVerdict(text: string | undefined, check: ContentCheck): Verdict | undefined {
  const [verdict, setVerdict] = useState<Verdict>();
  useEffect(() => {
    if (text === undefined) return undefined;
    const request = new AbortController();
    const ask = async (): Promise<void> => {
      try {
        setVerdict({ text, errors: await check(text, request.signal) });
      } catch (error) {
        if (request.signal.aborted) return;
        if (!(error instanceof Problem)) throw error;
        // Errors for an earlier text must not block publishing, which validates again anyway.
        setVerdict(error.isTemporary ? undefined : { text, errors: [] });
        if (error.isTemporary) timer = setTimeout(() => void ask(), error.retryAfterMs);
      }
    };
    let timer = setTimeout(() => void ask(), settleMs);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [text, check]);
  return verdict;
}
