export type { ConfigSet } from './config-set';
export { compareConsulKeys, consulEntries, entriesOfConfig, sortEntries } from './consul/entries';
export type { ConsulEntry, RenderDocument } from './consul/entries';
export { consulForms, defaultConsulMap, InvalidConsulMap, parseConsulMap } from './consul/key-map';
export type { ConsulForm, ConsulMap, ConsulMapping } from './consul/key-map';
