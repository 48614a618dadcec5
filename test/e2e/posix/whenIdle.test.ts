import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { expect } from "chai";

const SCRIPT = join(__dirname, "../../../tools/whenIdle.sh");
const AUTOGROUP = "/proc/self/autogroup";

describe("tools/whenIdle.sh", () => {
  const run = (script: string, input = "") =>
    spawnSync("bash", [SCRIPT, "sh", "-c", script], { input, encoding: "utf8" });

  it("passes on the command's input, output and exit code", () => {
    expect(run("cat; exit 3", "hello")).to.include({ stdout: "hello", status: 3 });
  });

  it("gives the lowest priority to the command's session, or to the command if sessions have none", () => {
    expect(run(existsSync(AUTOGROUP) ? `cat ${AUTOGROUP}` : "ps -o nice= -p $$").stdout).to.match(/\b19\n$/);
  });

  for (const signal of ["SIGINT", "SIGTERM", "SIGKILL"] as const) {
    it(`ends the command when it receives ${signal}`, async () => {
      const job = spawn("bash", [SCRIPT, "sh", "-c", "echo started >&2; sleep 300 >&-; echo survived"], {
        detached: true,
      });
      await once(job.stderr, "data");
      process.kill(-(job.pid ?? NaN), signal);
      expect(await text(job.stdout)).to.equal("");
    });
  }
});
