import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { withJsonOutput } from "../../runtime/jsonOutput";
import { TaskError } from "../../tasks/taskError";
import { capturedOutput } from "../support/capturedOutput";
import { afresh, running } from "./support";

type Json = Readonly<Record<string, unknown>>;

describe("--json", () => {
  async function runWithJson(task: string, args: object): Promise<{ json: Json; stderr: string; error: unknown }> {
    const { file } = await afresh(running);
    const { stdout, ...rest } = await capturedOutput(() => hre.run(task, { deployment: file, json: true, ...args }));
    return { json: JSON.parse(stdout) as Json, ...rest };
  }

  it("prints the result with decimal strings and the last hash, and the progress on standard error", async () => {
    const { json, stderr } = await runWithJson("node:pledge", { kind: "cellular" });
    const block = await ethers.provider.getBlock("latest");
    expect(json.transaction).to.equal(block?.transactions.at(-1));
    expect(json.position).to.match(/^\d+$/);
    expect(stderr).to.contain("mined in block");
  });

  it("puts a list under a key, and has no transaction if nothing was sent", async () => {
    const { json } = await runWithJson("validator:status", {});
    expect(json).to.have.all.keys("validators");
    expect(json.validators).to.have.length.above(3);
  });

  it("prints an error as an object, and still fails", async () => {
    const { json, error } = await runWithJson("cos:pledge", { amount: "1,000", term: "open" });
    expect(error).to.be.instanceOf(TaskError);
    expect(json).to.deep.equal({ error: { message: (error as Error).message } });
  });

  it("keeps other people's text intact, without a raw control character", async () => {
    const text = "a\u001b[2J\u009b\u202e\u{e0041}\nb";
    const result = { text, bytes: Buffer.from([1, 171]), amounts: new Map([["COS", 2n ** 70n]]) };
    const { stdout } = await capturedOutput(() => withJsonOutput(true, async () => result));
    expect(stdout).not.to.match(/[^\P{C}\n]/u);
    expect(JSON.parse(stdout)).to.deep.equal({ text, bytes: "0x01ab", amounts: { COS: "1180591620717411303424" } });
  });

  it("removes the API key from the URL in an unexpected error", async () => {
    const failing = () => Promise.reject(new Error("https://rpc.example/secret-key failed"));
    const { stdout } = await capturedOutput(() => withJsonOutput(true, failing));
    expect(stdout).to.contain("rpc.example").and.not.contain("secret-key");
  });
});
