// Arithmetic on words of 256 bits. A word is an address in memory, where four u64 lie, the lowest first.

/** Operands of `divide`, which has digits of 32 bits, and one more than the longest product. */
const DIVIDEND: usize = memory.data(96, 16);
const DIVISOR: usize = memory.data(64, 16);
const QUOTIENT: usize = memory.data(96, 16);
/** Results that may not overwrite their operands yet. */
const PRODUCT: usize = memory.data(96, 16);
const LEFT: usize = memory.data(32, 16);
const RIGHT: usize = memory.data(32, 16);
/** A word between two others, for shifts. */
const SHIFTED: usize = memory.data(96, 16);

export function setWord(to: usize, a: u64, b: u64, c: u64, d: u64): void {
  store<u64>(to, a);
  store<u64>(to, b, 8);
  store<u64>(to, c, 16);
  store<u64>(to, d, 24);
}

export function setNumber(to: usize, value: u64): void {
  setWord(to, value, 0, 0, 0);
}

export function copyWord(to: usize, from: usize): void {
  setWord(to, load<u64>(from), load<u64>(from, 8), load<u64>(from, 16), load<u64>(from, 24));
}

/** Copies a word and reverses its bytes: the EVM's memory, calldata and code are big-endian. */
export function copyReversed(to: usize, from: usize): void {
  setWord(
    to,
    bswap<u64>(load<u64>(from, 24)),
    bswap<u64>(load<u64>(from, 16)),
    bswap<u64>(load<u64>(from, 8)),
    bswap<u64>(load<u64>(from)),
  );
}

/** Reads the `size` bytes after a PUSH, which may be 1 to 32. */
export function readPushed(to: usize, from: usize, size: usize): void {
  setNumber(to, 0);
  while (size >= 8) {
    size -= 8;
    store<u64>(to, bswap<u64>(load<u64>(from + size)));
    to += 8;
  }
  if (size != 0) store<u64>(to, bswap<u64>(load<u64>(from)) >> ((8 - size) << 3));
}

function fitsU64(at: usize): bool {
  return (load<u64>(at, 8) | load<u64>(at, 16) | load<u64>(at, 24)) == 0;
}

export function isZero(at: usize): bool {
  return (load<u64>(at) | load<u64>(at, 8) | load<u64>(at, 16) | load<u64>(at, 24)) == 0;
}

/** Returns a word as an offset or size: 2^32 for all larger ones, which is beyond everything that gas can pay for. */
export function offsetOf(at: usize): u64 {
  return fitsU64(at) && load<u64>(at) <= 0xffffffff ? load<u64>(at) : 0x100000000;
}

export function isEqual(a: usize, b: usize): bool {
  const difference =
    (load<u64>(a) ^ load<u64>(b)) |
    (load<u64>(a, 8) ^ load<u64>(b, 8)) |
    (load<u64>(a, 16) ^ load<u64>(b, 16)) |
    (load<u64>(a, 24) ^ load<u64>(b, 24));
  return difference == 0;
}

export function isLess(a: usize, b: usize): bool {
  if (load<u64>(a, 24) != load<u64>(b, 24)) return load<u64>(a, 24) < load<u64>(b, 24);
  if (load<u64>(a, 16) != load<u64>(b, 16)) return load<u64>(a, 16) < load<u64>(b, 16);
  if (load<u64>(a, 8) != load<u64>(b, 8)) return load<u64>(a, 8) < load<u64>(b, 8);
  return load<u64>(a) < load<u64>(b);
}

export function isNegative(at: usize): bool {
  return load<i64>(at, 24) < 0;
}

export function isLessSigned(a: usize, b: usize): bool {
  return isNegative(a) == isNegative(b) ? isLess(a, b) : isNegative(a);
}

/** Adds two words and returns the carry. */
export function add(to: usize, a: usize, b: usize): u64 {
  const sum0 = load<u64>(a) + load<u64>(b);
  let carry = u64(sum0 < load<u64>(a));
  const part1 = load<u64>(a, 8) + load<u64>(b, 8);
  const sum1 = part1 + carry;
  carry = u64(part1 < load<u64>(a, 8)) | u64(sum1 < part1);
  const part2 = load<u64>(a, 16) + load<u64>(b, 16);
  const sum2 = part2 + carry;
  carry = u64(part2 < load<u64>(a, 16)) | u64(sum2 < part2);
  const part3 = load<u64>(a, 24) + load<u64>(b, 24);
  const sum3 = part3 + carry;
  carry = u64(part3 < load<u64>(a, 24)) | u64(sum3 < part3);
  setWord(to, sum0, sum1, sum2, sum3);
  return carry;
}

