import { createContext, use } from 'react';
import type { ApiSchemas } from '../api/client';
import { containsTemplate } from '../json/secret-references';

/** Whether services receive the `$template` values of this version unchanged. The server decides that on each write. */
export const holdsPlainData = ({
  content,
  hasTemplates,
}: Pick<ApiSchemas['ConfigDto'], 'content' | 'hasTemplates'>): boolean =>
  !hasTemplates && containsTemplate(content.text);

/** True within a config that holds plain data. An edit never turns such data into templates, or adds one next to it. */
export const PlainDataContext = createContext(false);
export const useIsPlainData = (): boolean => use(PlainDataContext);
