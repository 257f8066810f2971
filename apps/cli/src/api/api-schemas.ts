import type { components } from './api-types';

/** The request and response bodies of the API, generated from openapi/openapi.yaml by scripts/write-api-types.mjs. */
export type ApiSchemas = components['schemas'];

/** Makes fields of a response optional, for fields that only some of its variants have. */
export type WithOptional<Body, Field extends keyof Body> = Omit<Body, Field> & Partial<Pick<Body, Field>>;

/** One page of a list. All lists of the API have this shape. */
export type Page<Item> = Omit<ApiSchemas['PageOfProjectDto'], 'items'> & { readonly items: readonly Item[] };