export function subtract(to: usize, a: usize, b: usize): void {
  const a1 = load<u64>(a, 8);
  const a2 = load<u64>(a, 16);
  const b1 = load<u64>(b, 8);
  const b2 = load<u64>(b, 16);
  const borrow0 = u64(load<u64>(a) < load<u64>(b));
  const borrow1 = u64(a1 < b1) | (u64(a1 == b1) & borrow0);
  const borrow2 = u64(a2 < b2) | (u64(a2 == b2) & borrow1);
  const d0 = load<u64>(a) - load<u64>(b);
  setWord(to, d0, a1 - b1 - borrow0, a2 - b2 - borrow1, load<u64>(a, 24) - load<u64>(b, 24) - borrow2);
}

function negate(at: usize): void {
  const a = ~load<u64>(at) + 1;
  let carry = u64(a == 0);
  const b = ~load<u64>(at, 8) + carry;
  carry &= u64(b == 0);
  const c = ~load<u64>(at, 16) + carry;
  carry &= u64(c == 0);
  setWord(at, a, b, c, ~load<u64>(at, 24) + carry);
}

/** Writes the product of 512 bits, by digits of 32 bits. Unrolled: gas buys more of this than of anything else. */
function multiplyFully(to: usize, a: usize, b: usize): void {
  setNumber(to, 0);
  setNumber(to + 32, 0);
  for (let i: usize = 0; i < 32; i += 4) {
    const digit = <u64>load<u32>(a + i);
    if (digit == 0) continue;
    const at = to + i;
    let sum = digit * <u64>load<u32>(b, 0) + <u64>load<u32>(at, 0);
    store<u32>(at, <u32>sum, 0);
    sum = digit * <u64>load<u32>(b, 4) + <u64>load<u32>(at, 4) + (sum >> 32);
    store<u32>(at, <u32>sum, 4);
    sum = digit * <u64>load<u32>(b, 8) + <u64>load<u32>(at, 8) + (sum >> 32);
    store<u32>(at, <u32>sum, 8);
    sum = digit * <u64>load<u32>(b, 12) + <u64>load<u32>(at, 12) + (sum >> 32);
    store<u32>(at, <u32>sum, 12);
    sum = digit * <u64>load<u32>(b, 16) + <u64>load<u32>(at, 16) + (sum >> 32);
    store<u32>(at, <u32>sum, 16);
    sum = digit * <u64>load<u32>(b, 20) + <u64>load<u32>(at, 20) + (sum >> 32);
    store<u32>(at, <u32>sum, 20);
    sum = digit * <u64>load<u32>(b, 24) + <u64>load<u32>(at, 24) + (sum >> 32);
    store<u32>(at, <u32>sum, 24);
    sum = digit * <u64>load<u32>(b, 28) + <u64>load<u32>(at, 28) + (sum >> 32);
    store<u32>(at, <u32>sum, 28);
    store<u32>(at, <u32>(sum >> 32), 32);
  }
}

export function multiply(to: usize, a: usize, b: usize): void {
  multiplyFully(PRODUCT, a, b);
  copyWord(to, PRODUCT);
}

/** Counts the digits of 32 bits up to the highest one that is not 0. */
function digitsOf(at: usize, limit: usize): usize {
  while (limit != 0 && load<u32>(at + ((limit - 1) << 2)) == 0) limit--;
  return limit;
}

/**
 * Divides the first `digits` digits of DIVIDEND, after which one of 0 must follow, by DIVISOR, which must not be 0.
 * Writes QUOTIENT, and the remainder to DIVIDEND. Long division, as Knuth's algorithm D.
 */
function divide(digits: usize): void {
  setNumber(QUOTIENT, 0);
  const n = digitsOf(DIVIDEND, digits);
  const m = digitsOf(DIVISOR, 8);
  if (n < m) return;
  if (m == 1) {
    divideByDigit(n);
    return;
  }
  // With the divisor's highest bit set, a guessed digit is at most 2 too large.
  const shift = <u64>clz<u32>(load<u32>(DIVISOR + ((m - 1) << 2)));
  shiftDigitsUp(DIVISOR, m, shift);
  shiftDigitsUp(DIVIDEND, n + 1, shift);
  for (let j = n - m + 1; j-- > 0;) {
    store<u32>(QUOTIENT + (j << 2), subtractMultiple(DIVIDEND + (j << 2), m));
  }
  shiftDigitsDown(DIVIDEND, m, shift);
}

