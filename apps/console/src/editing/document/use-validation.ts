import { useEffect, useState } from 'react';
import type { ContentCheck, ContentError } from '../../api/content-check';
import { Problem } from '../../api/problem';

export interface ValidationResult {
  /** The text that was validated. */
  readonly text: string;
  readonly errors: readonly ContentError[];
}

const debounceMs = 300;

/** Validates the text on the node, debounced. Invalid JSON is not sent. */
export function useValidation(text: string | undefined, check: ContentCheck): ValidationResult | undefined {
  const [result, setResult] = useState<ValidationResult>();
  useEffect(() => {
    if (text === undefined) return undefined;
    const request = new AbortController();
    const validate = async (): Promise<void> => {
      try {
        setResult({ text, errors: await check(text, request.signal) });
      } catch (error) {
        if (request.signal.aborted) return;
        if (!(error instanceof Problem)) throw error;
        // Drop the errors of the previous text so that they do not block publishing. The node validates again on
        // publish.
        setResult(error.isTemporary ? undefined : { text, errors: [] });
        if (error.isTemporary) timer = setTimeout(() => void validate(), error.retryAfterMs);
      }
    };
    let timer = setTimeout(() => void validate(), debounceMs);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [text, check]);
  return result;
}
