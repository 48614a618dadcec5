import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { expect } from "chai";
import { endWithParent } from "../../../../devnet/endWithParent";
import { plainEnvironment } from "../../../support/processes/commandLine";

/** Runs a scenario of `stoppableProgram.ts`, and sends SIGINT as soon as it says that it is running. */
async function run(scenario: string): Promise<{ readonly code: number | null; readonly output: string }> {
  const args = ["--import", "tsx", join(__dirname, "stoppableProgram.ts"), scenario];
  const child = spawn(process.execPath, args, { env: plainEnvironment() });
  endWithParent(child);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (data: Buffer) => {
      output += data.toString();
      if (output === "running\n") child.kill("SIGINT");
    });
  }
  await once(child, "close");
  return { code: child.exitCode, output };
}

describe("Process exit: a program that leaves a timer running", () => {
  it("exits with code 0 after SIGINT", async () => {
    expect(await run("returns")).to.deep.equal({ code: 0, output: "running\n" });
  });

  it("prints the error and exits with code 1 if it fails to start", async () => {
    const { code, output } = await run("throws");
    expect(output).to.include("Error: the chain did not start");
    expect(code).to.equal(1);
  });

  it("exits with code 0 and prints no error if the shutdown cancels pending requests", async () => {
    expect(await run("cancelsRequests")).to.deep.equal({ code: 0, output: "running\n" });
  });

  it("finishes its cleanup if SIGINT arrives twice", async () => {
    expect(await run("isSignalledTwice")).to.deep.equal({ code: 0, output: "running\ncleaned up\n" });
  });

  it("exits with an error if its shutdown never finishes", async () => {
    const { code, output } = await run("hangs");
    expect(output).to.include("The shutdown did not finish within 0.1 s");
    expect(code).to.equal(1);
  });

  it("exits at once with code 130 if SIGINT arrives while it starts, and stops in order once it is ready", async () => {
    expect(await run("isStarting")).to.deep.equal({ code: 130, output: "running\n" });
    expect(await run("hasStarted")).to.deep.equal({ code: 0, output: "running\n" });
  });

  it("exits after a fatal error of a server, so that the service manager restarts it", async () => {
    const { code, output } = await run("serverFails");
    expect(output).to.include("the disk is full");
    expect(code).to.equal(1);
  });
});
