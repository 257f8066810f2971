/** value = ± 0.digits × 10^exponent. `digits` has no leading or trailing zeros. Zero has no digits and no sign. */
export interface Decimal {
  readonly negative: boolean;
  readonly digits: string;
  readonly exponent: bigint;
}

/** Parses a JSON number exactly. The exponent is never expanded: 1e999999999 has one digit. */
export function decimalOf(token: string): Decimal {
  const negative = token.startsWith('-');
  const exponentIndex = token.search(/[eE]/);
  const mantissa = token.slice(negative ? 1 : 0, exponentIndex < 0 ? undefined : exponentIndex);
  const point = mantissa.indexOf('.');
  const whole = point < 0 ? mantissa : mantissa.slice(0, point);
  const allDigits = point < 0 ? whole : whole + mantissa.slice(point + 1);
  let first = 0;
  while (first < allDigits.length && allDigits[first] === '0') first++;
  let end = allDigits.length;
  while (end > first && allDigits[end - 1] === '0') end--;
  if (first === end) return { negative: false, digits: '', exponent: 0n };
  const exponent =
    (exponentIndex < 0 ? 0n : BigInt(token.slice(exponentIndex + 1).replace('+', ''))) + BigInt(whole.length - first);
  return { negative, digits: allDigits.slice(first, end), exponent };
}

/** A comparator: returns a negative number, zero or a positive number. */
export function compareDecimals(a: Decimal, b: Decimal): number {
  const [sign, otherSign] = [signOf(a), signOf(b)];
  if (sign !== otherSign) return sign - otherSign;
  if (a.exponent !== b.exponent) return a.exponent > b.exponent ? sign : -sign;
  if (a.digits === b.digits) return 0;
  return a.digits > b.digits ? sign : -sign;
}

export const isIntegerDecimal = ({ digits, exponent }: Decimal): boolean => exponent >= BigInt(digits.length);

/** Whether `value` is an integer multiple of `divisor`, which must not be zero. */
export function isMultiple(value: Decimal, divisor: Decimal): boolean {
  if (value.digits === '') return true;
  const [dividend, factor] = [BigInt(value.digits), BigInt(divisor.digits)];
  // Scale both to integers: value = dividend × 10^shift, in units of the divisor's last digit.
  const shift = value.exponent - BigInt(value.digits.length) - (divisor.exponent - BigInt(divisor.digits.length));
  // The digits never end in zero, so no power of ten divides them.
  if (shift < 0n) return false;
  return (dividend * powerOfTen(shift, factor)) % factor === 0n;
}

/** 10^exponent modulo `modulus`, by squaring. */
function powerOfTen(exponent: bigint, modulus: bigint): bigint {
  let [power, base] = [1n, 10n % modulus];
  for (let remaining = exponent; remaining > 0n; remaining >>= 1n) {
    if (remaining & 1n) power = (power * base) % modulus;
    base = (base * base) % modulus;
  }
  return power;
}

const signOf = ({ digits, negative }: Decimal): -1 | 0 | 1 => (digits === '' ? 0 : negative ? -1 : 1);

/** The canonical text of a value: plain digits if there are few, otherwise with an exponent. */
export function decimalText({ negative, digits, exponent }: Decimal): string {
  const sign = negative ? '-' : '';
  if (digits === '') return '0';
  if (exponent > 40n || exponent < -5n) {
    const fraction = digits.length > 1 ? `.${digits.slice(1)}` : '';
    return `${sign}${digits[0]}${fraction}e${exponent - 1n}`;
  }
  const point = Number(exponent);
  if (point <= 0) return `${sign}0.${'0'.repeat(-point)}${digits}`;
  const whole = digits.slice(0, point).padEnd(point, '0');
  return digits.length > point ? `${sign}${whole}.${digits.slice(point)}` : sign + whole;
}

/** Whether a JSON number keeps its value in JavaScript: 1.0, 1E2 and -0 do, 9007199254740993 and 1e400 do not. */
export function isExactNumber(token: string): boolean {
  const value = Number(token);
  if (!Number.isFinite(value)) return false;
  // Zero, or too small for a double. Checked without computing the decimal, whose exponent may have very many digits.
  if (value === 0) return !/^[^eE]*[1-9]/.test(token);
  return compareDecimals(decimalOf(token), decimalOf(String(value))) === 0;
}
