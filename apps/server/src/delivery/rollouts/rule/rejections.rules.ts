// Summarizes why a process rejected a change, for cases in which its own text must not be shown because it may quote a
// secret. The summary has only the changed configs' keys and the fixed sentences below. Clients send no code for a
// rejection, but their reasons read `KEY: SENTENCE`.
import { listNames } from '../../../common/problems/list-names';

/** The first match counts. */
const kinds: readonly (readonly [pattern: RegExp, summary: string])[] = [
  [/^(A listener failed|The handler threw)/, 'A listener failed.'],
  [/^Validation failed/, 'Validation failed.'],
  [/^The parser /, 'The value could not be parsed.'],
  [/^It was deleted/, 'It was deleted, and has no default.'],
  [/^The service was not healthy/, 'The service did not become healthy.'],
  [/ cannot take the change: /, 'A Spring bean could not bind the value.'],
  [/: (failed with exit code|terminated because) /, 'The reload command failed.'],
  [/ exited with code /, 'The service exited.'],
];

export function summarizeRejection(reason: string, keys: readonly string[]): string {
  const key = keys.find((changedKey) => reason.startsWith(`${changedKey}: `));
  const sentence = key === undefined ? reason : reason.slice(`${key}: `.length);
  return `${key ?? listNames(keys)}: ${summarizeSentence(sentence)}`;
}

function summarizeSentence(sentence: string): string {
  for (const [pattern, summary] of kinds) {
    if (pattern.test(sentence)) return summary;
  }
  return 'The value could not be applied.';
}
