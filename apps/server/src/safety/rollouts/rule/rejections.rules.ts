// Summarizes why a process could not apply a rollout's candidate. A reason that may quote a secret is withheld from
// users, and ../api/health-reports.ts then shows this summary. It has only the changed configs' keys and the fixed
// sentences below. Clients send no code for a rejection, but their reasons read `KEY: SENTENCE`.
import { listNames } from '../../../common/problems/list-names';
import { withheldFromOwner } from '../../instances/consumer-instances.rules';
import { withheldText } from '../../instances/reason.rules';

/** The patterns match the sentences that the SDKs and the agent write. The first match counts. */
const summaries: readonly (readonly [pattern: RegExp, summary: string])[] = [
  [/^(A listener failed|The handler threw)/, 'A listener failed.'],
  [/^Validation failed/, 'Validation failed.'],
  [/^The parser /, 'The value could not be parsed.'],
  [/^It was deleted/, 'It was deleted, and has no default.'],
  [/^The service was not healthy/, 'The service did not become healthy.'],
  [/ cannot take the change: /, 'A Spring bean could not bind the value.'],
  [/: (failed with exit code|terminated because) /, 'The reload command failed.'],
  [/ exited with code /, 'The service exited.'],
];
const generalSummary = 'The value could not be applied.';

/** `keys` are the configs of the rollout. The summary lists them all if the reason begins with none of them. */
export function summarizeRejection(reason: string, keys: readonly string[]): string {
  const key = keys.find((changedKey) => reason.startsWith(`${changedKey}: `));
  const sentence = key === undefined ? reason : reason.slice(`${key}: `.length);
  return `${key ?? listNames(keys)}: ${summarizeSentence(sentence)}`;
}

/** Returns every text that can replace a withheld reason. Only an exact match proves that no instance has written a part. */
export function listWithheldReasons(keys: readonly string[]): readonly string[] {
  const sentences = [...summaries.map(([, summary]) => summary), generalSummary];
  return [...keys, listNames(keys)]
    .flatMap((subject) => sentences.map((sentence) => `${subject}: ${sentence}`))
    .flatMap((summary) => [`${summary} ${withheldText}`, `${summary} ${withheldFromOwner}`]);
}

function summarizeSentence(sentence: string): string {
  for (const [pattern, summary] of summaries) {
    if (pattern.test(sentence)) return summary;
  }
  return generalSummary;
}
