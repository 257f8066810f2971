import { tokensOf } from '@config-guardian/values';
import { stop } from '../command-line/command-error';
import { hangingIndent } from '../command-line/terminal-text';
import type { Project } from '../projects/find-project';
import type { SecretReference } from '../secrets/secrets';
import { formatReferencePath } from '../secrets/secrets';

/**
 * Fails if the program would get an unresolved secret reference, because users cannot read secret values. A variable
 * that the user has already set replaces the field of the same name.
 */
export function requireSecretValues(secrets: readonly SecretReference[], { name }: Project, isMounted: boolean): void {
  const variableOf = ({ pointer }: SecretReference): string | undefined => tokensOf(pointer)?.[0];
  const missing = secrets.filter((secret) => {
    if (isMounted) return true;
    // Nested values do not become variables.
    return (tokensOf(secret.pointer)?.length ?? 0) < 2 && process.env[variableOf(secret) ?? ''] === undefined;
  });
  const [first] = missing;
  if (!first) return;
  const variable = variableOf(first);
  const [predicate, valuePhrase] =
    missing.length === 1 ? ['is a secret', 'its value'] : ['are secrets', 'their values'];
  stop(
    'failed',
    hangingIndent([
      `${missing.map(formatReferencePath).join(', ')} ${predicate}. Only services can read ${valuePhrase}, using the API key of ${name}.`,
      'To run a program with secrets resolved, use the agent: cg agent --safe-env --restart',
      ...(variable === undefined || isMounted
        ? ['Or select only configs without secrets.']
        : [`To use your own value, set the variable ${variable} before running cg run.`]),
    ]),
  );
}
