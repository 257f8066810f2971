import type { Circuit } from '../../common/resilience/circuit';
import type { Circuits } from '../../common/resilience/circuits';

/**
 * Creates the circuit breaker for the OTLP receiver. It never retries: metrics are cumulative, and the SDK retries
 * spans itself.
 */
export function otlpCircuit(circuits: Circuits, use: 'traces' | 'metrics', timeoutMs: number): Circuit {
  const options = { attempts: 1, failures: 3, cooldownMs: [1_000, 30_000], maxConcurrent: 4, maxQueued: 8 } as const;
  return circuits.add({ to: 'otlp', use, timeoutMs, ...options });
}
