// The errors of the server's write policy. They reject a valid change because of how or when it is made.
import type { ApiSchemas } from './api-schemas';

type InputError = ApiSchemas['InputErrorDto'];

/** Whether a dry run reports this error only because it describes a direct write. It still returns the diff. */
export const isDirectWriteError = ({ keyword = '' }: InputError): boolean =>
  ['approval-required', 'stages-required', 'rollout-running'].includes(keyword);

/** The server names an API field together with its flag, as in `"confirm": true (cg: --confirm)`. Keeps only the flag. */
export const withFlagNames = (message: string): string =>
  message.replace(/"\w+"(?:: true)? \(cg: (--[a-z-]+)\)/g, '$1');

/** Returns the error's message, with advice for users of `cg`. */
export function errorMessage({ keyword, message, cause, rolloutId }: InputError): string {
  if (cause && keyword === 'stages-required')
    return `${cause} Use --stages to roll it out in these stages, or --emergency "REASON" to skip them. Temporary updates (--until) are not possible in this project.`;
  if (cause && rolloutId)
    return `${cause} Wait until it finishes, or halt it with \`cg rollout halt ${rolloutId.slice(0, 8)}\`. --emergency "REASON" halts it and applies the change.`;
  return withFlagNames(message);
}
