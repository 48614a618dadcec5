import { spawn, type ChildProcessWithoutNullStreams } from "node:child_process";
import { once } from "node:events";
import { getPriority, setPriority } from "node:os";
import { expect } from "chai";
import { lowerPriority, raisePriority } from "../../runtime/priority";

/** Sets the niceness of a process, and returns false if the system forbids that. */
function trySetPriority(pid: number, niceness: number): boolean {
  try {
    setPriority(pid, niceness);
    return true;
  } catch {
    return false;
  }
}

describe("CPU priority", () => {
  let child: ChildProcessWithoutNullStreams;
  let pid: number;

  beforeEach(async () => {
    child = spawn(process.execPath, ["-e", "console.log(); process.stdin.resume()"]);
    pid = child.pid as number;
    await once(child.stdout, "data");
  });

  afterEach(() => child.kill());

  it("lowers the priority of a process, unless it is lower already", () => {
    lowerPriority(pid);
    expect(getPriority(pid)).to.be.above(0);
    setPriority(pid, 19);
    lowerPriority(pid);
    expect(getPriority(pid)).to.equal(19);
  });

  it("raises the priority of a process if the system allows that, and otherwise leaves it unchanged", () => {
    const isAllowed = trySetPriority(pid, -15);
    setPriority(pid, 19);
    raisePriority(pid);
    expect(getPriority(pid)).to.equal(isAllowed ? -15 : 19);
  });
});
