import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect } from "chai";
import { ethers } from "hardhat";
import { addToBatch, checksumOf, type SafeBatch } from "../../../tasks/role/safeBatch";
import { namedWallet } from "../../support/namedWallet";
import { savedForms } from "../../support/savedForms";
import { temporaryFolder } from "../../support/temporaryFolder";
import { errorMessageOf } from "../support";

const SAFE = namedWallet("undeployed Safe").address;

const add = (path: string, data: string): Promise<SafeBatch> =>
  addToBatch(path, { provider: ethers.provider, chainId: 97n, safe: SAFE }, data, { to: SAFE, data });

/** Writes a batch with one call, and returns its text after a user has changed `meta`. */
async function edited(meta: object): Promise<{ readonly path: string; readonly text: string }> {
  const path = join(temporaryFolder("batch-"), "batch.json");
  const batch = await add(path, "0x01");
  return { path, text: JSON.stringify({ ...batch, meta: { ...batch.meta, ...meta } }, undefined, "\t") };
}

describe("addToBatch", () => {
  it("keeps everything in a batch that an editor has saved in another form", async () => {
    const meta = { name: "Trésor", txBuilderVersion: "1.18.0" };
    const { path, text } = await edited({ ...meta, createdFromSafeAddress: SAFE.toLowerCase() });
    for (const saved of Object.values(savedForms(text))) {
      await writeFile(path, saved);
      await add(path, "0x02");
      const batch = JSON.parse(await readFile(path, "utf8")) as SafeBatch;
      expect(batch.transactions.map(({ data }) => data)).to.deep.equal(["0x01", "0x02"]);
      expect(batch.meta).to.include({ ...meta, description: "0x01; 0x02", checksum: checksumOf(batch) });
    }
  });

  it("leaves a batch unchanged if its name is in another encoding", async () => {
    const { path, text } = await edited({ name: "Trésor" });
    await writeFile(path, text, "latin1");
    expect(await errorMessageOf(add(path, "0x02"))).to.contain("UTF-8");
    expect(await readFile(path, "latin1")).to.equal(text);
  });

  it("refuses a batch that does not record the Safe's nonce", async () => {
    const { path, text } = await edited({ safeNonce: undefined });
    await writeFile(path, text);
    expect(await errorMessageOf(add(path, "0x02"))).to.contain("meta.safeNonce");
  });
});
