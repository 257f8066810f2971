import fc from 'fast-check';
import type { Slot } from './dense-set';
import { DenseSet } from './dense-set';

describe('DenseSet', () => {
  it('behaves like a Set for any sequence of adds and removes', () => {
    const steps = fc.array(fc.oneof(fc.constant('add' as const), fc.nat(100)), { maxLength: 200 });
    fc.assert(
      fc.property(steps, (all) => {
        const [set, model, places] = [new DenseSet<number>(), new Set<number>(), [] as Slot<number>[]];
        for (const step of all) {
          if (step === 'add') {
            model.add(places.length);
            places.push(set.add(places.length));
          } else if (places.length > 0) {
            // Some slots are removed twice.
            const place = places[step % places.length] as Slot<number>;
            set.remove(place);
            model.delete(place.of);
          }
          expect(set.size).toBe(model.size);
        }
        expect([...set.all()].sort((a, b) => a - b)).toEqual([...model]);
      }),
    );
  });
});
