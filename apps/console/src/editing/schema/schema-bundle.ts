import { queryOptions } from '@tanstack/react-query';
import type { JsonSchema } from 'json-schema-library';
import { api, dataOf } from '../../api/client';
import { queryClient, schemaQuery } from '../../api/queries';
import { findRoundedIntegers } from '../../json/json-text';

/**
 * A parsed schema plus all the schemas it references, used for labels, hints and completions. Validation is left to the
 * node.
 */
export interface SchemaBundle {
  readonly root: JsonSchema | boolean;
  readonly referencedSchemas: readonly { readonly uri: string; readonly schema: JsonSchema | boolean }[];
  /** The exact source text of integers that JavaScript rounds, keyed by the rounded value. */
  readonly exactIntegers?: ReadonlyMap<number, string>;
  /** Identifies the stored versions that it consists of. */
  readonly revision?: string;
}

/** Keywords that describe a value without constraining it. */
const annotations = new Set(['$schema', '$id', '$comment', 'title', 'description', 'default', 'examples']);

/** Whether the schema accepts every value. */
export const acceptsAnything = ({ root }: Pick<SchemaBundle, 'root'>): boolean =>
  root === true || (root !== false && Object.keys(root).every((keyword) => annotations.has(keyword)));

export const schemaBundleQuery = (schemaId: string) =>
  queryOptions({
    queryKey: ['schema', schemaId, 'bundle'],
    // An unchanged bundle keeps its identity, so that a refetch does not rebuild the form.
    structuralSharing: (previous, next) =>
      (previous as SchemaBundle | undefined)?.revision === (next as SchemaBundle).revision ? previous : next,
    queryFn: async (): Promise<SchemaBundle> => {
      const loaded = new Map<string, SchemaBundle['referencedSchemas'][number]>();
      const exactIntegers = new Map<number, string>();
      const versions = new Set<string>();
      const visit = async (id: string): Promise<void> => {
        if (loaded.has(id)) return;
        // No abort signal, because other callers may be waiting for the same schema.
        const fetchedSchema = await dataOf(api.GET('/v1/schemas/{schemaId}', { params: { path: { schemaId: id } } }));
        queryClient.setQueryData(schemaQuery(id).queryKey, fetchedSchema);
        const { schemaUri, version, content, references } = fetchedSchema;
        versions.add(`${id} ${version}`);
        loaded.set(id, { uri: schemaUri ?? '', schema: JSON.parse(content.text) as JsonSchema });
        for (const [value, token] of findRoundedIntegers(content.text)) exactIntegers.set(value, token);
        await Promise.all(references.map((reference) => visit(reference.schemaId)));
      };
      await visit(schemaId);
      const [root, ...referencedSchemas] = loaded.values();
      return {
        root: root?.schema ?? true,
        referencedSchemas: referencedSchemas.filter(({ uri }) => uri !== ''),
        exactIntegers,
        revision: [...versions].sort().join(),
      };
    },
  });
