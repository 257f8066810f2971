import { tokensOf } from '@config-guardian/values';
import { stop } from '../command-line/stopped';
import { hangingIndent } from '../command-line/terminal-text';
import type { Project } from '../projects/find-project';
import type { UsedSecret } from '../secrets/secrets';
import { describePlaceOf } from '../secrets/secrets';

/**
 * Stops where a program would get the name of a secret in place of its value, because people are told no values. A variable
 * that they have set themselves stays, and stands for the member of its name.
 */
export function requireValues(secrets: readonly UsedSecret[], { name }: Project, isMounted: boolean): void {
  const variableOf = ({ pointer }: UsedSecret): string | undefined => tokensOf(pointer)?.[0];
  const missing = secrets.filter((secret) => {
    if (isMounted) return true;
    // Nested values are in no variable.
    return (tokensOf(secret.pointer)?.length ?? 0) < 2 && process.env[variableOf(secret) ?? ''] === undefined;
  });
  const [first] = missing;
  if (!first) return;
  const variable = variableOf(first);
  const [are, own] = missing.length === 1 ? ['is a secret', 'its value'] : ['are secrets', 'their values'];
  stop(
    'failed',
    hangingIndent([
      `${missing.map(describePlaceOf).join(', ')} ${are}. Only services get ${own}: they read with the API key of ${name}.`,
      'To run a program with the values, as a service does: cg agent --safe-env --restart',
      ...(variable === undefined || isMounted
        ? ['Name only configs without secrets.']
        : [`To use a value of your own here, set the variable ${variable} before cg run.`]),
    ]),
  );
}
