import type { Circuit } from '../common/resilience/circuit';
import type { Circuits } from '../common/resilience/circuits';

/**
 * Creates the circuit breaker for the OTLP receiver. It never retries: metrics are cumulative, and the SDK retries
 * spans itself.
 */
export function otlpCircuit(circuits: Circuits, use: 'traces' | 'metrics', timeoutMs: number): Circuit {
  const bounds = { attempts: 1, failures: 3, restMs: [1_000, 30_000], atOnce: 4, waiting: 8 } as const;
  return circuits.add({ to: 'otlp', use, timeoutMs, ...bounds });
}
