import { type Event, parseEvents, YAMLException } from 'js-yaml';
import { maxFileDepth } from '../formats/file-limits';
import { toYamlError } from './explain-error';
import { indentFlows } from './indent-flows';

/** The library also counts a scalar as a level, and one more while it looks for a key. */
export const depthOptions = { maxDepth: maxFileDepth + 2 };

export interface YamlEvents {
  /** The text that the offsets of the events refer to. It has the same lines as the input, but may indent them more. */
  readonly text: string;
  readonly events: readonly Event[];
}

/** Parses the syntax of any number of documents, for readers with other rules than `readYaml`. Throws `YamlSyntaxError`. */
export function parseYamlEvents(input: string): YamlEvents {
  try {
    return { text: input, events: parseEvents(input, depthOptions) };
  } catch (error) {
    if (!(error instanceof YAMLException) || error.reason !== 'deficient indentation') throw toYamlError(error, input);
  }
  const { indented: text } = indentFlows(input);
  try {
    return { text, events: parseEvents(text, depthOptions) };
  } catch (error) {
    throw toYamlError(error, text);
  }
}
