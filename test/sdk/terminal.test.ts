import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { temporaryFolder } from "../support/temporaryFolder";

const TSX = join(__dirname, "../../tools/build/tsx.cjs");
const CHILD = join(__dirname, "terminalChild.ts");

interface Ending {
  readonly code: number;
  readonly errors: string;
  readonly isConfirmed: boolean;
}

/** Runs a program whose user answers yes, after the readers of the `closed` streams have gone. */
async function run(closed: readonly ("stdout" | "stderr")[], output: "pipe" | number = "pipe"): Promise<Ending> {
  const resultFile = join(temporaryFolder("terminal-"), "result.json");
  const child = spawn(process.execPath, [TSX, CHILD, resultFile], { stdio: ["pipe", output, "pipe"] });
  let errors = "";
  child.stdout?.resume();
  child.stderr?.on("data", (data: Buffer) => {
    errors += data.toString();
  });
  for (const name of closed) child[name]?.destroy();
  child.stdin?.end("yes\n");
  const [code] = (await once(child, "close")) as [number];
  expect(code, errors).to.equal(0);
  const { isConfirmed } = JSON.parse(readFileSync(resultFile, "utf8")) as Pick<Ending, "isConfirmed">;
  return { code, errors, isConfirmed };
}

describe("a program's output", () => {
  it("lets the user confirm while it is being read", async () => {
    expect(await run([])).to.include({ isConfirmed: true });
  });

  it("is dropped quietly once its reader has gone, and the program finishes without taking a confirmation", async () => {
    const { errors, isConfirmed } = await run(["stdout"]);
    expect(errors).to.contain("progress 3").and.not.contain("EPIPE");
    expect(isConfirmed).to.equal(false);
  });

  it("does not stop the program if the reader of standard error has gone too", async () => {
    expect(await run(["stdout", "stderr"])).to.include({ code: 0 });
  });

  it("is reported as incomplete once if its file cannot be written", async () => {
    const file = join(temporaryFolder("terminal-"), "output.txt");
    writeFileSync(file, "");
    const readOnly = openSync(file, "r");
    const { errors } = await run([], readOnly).finally(() => closeSync(readOnly));
    expect(errors.match(/EBADF|EPERM/g)).to.have.lengthOf(1);
  });
});
