import { JsonText } from '../json/json-text';
import { placesOfSecrets, withTexts } from '../json/secret-references';
import type { Shapes } from './client';
import { api, dataOf } from './client';

export type ContentError = Shapes['ContentErrorDto'];
export type ContentCheck = (text: string, signal: AbortSignal) => Promise<readonly ContentError[]>;

/** Makes error pointers relative to the content instead of the request body, as the form and editor expect. */
const inContent = ({ errors }: Shapes['VerdictDto']): readonly ContentError[] =>
  errors.map((error) => ({ ...error, pointer: error.pointer.replace(/^\/content/, '') }));

export const checkConfig =
  (projectId: string, key: string): ContentCheck =>
  async (text, signal) => {
    const options = { params: { path: { projectId, key } }, body: { content: new JsonText(text) }, signal };
    return inContent(await dataOf(api.POST('/v1/projects/{projectId}/configs/{key}/validate', options)));
  };

/**
 * A schema has no project, so secret references cannot be resolved. They are replaced with placeholder strings, and
 * errors at those paths are ignored.
 */
export const checkBySchema =
  (schemaId: string): ContentCheck =>
  async (text, signal) => {
    const places = placesOfSecrets(text);
    const options = { params: { path: { schemaId } }, body: { content: new JsonText(withTexts(text)) }, signal };
    const errors = inContent(await dataOf(api.POST('/v1/schemas/{schemaId}/validate', options)));
    return errors.filter(({ pointer }) => !places.has(pointer));
  };
