import { createContext, use } from 'react';

/** True within a config that holds plain data. An edit never turns such data into templates, or adds one next to it. */
export const PlainDataContext = createContext(false);
export const useIsPlainData = (): boolean => use(PlainDataContext);
