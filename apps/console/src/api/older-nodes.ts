import { hasCode } from './problem';

/** During a rolling upgrade, an older node rejects parameters it does not know. Retries the request without them. */
export const withParamFallback = <Parameters extends object, Result>(
  newParams: Parameters,
  send: (params: Partial<Parameters>) => Promise<Result>,
): Promise<Result> =>
  send(newParams).catch((error: unknown) => {
    if (hasCode(error, 'validation-failed')) return send({});
    throw error;
  });
