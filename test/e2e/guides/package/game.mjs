// A studio's program: it has the package and a game's bytecode, and nothing of the repository.
import { readFileSync } from "node:fs";
import { SdkError } from "cos-gamenet/errors";
import { RuleBook } from "cos-gamenet/rules";

const code = readFileSync("rules.txt", "utf8");
const rules = await new RuleBook({ getCode: async () => code }).rulesAt(
  "0x0000000000000000000000000000000000000001",
  1_000_000,
);
let state = await rules.start(new Uint8Array(), 2n);
for (const [player, cell] of [
  [0, 0],
  [1, 1],
  [0, 3],
  [1, 4],
  [0, 6],
]) {
  state = await rules.play(state, BigInt(player), Uint8Array.of(cell));
}
const { shareBps } = await rules.outcome(state, 2n);
const missing = await new RuleBook({ getCode: async () => "0x" })
  .rulesAt("0x0000000000000000000000000000000000000001", 1_000_000)
  .catch((error) => error);
console.log(
  JSON.stringify({ shareBps: shareBps.map(String), isSdkError: missing instanceof SdkError, code: missing.code }),
);
