import { expect } from "chai";
import { InputError, tryParse, type InputProblem } from "../../../protocol/input/inputError";

/** Options with which a property test tries the same inputs in every run. */
export const SEEDED = { seed: 2_027, numRuns: 200 } as const;

/** Asserts that `parse` rejects each text with the code under which it is listed. */
export function expectRefusals(
  parse: (text: string) => unknown,
  cases: Partial<Record<InputProblem, readonly string[]>>,
): void {
  for (const [code, texts] of Object.entries(cases)) {
    for (const text of texts) {
      const result = tryParse(() => parse(text));
      expect(result instanceof InputError ? result.code : result, text).to.equal(code);
    }
  }
}
