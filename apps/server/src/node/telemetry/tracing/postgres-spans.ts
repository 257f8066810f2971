import { Client } from 'pg';
import { tracing } from '../../../common/tracing';

type Query = (this: Client, ...parameters: unknown[]) => unknown;

/** Summarizes a statement without its values, as in `SELECT config_revisions`. */
export function summaryOf(text: string): string {
  const verb = /^\s*(\w{1,20})/.exec(text)?.[1]?.toUpperCase() ?? 'QUERY';
  const table = /\b(?:FROM|INTO|UPDATE)\s+"?([a-z_]{1,63})"?/i.exec(text)?.[1];
  return table === undefined ? verb : `${verb} ${table}`;
}

/** Adds a span for each query in a sampled request. Returns a function that removes the instrumentation. */
export function tracePostgres(): () => void {
  const originalQuery = Client.prototype.query as Query;
  const tracingQuery: Query = function (...parameters) {
    const tracer = tracing();
    if (tracer?.active() === undefined) return originalQuery.apply(this, parameters);
    const [queryArgument] = parameters;
    const text =
      typeof queryArgument === 'string' ? queryArgument : (queryArgument as { text?: unknown } | undefined)?.text;
    const summary = summaryOf(typeof text === 'string' ? text : '');
    const attributes = { 'db.system.name': 'postgresql', 'db.query.summary': summary };
    const lastArgument = parameters.at(-1);
    if (typeof lastArgument !== 'function')
      return tracer.inSpan(`postgresql ${summary}`, attributes, () => originalQuery.apply(this, parameters));
    let result: unknown;
    const done = lastArgument as (...outcome: unknown[]) => void;
    void tracer
      .inSpan(`postgresql ${summary}`, attributes, () => {
        return new Promise<void>((resolve, reject) => {
          const onResult = (error: unknown, ...outcome: unknown[]): void => {
            if (error) reject(error as Error);
            else resolve();
            done(error, ...outcome);
          };
          result = originalQuery.apply(this, [...parameters.slice(0, -1), onResult]);
        });
      })
      .catch(() => undefined);
    return result;
  };
  Client.prototype.query = tracingQuery as typeof Client.prototype.query;
  return () => {
    Client.prototype.query = originalQuery as typeof Client.prototype.query;
  };
}
