import { readFileSync } from "node:fs";
import { expect } from "chai";
import { projectFiles } from "./markdown";

/** The code that runs on live networks, except the SDK, which is below the runtime and cannot import it. */
const PRODUCT = /^(protocol|runtime|relayer|services|deploy|tasks|web\/src)\/.*\.tsx?$/;

async function filesWith(pattern: RegExp): Promise<readonly string[]> {
  const files = (await projectFiles()).filter((path) => PRODUCT.test(path));
  return files.filter((path) => pattern.test(readFileSync(path, "utf8")));
}

describe("Production code: shared implementations", () => {
  it("reads event logs only through runtime/chain/logs, except in blockBody.ts", async () => {
    const readers = await filesWith(/\.(getLogs|queryFilter)\(|\(\s*"eth_(getLogs|newFilter)",/);
    // This one asks for one contract in one block, and its caller reads the whole block if that fails.
    const exception = "runtime/chain/blocks/blockBody.ts";
    expect(readers.filter((path) => !path.startsWith("runtime/chain/logs/"))).to.deep.equal([exception]);
  });

  it("decodes no file that it has read without a limit", async () => {
    expect(await filesWith(/decodeText\((await )?readFile(Sync)?\(/)).to.deep.equal([]);
  });

  it("matches transaction pool error messages only in protocol/broadcastError.ts", async () => {
    const lists = await filesWith(
      /\/[^/\n]*(underpriced|already.{0,2}known|nonce.{0,8}too low|pool is full)[^/\n]*\/i/,
    );
    expect(lists).to.deep.equal(["protocol/broadcastError.ts"]);
  });
});
