import { hasCode } from './problem';

/** During a rolling upgrade, an older node rejects parameters it does not know. Retries the request without them. */
export const withNewer = <Parameters extends object, Answer>(
  newer: Parameters,
  ask: (known: Partial<Parameters>) => Promise<Answer>,
): Promise<Answer> =>
  ask(newer).catch((error: unknown) => {
    if (hasCode(error, 'validation-failed')) return ask({});
    throw error;
  });
