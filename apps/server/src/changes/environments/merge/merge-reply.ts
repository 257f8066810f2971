import { inBatches } from '../../../common/batches';
import { defineJobs } from '../../../common/threads/jobs';
import { mapInSlices } from '../../../common/time-slicer';
import { findShared, type MergedTexts, type MergeRequest, mergeTexts, type OverrideText } from './merge-texts';

/**
 * A merge result as sent by the worker thread. The overrides are sent as batches of JSON, because receiving 100,000
 * objects in one message would block the main thread for 100 ms.
 */
export interface MergeReply extends Pick<MergedTexts, 'content' | 'unmerged'> {
  readonly keptOverrides: readonly string[];
  readonly removedOverrides: readonly string[];
}

export const batchOverrides = (overrides: readonly OverrideText[]): readonly (readonly OverrideText[])[] => [
  ...inBatches(overrides, { items: 1_000, size: Infinity }, () => 0),
];

const encode = (overrides: readonly OverrideText[]): readonly string[] =>
  batchOverrides(overrides).map((batch) => JSON.stringify(batch));

const decode = async (batches: readonly string[]): Promise<readonly OverrideText[]> =>
  (await mapInSlices(batches, (batch) => JSON.parse(batch) as readonly OverrideText[])).flat();

export const encodeReply = ({ keptOverrides, removedOverrides, ...rest }: MergedTexts): MergeReply => ({
  ...rest,
  keptOverrides: encode(keptOverrides),
  removedOverrides: encode(removedOverrides),
});

const mergeToReply = (request: MergeRequest): MergeReply => encodeReply(mergeTexts(request));

export const decodeReply = async ({ keptOverrides, removedOverrides, ...rest }: MergeReply): Promise<MergedTexts> => ({
  ...rest,
  keptOverrides: await decode(keptOverrides),
  removedOverrides: await decode(removedOverrides),
});

export const mergeJobs = defineJobs(__filename, { mergeToReply, findShared });

/** Like `mergeTexts`, but merges large contents in a worker thread. */
export const runMerge = async (request: MergeRequest): Promise<MergedTexts> =>
  decodeReply(await mergeJobs.mergeToReply(request));
