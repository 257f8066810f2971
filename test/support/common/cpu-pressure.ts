import { readFileSync } from 'node:fs';

/**
 * Returns the total time since boot during which some process was waiting for a CPU. Subtract it from a measured
 * duration to discount unrelated load. Always 0 on systems that do not report CPU pressure.
 */
export function cpuStallTimeMs(): number {
  try {
    return Number(/^some .*total=(\d+)/.exec(readFileSync('/proc/pressure/cpu', 'utf8'))?.[1]) / 1_000;
  } catch {
    return 0;
  }
}
