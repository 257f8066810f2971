import { setFlagsFromString } from 'node:v8';

/**
 * V8 allocates objects directly in the old generation if earlier ones from the same line of code lived long. Requests
 * that wait for a commit trigger this. A dead old object then keeps its whole request alive until a major collection,
 * which confirms V8's guess, so minor collections would go on copying every request.
 */
export function disablePretenuring(): void {
  setFlagsFromString('--no-allocation-site-pretenuring');
}
