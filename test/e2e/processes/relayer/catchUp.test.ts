import { expect } from "chai";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { temporaryFolder } from "../../../support/temporaryFolder";

describe("Relayer chain watcher: catching up under a memory limit", () => {
  it("reads all messages of a lane whose logs are too large to fit in memory at once [CHAIN-8]", async () => {
    const child = spawn(
      process.execPath,
      [
        "--max-old-space-size=90",
        "--import",
        "tsx",
        join(__dirname, "catchUpChild.ts"),
        join(temporaryFolder("catch-up-"), "store"),
      ],
      { stdio: ["ignore", "pipe", "ignore"] },
    );
    const output: Buffer[] = [];
    child.stdout.on("data", (chunk: Buffer) => output.push(chunk));
    await once(child, "close");
    expect(Buffer.concat(output).toString()).to.equal("800 messages");
  });
});
