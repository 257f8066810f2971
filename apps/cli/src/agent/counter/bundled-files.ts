import type { CounterFiles } from './counter-directory';

/** scripts/bundle-counters.mjs replaces this module with one that has the files. */
export declare const bundledFiles: CounterFiles;
