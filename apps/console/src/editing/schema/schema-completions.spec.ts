import { compileBundle } from './subschema';
import { tooltipAt, completionsAt } from './schema-completions';

const subschema = compileBundle({
  root: {
    type: 'object',
    required: ['pool'],
    properties: {
      port: { type: 'integer', minimum: 1, maximum: 65535, title: 'Port', description: 'Where it listens' },
      mode: { $ref: '#/$defs/mode' },
      pool: { type: 'object', required: ['max'], properties: { max: { default: 5 }, isFair: { type: 'boolean' } } },
      limit: { anyOf: [{ type: 'null' }, { enum: [10, 20] }] },
    },
    if: { properties: { mode: { const: 'safe' } }, required: ['mode'] },
    then: { properties: { backup: { type: 'string' } } },
    $defs: { mode: { enum: ['fast', 'safe'] } },
  },
  referencedSchemas: [],
});

/** `|` marks the cursor. */
const complete = (marked: string) => {
  const cursor = marked.indexOf('|');
  const text = marked.replace('|', '');
  const completions = completionsAt(subschema, text, cursor);
  const apply = (label: string): string | undefined => {
    const option = completions?.options.find((each) => each.label === label);
    if (!completions || !option) return undefined;
    const [from, to] = option.selection;
    const inserted = `${option.text.slice(0, from)}<${option.text.slice(from, to)}>${option.text.slice(to)}`;
    return text.slice(0, completions.from) + inserted + text.slice(completions.to);
  };
  return { labels: completions?.options.map(({ label }) => label), apply };
};

describe('completionsAt', () => {
  it('suggests the missing fields, each with a selected initial value', () => {
    expect(complete('{"port": 1, |}').labels).toEqual(['mode', 'pool', 'limit']);
    expect(complete('{"port": 1, "|" "mode": "fast", "limit": 10}').labels).toEqual(['pool']);
    expect(complete('{|}').apply('port')).toBe('{"port": <1>}');
    expect(complete('{\n  |\n  "port": 1}').apply('pool')).toBe('{\n  "pool": {\n    "max": 5\n  }<>,\n  "port": 1}');
  });

  it('replaces the typed prefix, with or without a quotation mark', () => {
    expect(complete('{po|}').apply('pool')).toContain('{"pool": ');
    expect(complete('{"po|}').labels).toEqual(['port', 'pool']);
    expect(complete('{"po|": 5}').apply('port')).toBe('{"port"<>: 5}');
  });

  it('suggests the allowed or mentioned values in a value position', () => {
    expect(complete('{"mode": |}').labels).toEqual(['fast', 'safe']);
    expect(complete('{"mode": "f|"}').apply('fast')).toBe('{"mode": "fast"<>}');
    expect(complete('{"limit": |}').labels).toEqual(['10', '20', 'null']);
    expect(complete('{"pool": {"isFair": tr|}}').apply('true')).toBe('{"pool": {"isFair": true<>}}');
    expect(complete('{"port": 1 |}').labels).toBeUndefined();
  });

  it('takes the existing content into account', () => {
    expect(complete('{"mode": "safe", "b|"}').labels).toEqual(['backup']);
    expect(complete('{"mode": "fast", "b|"}').labels).toBeUndefined();
  });
});

describe('tooltipAt', () => {
  const text = '{"port": 80, "pool": {"max": 5}, "other": 1}';
  it.each([
    ['port', 'Port\nWhere it listens\nan integer from 1 to 65535'],
    ['80', 'Port\nWhere it listens\nan integer from 1 to 65535'],
    ['max', 'default: 5'],
    ['other', undefined],
  ])('%s', (word, expected) => {
    expect(tooltipAt(subschema, text, text.indexOf(word) + 1)).toBe(expected);
  });
});
