import { isDeepStrictEqual } from "node:util";
import { expect } from "chai";

/**
 * Asserts the same as `expect(actual, message).to.deep.equal(expected)`, but is much faster if the assertion holds.
 * Hardhat's matchers throw and catch an error for every nested object, so use this for large values and in long loops.
 */
export function expectDeepEqual(actual: unknown, expected: unknown, message?: string): void {
  if (!isDeepStrictEqual(actual, expected)) expect(actual, message).to.deep.equal(expected);
}