function divideByDigit(n: usize): void {
  const divisor = <u64>load<u32>(DIVISOR);
  let remainder: u64 = 0;
  for (let i = n; i-- > 0;) {
    const part = (remainder << 32) | (<u64>load<u32>(DIVIDEND + (i << 2)));
    const digit = part / divisor;
    store<u32>(QUOTIENT + (i << 2), <u32>digit);
    remainder = part - digit * divisor;
    store<u32>(DIVIDEND + (i << 2), 0);
  }
  store<u32>(DIVIDEND, <u32>remainder);
}

/** Guesses a digit of the quotient from the highest digits of both operands. */
function guessDigit(at: usize, m: usize): u64 {
  const top = <u64>load<u32>(DIVISOR + ((m - 1) << 2));
  const second = <u64>load<u32>(DIVISOR + ((m - 2) << 2));
  const part = ((<u64>load<u32>(at + (m << 2))) << 32) | (<u64>load<u32>(at + ((m - 1) << 2)));
  const third = <u64>load<u32>(at + ((m - 2) << 2));
  let digit = part / top;
  let rest = part - digit * top;
  while (digit >> 32 != 0 || digit * second > ((rest << 32) | third)) {
    digit--;
    rest += top;
    if (rest >> 32 != 0) break;
  }
  return digit;
}

/** Subtracts the divisor from the dividend's digits at `at` as often as possible, and returns how often. */
function subtractMultiple(at: usize, m: usize): u32 {
  const digit = guessDigit(at, m);
  let borrow: i64 = 0;
  for (let i: usize = 0; i < m; i++) {
    const product = digit * <u64>load<u32>(DIVISOR + (i << 2));
    const difference = <i64>load<u32>(at + (i << 2)) - borrow - <i64>(product & 0xffffffff);
    store<u32>(at + (i << 2), <u32>difference);
    borrow = <i64>(product >> 32) - (difference >> 32);
  }
  const difference = <i64>load<u32>(at + (m << 2)) - borrow;
  store<u32>(at + (m << 2), <u32>difference);
  if (difference >= 0) return <u32>digit;
  addDivisor(at, m);
  return <u32>(digit - 1);
}

function addDivisor(at: usize, m: usize): void {
  let carry: u64 = 0;
  for (let i: usize = 0; i < m; i++) {
    const sum = <u64>load<u32>(at + (i << 2)) + <u64>load<u32>(DIVISOR + (i << 2)) + carry;
    store<u32>(at + (i << 2), <u32>sum);
    carry = sum >> 32;
  }
  store<u32>(at + (m << 2), load<u32>(at + (m << 2)) + <u32>carry);
}

function shiftDigitsUp(at: usize, digits: usize, shift: u64): void {
  let low: u64 = 0;
  for (let i: usize = 0; i < digits; i++) {
    const digit = <u64>load<u32>(at + (i << 2));
    store<u32>(at + (i << 2), <u32>((digit << shift) | low));
    low = (digit << shift) >> 32;
  }
}

/** Shifts the digits and the one after them, which becomes 0. */
function shiftDigitsDown(at: usize, digits: usize, shift: u64): void {
  for (let i: usize = 0; i < digits; i++) {
    const pair = (<u64>load<u32>(at + (i << 2))) | ((<u64>load<u32>(at + ((i + 1) << 2))) << 32);
    store<u32>(at + (i << 2), <u32>(pair >> shift));
  }
  store<u32>(at + (digits << 2), 0);
}

/** Writes the quotient or the remainder; 0 if the divisor is 0. */
export function divideWords(to: usize, a: usize, b: usize, wantsRemainder: bool): void {
  if (fitsU64(a) && fitsU64(b)) {
    const x = load<u64>(a);
    const y = load<u64>(b);
    setNumber(to, y == 0 ? 0 : wantsRemainder ? x % y : x / y);
    return;
  }
  if (isZero(b)) {
    setNumber(to, 0);
    return;
  }
  copyWord(DIVIDEND, a);
  store<u64>(DIVIDEND, 0, 32);
  copyWord(DIVISOR, b);
  divide(8);
  copyWord(to, wantsRemainder ? DIVIDEND : QUOTIENT);
}

