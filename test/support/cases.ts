/** The number of generated cases that a test runs: `baseCount`, multiplied by `CASES` if that is set. */
export const cases = (baseCount: number): number => baseCount * Number(process.env.CASES ?? 1);
