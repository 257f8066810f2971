import * as fc from 'fast-check';
import { DenseSet, type Slot } from './dense-set';

describe('DenseSet', () => {
  it('behaves like a Set for any sequence of adds and removes', async () => {
    const steps = fc.array(fc.oneof(fc.constant('add' as const), fc.nat(100)), { maxLength: 200 });
    await fc.assert(
      fc.property(steps, (operations) => {
        const [set, model, slots] = [new DenseSet<number>(), new Set<number>(), [] as Slot<number>[]];
        for (const step of operations) {
          if (step === 'add') {
            model.add(slots.length);
            slots.push(set.add(slots.length));
          } else if (slots.length > 0) {
            // Some slots are removed twice.
            const slot = slots[step % slots.length] as Slot<number>;
            set.remove(slot);
            model.delete(slot.item);
          }
          expect(set.size).toBe(model.size);
        }
        expect([...set.all()].sort((a, b) => a - b)).toEqual([...model]);
      }),
    );
  });
});
