/** The number of generated cases that a test runs: `baseCount`, multiplied by `CASES` if that is set. */
export const cases = (inGate: number): number => inGate * Number(process.env.CASES ?? 1);
