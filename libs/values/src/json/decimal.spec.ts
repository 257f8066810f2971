import * as fc from 'fast-check';
import { compareDecimals, decimalOf, decimalText, isExactNumber, isMultiple, isIntegerDecimal } from './decimal';

const number = fc
  .tuple(fc.bigInt({ min: -(10n ** 25n), max: 10n ** 25n }), fc.integer({ min: -30, max: 30 }))
  .map(([digits, exponent]) => ({ token: `${digits}e${exponent}`, scaled: digits * 10n ** BigInt(exponent + 30) }));

describe('decimals', () => {
  it('compare like the corresponding scaled integers', async () => {
    await fc.assert(
      fc.property(number, number, (one, other) => {
        const expected = one.scaled < other.scaled ? -1 : one.scaled > other.scaled ? 1 : 0;
        expect(Math.sign(compareDecimals(decimalOf(one.token), decimalOf(other.token)))).toBe(expected);
      }),
    );
  });

  it('are multiples exactly when the scaled integers are', async () => {
    await fc.assert(
      fc.property(number, fc.integer({ min: -50, max: 50 }), number, (divisor, factor, other) => {
        fc.pre(divisor.scaled !== 0n);
        const [digits = '', exponent = ''] = divisor.token.split('e');
        const product = decimalOf(`${BigInt(digits) * BigInt(factor)}e${exponent}`);
        expect(isMultiple(product, decimalOf(divisor.token))).toBe(true);
        const expected = other.scaled % divisor.scaled === 0n;
        expect(isMultiple(decimalOf(other.token), decimalOf(divisor.token))).toBe(expected);
      }),
    );
  });

  it('have one text per value, which parses back to the same value', async () => {
    await fc.assert(
      fc.property(number, ({ token, scaled }) => {
        const text = decimalText(decimalOf(token));
        expect(compareDecimals(decimalOf(text), decimalOf(token))).toBe(0);
        expect(decimalText(decimalOf(`${scaled}e-30`))).toBe(text);
      }),
    );
  });

  it.each([
    ['9223372036854775807', '9223372036854775807'],
    ['0.69999999999999996', '0.69999999999999996'],
    ['1200e998', '1.2e1001'],
    ['-0.0', '0'],
  ])('prints %s as %s', (token, text) => expect(decimalText(decimalOf(token))).toBe(text));

  it('never expands an exponent', () => {
    const huge = decimalOf('1e999999999');
    expect(huge.digits).toBe('1');
    expect(isIntegerDecimal(huge)).toBe(true);
    expect(isMultiple(huge, decimalOf('7'))).toBe(false);
    expect(isMultiple(huge, decimalOf('0.25'))).toBe(true);
    expect(compareDecimals(huge, decimalOf('1e1000000000000000000000'))).toBeLessThan(0);
  });

  it.each([
    ['1.0', true],
    ['1E2', true],
    ['5e-324', true],
    ['9007199254740993', false],
    ['1e400', false],
    ['1e-400', false],
    ['-0.0', true],
    ['0e-400', true],
  ])('detects whether a double can represent %s exactly', (token, isExact) =>
    expect(isExactNumber(token)).toBe(isExact),
  );

  it('detects underflow without parsing a huge exponent', () => {
    const bigIntSpy = jest.spyOn(globalThis, 'BigInt');
    const isExact = isExactNumber(`1e-${'9'.repeat(1_000)}`);
    const bigIntCalls = bigIntSpy.mock.calls.length;
    bigIntSpy.mockRestore();
    expect([isExact, bigIntCalls]).toEqual([false, 0]);
  });
});
