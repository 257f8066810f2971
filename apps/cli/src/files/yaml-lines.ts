import { type Event, EVENT_ID, getScalarValue } from 'js-yaml';
import { parseYamlEvents } from '@config-guardian/values/yaml';
import { indexLineStarts, type LineFinder } from './file-format';

interface Location {
  /** The offset of a field's key, or else of the value. Negative for an empty value. */
  readonly offset: number;
  /** By field name or item index. */
  readonly children?: ReadonlyMap<string, Location>;
}

/** A value that comes from an alias is located at the alias. */
export function indexYamlLines(input: string): LineFinder {
  const { text, events } = parseYamlEvents(input);
  const root = locateDocument(text, events);
  const lineAt = indexLineStarts(text);
  return (tokens) => {
    let location = root;
    for (const token of tokens) {
      const child = location.children?.get(token);
      if (!child || child.offset < 0) break;
      location = child;
    }
    return lineAt(location.offset);
  };
}

function locateDocument(text: string, events: readonly Event[]): Location {
  // The first event starts the document.
  let position = 1;
  const locateNode = (): Location => {
    const event = events[position++];
    if (event?.type === EVENT_ID.SCALAR) return { offset: event.valueStart };
    if (event?.type === EVENT_ID.ALIAS) return { offset: event.anchorStart };
    if (event?.type !== EVENT_ID.SEQUENCE && event?.type !== EVENT_ID.MAPPING) return { offset: 0 };
    const children = new Map<string, Location>();
    for (let first = events[position]; first && first.type !== EVENT_ID.POP; first = events[position]) {
      const itemOrKey = locateNode();
      if (event.type === EVENT_ID.SEQUENCE) {
        children.set(String(children.size), itemOrKey);
        continue;
      }
      const value = locateNode();
      if (first.type === EVENT_ID.SCALAR && first.valueStart >= 0)
        children.set(getScalarValue(text, first), { ...value, offset: itemOrKey.offset });
    }
    position++;
    return { offset: event.start, children };
  };
  return locateNode();
}
