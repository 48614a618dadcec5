// A studio's program: it has the package and a game's bytecode, and nothing of the repository.
import assert from "node:assert";
import { readFileSync } from "node:fs";
import { SdkError } from "cos-gamenet/errors";
import { RuleBook } from "cos-gamenet/rules";

const code = readFileSync("rules.txt", "utf8");
const rules = await new RuleBook({ getCode: async () => code }).rulesAt(
  "0x0000000000000000000000000000000000000001",
  1_000_000,
);
const start = await rules.start(new Uint8Array(), 2n);
assert(start);
let state = start;
for (const [turn, cell] of [0, 1, 3, 4, 6].entries()) {
  const next = await rules.play(state, BigInt(turn % 2), Uint8Array.of(cell));
  assert(next);
  state = next;
}
const outcome = await rules.outcome(state, 2n);
assert(outcome);
const { shareBps } = outcome;
const missing = await new RuleBook({ getCode: async () => "0x" })
  .rulesAt("0x0000000000000000000000000000000000000001", 1_000_000)
  .catch((error) => error);
console.log(
  JSON.stringify({ shareBps: shareBps.map(String), isSdkError: missing instanceof SdkError, code: missing.code }),
);
