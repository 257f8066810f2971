import * as fc from 'fast-check';
import { parseBatch, packCommands, unpackCommands } from './batch';

describe('batch encoding', () => {
  it('round-trips any commands', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 300 })), (commands) => {
        const unpacked = unpackCommands(packCommands(commands));
        expect(unpacked.map((command) => Buffer.from(command))).toEqual(
          commands.map((command) => Buffer.from(command)),
        );
      }),
    );
  });

  it('rejects data that is truncated or has the wrong number of commands', () => {
    const packed = packCommands([Buffer.from('one'), Buffer.from('two')]);
    expect(() => unpackCommands(packed.subarray(0, -1))).toThrow('ends at byte 14 of 13');
    const row = ['7', '7', '1', '0', '1', '0', `\\x${packed.toString('hex')}`];
    expect(() => parseBatch(row)).toThrow('2 commands for indexes 7 to 7');
  });
});
