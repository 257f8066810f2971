// The Java starter passes the same vectors, so that a service can switch to it without moving data.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonText } from '@config-guardian/values';
import { effectiveProperties, springEnvironment, type SpringPropertySource, type SpringQuery } from './environment';

interface Vectors {
  /** Both are JSON text, which keeps the order of fields and large numbers. */
  readonly properties: readonly { readonly title: string; readonly content: string; readonly properties: string }[];
  readonly sources: readonly (SpringQuery & {
    readonly title: string;
    readonly configs: Readonly<Record<string, object>>;
    readonly sources: readonly string[];
  })[];
}

const vectors = JSON.parse(readFileSync(join(__dirname, 'vectors.json'), 'utf8')) as Vectors;

function describeSource({ name, source }: SpringPropertySource): string {
  const condition = source['spring.config.activate.on-profile'];
  return typeof condition === 'string' ? `${name} if ${condition}` : name;
}

describe('the shared Spring vectors', () => {
  it.each(vectors.properties)('flattens $title', ({ content, properties }) => {
    const configs = new Map([['application', { text: content }]]);
    const environment = springEnvironment(configs, { names: [], profiles: ['default'] });
    expect(jsonText(Object.fromEntries(effectiveProperties(environment)))).toBe(properties);
  });

  it.each(vectors.sources)('$title', (vector) => {
    const configs = new Map(
      Object.entries(vector.configs).map(([key, content]) => [key, { text: JSON.stringify(content) }]),
    );
    expect(springEnvironment(configs, vector).propertySources.map(describeSource)).toEqual(vector.sources);
  });
});
