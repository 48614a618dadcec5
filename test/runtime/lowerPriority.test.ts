import { spawn } from "node:child_process";
import { once } from "node:events";
import { getPriority, setPriority } from "node:os";
import { expect } from "chai";
import { lowerPriority } from "../../runtime/lowerPriority";

describe("lowerPriority", () => {
  it("lowers the priority of a process, and never raises it", async () => {
    const child = spawn(process.execPath, ["-e", "console.log(); process.stdin.resume()"]);
    const pid = child.pid as number;
    try {
      await once(child.stdout, "data");
      lowerPriority(pid);
      expect(getPriority(pid)).to.be.above(0);
      setPriority(pid, 19);
      lowerPriority(pid);
      expect(getPriority(pid)).to.equal(19);
    } finally {
      child.kill();
    }
  });
});
