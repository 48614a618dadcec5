import { spawn } from "node:child_process";
import { once } from "node:events";
import { join, resolve } from "node:path";
import { expect } from "chai";
import { endWithParent } from "../../../devnet/endWithParent";

const REPOSITORY = resolve(__dirname, "../../..");

/** Runs a program of `examples` as `npm run example -- …` does after compiling; returns exit code and output. */
async function run(program: string): Promise<{ readonly code: number | null; readonly said: string }> {
  const args = [require.resolve("tsx/cli"), join("examples", program)];
  const child = spawn(process.execPath, args, {
    cwd: REPOSITORY,
    // Without the test runner's TypeScript loader.
    env: { ...process.env, NODE_OPTIONS: "" },
    stdio: ["ignore", "pipe", "pipe"],
  });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (data: Buffer) => {
      said += data.toString();
    });
  }
  endWithParent(child);
  const [code] = (await once(child, "close")) as [number | null];
  return { code, said };
}

describe("Example programs", () => {
  // Without layer2.ts, which waits for a challenge window of a minute.
  for (const [program, title] of [
    ["onchain.ts", "onchain.ts plays two games on a local chain, and each payout matches the game's result"],
    [
      "channel.ts",
      "channel.ts plays in a state channel between two processes, and a player who submits an old state still loses",
    ],
  ] as const) {
    it(title, async () => {
      const { code, said } = await run(program);
      expect(code, said).to.equal(0);
    });
  }
});
