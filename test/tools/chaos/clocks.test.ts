import { spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { createInterface } from "node:readline";
import { expect } from "chai";
import { stepClock } from "../../../tools/chaos/clocks";
import { temporaryFolder } from "../../support/temporaryFolder";

/** Prints repeatedly by how many hours the wall clock is ahead of the monotonic clock. */
const PROGRAM = `setInterval(() => {
  const ahead = new Date().getTime() - performance.timeOrigin - performance.now();
  console.log(String(Math.round(ahead / 3_600_000)), new Date(0).getTime());
}, 20)`;

describe("Chaos test tool: stepClock", () => {
  it("shifts a running process's wall clock without affecting its monotonic clock", async () => {
    const folder = temporaryFolder("clock-");
    const preload = resolve(__dirname, "../../../tools/chaos/steppedClock.ts");
    const args = ["--require", "tsx/cjs", "--require", preload, "--eval", PROGRAM];
    const child = spawn(process.execPath, args, { env: { ...process.env, PROCESS_DIRECTORY: folder } });
    const ended = once(child, "exit");
    const steps = [0, 1, -1, 0];
    const seen: string[] = [];
    for await (const line of createInterface(child.stdout)) {
      if (line === seen.at(-1)) continue;
      seen.push(line);
      const next = steps[seen.length];
      if (next === undefined) break;
      stepClock(folder, next * 3_600_000);
    }
    child.kill();
    await ended;
    expect(seen).to.deep.equal(["0 0", "1 0", "-1 0", "0 0"]);
  });
});
