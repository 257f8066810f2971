import { maxOutcomeNameLength, maxOutcomes } from '../../../../../libs/client/src/signals/signal-source';
import { abortCommand } from '../../terminal/command-error';
import { parseSelectors, type Selector, SelectorError } from '../metrics/selector';

/** Parses the values of `--outcome`. Health reports name each outcome after its metric. */
export function parseOutcomes(texts: readonly string[], source: string): readonly Selector[] {
  const selectors = texts.flatMap((text) => parseOrAbort(text, source));
  if (selectors.length > maxOutcomes)
    abortCommand('failed', `${source} takes at most ${maxOutcomes} counters, not ${selectors.length}.`);
  const seen = new Set<string>();
  for (const { metric } of selectors) {
    if (metric.length > maxOutcomeNameLength)
      abortCommand(
        'failed',
        `${source} takes metric names of up to ${maxOutcomeNameLength} characters, not ${metric}.`,
      );
    if (seen.has(metric))
      abortCommand(
        'failed',
        `${source} names ${metric} twice. Use one selector, as in ${metric}{result=~"error|timeout"}`,
      );
    seen.add(metric);
  }
  return selectors;
}

function parseOrAbort(text: string, source: string): readonly Selector[] {
  try {
    return parseSelectors(text);
  } catch (error) {
    if (!(error instanceof SelectorError)) throw error;
    return abortCommand(
      'failed',
      `${source}: ${error.message} of '${text}'. Use a selector such as 'jobs_total{result="error"}'.`,
    );
  }
}
