/**
 * Longer than all the waits of one cluster test together, so that a hang is reported by the specific wait that times
 * out.
 */
jest.setTimeout(3_600_000);
