import { require } from './violation';

/**
 * Checks that reads are linearizable. All members apply the same history, so a log index identifies what a read saw.
 * That index must not be lower than any write acknowledged, or any read completed, before the read began.
 */
export class ReadOrder {
  private visibleIndex = 0;
  checked = 0;

  writeAcknowledged(index: number): void {
    if (index > this.visibleIndex) this.visibleIndex = index;
  }

  /** The lowest index that a read starting now may see. */
  begin(): number {
    return this.visibleIndex;
  }

  end(floor: number, readIndex: number, memberId: string): void {
    this.checked++;
    require(readIndex >= floor, 'Linearizable Reads', () =>
      `a read on ${memberId} saw the state at ${readIndex}; ${floor} was visible before it began`);
    if (readIndex > this.visibleIndex) this.visibleIndex = readIndex;
  }
}