/** As `divideWords`; the quotient is rounded towards 0, and the remainder has the dividend's sign. */
export function divideSigned(to: usize, a: usize, b: usize, wantsRemainder: bool): void {
  const isLeftNegative = isNegative(a);
  const isRightNegative = isNegative(b);
  copyWord(LEFT, a);
  copyWord(RIGHT, b);
  if (isLeftNegative) negate(LEFT);
  if (isRightNegative) negate(RIGHT);
  divideWords(to, LEFT, RIGHT, wantsRemainder);
  if (wantsRemainder ? isLeftNegative : isLeftNegative != isRightNegative) negate(to);
}

export function addModulo(to: usize, a: usize, b: usize, modulus: usize): void {
  store<u64>(DIVIDEND, add(DIVIDEND, a, b), 32);
  reduce(to, modulus, 9);
}

export function multiplyModulo(to: usize, a: usize, b: usize, modulus: usize): void {
  multiplyFully(DIVIDEND, a, b);
  store<u64>(DIVIDEND, 0, 64);
  reduce(to, modulus, 16);
}

function reduce(to: usize, modulus: usize, digits: usize): void {
  if (isZero(modulus)) {
    setNumber(to, 0);
    return;
  }
  copyWord(DIVISOR, modulus);
  divide(digits);
  copyWord(to, DIVIDEND);
}

/** Returns the position of the highest bit that is set, from 1; 0 if there is none. */
export function bitLength(at: usize): i32 {
  if (load<u64>(at, 24) != 0) return 256 - <i32>clz(load<u64>(at, 24));
  if (load<u64>(at, 16) != 0) return 192 - <i32>clz(load<u64>(at, 16));
  if (load<u64>(at, 8) != 0) return 128 - <i32>clz(load<u64>(at, 8));
  return 64 - <i32>clz(load<u64>(at));
}

export function power(to: usize, base: usize, exponent: usize): void {
  copyWord(LEFT, base);
  copyWord(RIGHT, exponent);
  setNumber(to, 1);
  for (let bit = bitLength(RIGHT); bit-- > 0;) {
    multiply(to, to, to);
    if ((load<u32>(RIGHT + ((bit >> 5) << 2)) >> (bit & 31)) & 1) multiply(to, to, LEFT);
  }
}

export function shiftLeft(at: usize, by: u64): void {
  if (by > 255) {
    setNumber(at, 0);
    return;
  }
  setNumber(SHIFTED, 0);
  copyWord(SHIFTED + 32, at);
  const from = SHIFTED + 32 - (((<usize>by) >> 6) << 3);
  const low = by & 63;
  if (low == 0) {
    copyWord(at, from);
    return;
  }
  const high = 64 - low;
  const a = load<u64>(from);
  const b = load<u64>(from, 8);
  const c = load<u64>(from, 16);
  setWord(at, a << low, (b << low) | (a >> high), (c << low) | (b >> high), (load<u64>(from, 24) << low) | (c >> high));
}

export function shiftRight(at: usize, by: u64): void {
  shiftDown(at, by, 0);
}

export function shiftRightSigned(at: usize, by: u64): void {
  shiftDown(at, by, isNegative(at) ? u64.MAX_VALUE : 0);
}

/** Shifts towards the lowest bit, and fills up with the bits of `fill`. */
function shiftDown(at: usize, by: u64, fill: u64): void {
  if (by > 255) {
    setWord(at, fill, fill, fill, fill);
    return;
  }
  copyWord(SHIFTED, at);
  setWord(SHIFTED + 32, fill, fill, fill, fill);
  const from = SHIFTED + (((<usize>by) >> 6) << 3);
  const low = by & 63;
  if (low == 0) {
    copyWord(at, from);
    return;
  }
  const high = 64 - low;
  const a = load<u64>(from, 8);
  const b = load<u64>(from, 16);
  const c = load<u64>(from, 24);
  setWord(
    at,
    (load<u64>(from) >> low) | (a << high),
    (a >> low) | (b << high),
    (b >> low) | (c << high),
    (c >> low) | (load<u64>(from, 32) << high),
  );
}

/** Extends the sign of a number that has `last` + 1 bytes. */
export function extendSign(at: usize, last: u64): void {
  if (last >= 31) return;
  const unused = (31 - last) << 3;
  shiftLeft(at, unused);
  shiftRightSigned(at, unused);
}

/** Returns a byte of a word, counted from the highest. */
export function byteOf(at: usize, index: u64): u64 {
  return index > 31 ? 0 : <u64>load<u8>(at + (31 - <usize>index));
}
