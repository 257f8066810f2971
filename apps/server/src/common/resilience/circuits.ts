import { Injectable } from '@nestjs/common';
import type { CircuitOptions } from './circuit';
import { Circuit } from './circuit';

/** The registry of the node's circuits, for metrics and logs. */
@Injectable()
export class Circuits {
  readonly #circuits: Circuit[] = [];

  get all(): readonly Circuit[] {
    return this.#circuits;
  }

  add(options: CircuitOptions): Circuit {
    const circuit = new Circuit(options);
    this.#circuits.push(circuit);
    return circuit;
  }
}
