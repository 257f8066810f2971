/** The number of generated cases that a test runs: `baseCount`, multiplied by `CASES` if that is set. */
export const cases = (baseCount: number): number => baseCount * Number(process.env.CASES ?? 1);

/** The nightly run sets `CASES`. */
export const isNightly = cases(1) > 1;

/** Returns all rows of a test matrix in the nightly run, and otherwise the fixed sample that `isInSample` selects. */
export function sampleUnlessNightly<Row>(
  rows: readonly Row[],
  isInSample: (row: Row, index: number) => boolean,
): readonly Row[] {
  const sample = rows.filter(isInSample);
  if (sample.length === 0 && rows.length > 0) throw new Error('The sample is empty. Select at least one row.');
  return isNightly ? rows : sample;
}
