import { parseStored } from '@config-guardian/values';
import { toConfigVariables } from '../processes/config-variables';
import { describeOmittedVariables } from '../processes/unsafe-variables';
import type { AgentLog } from './agent-log';
import type { ServedValues } from './served-values';
import type { ServiceVariables } from './service';
import type { ServiceFailures } from './service-failures';
import type { AgentSettings } from './settings/agent-settings';

/** Converts the configs to the service's environment variables, and warns about the fields that it skips. */
export function buildServiceVariables(
  served: ServedValues,
  failures: ServiceFailures,
  { envPolicy, keepEnv }: AgentSettings,
  log: AgentLog,
): ServiceVariables {
  const configs = served.keys().flatMap((key) => {
    const config = served.peek(key);
    return config ? [{ key, content: parseStored(config.text) }] : [];
  });
  const { variables, keyByVariable, invalidNames, tooLong, fieldsWithNul, unsafe, overridden, clashes } =
    toConfigVariables(configs, envPolicy.allowedNames, keepEnv ? process.env : {});
  for (const key of new Set(keyByVariable.values())) failures.markReceived(key, true);
  const describeSkipped = (reason: string, fields: readonly string[]): readonly string[] =>
    fields.length > 0 ? [`Skipped environment variables because ${reason}: ${fields.join(', ')}.`] : [];
  log.warnIfNew('variables', [
    ...describeSkipped('they are already set', overridden),
    ...describeSkipped('their names are invalid', invalidNames),
    ...describeSkipped('they are too long', tooLong),
    ...describeSkipped('they contain a NUL character', fieldsWithNul),
    ...(unsafe.length > 0 ? [describeOmittedVariables(unsafe)] : []),
    ...clashes.map(
      ({ name, firstKey, secondKey }) =>
        `${firstKey} and ${secondKey} both define ${name}. At a start, ${firstKey} wins.`,
    ),
  ]);
  return { variables, keyByVariable, fieldsWithNul, clashes };
}
