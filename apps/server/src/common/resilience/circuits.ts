import { Injectable } from '@nestjs/common';
import { Circuit, type CircuitOptions } from './circuit';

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
