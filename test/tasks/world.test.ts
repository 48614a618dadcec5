import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseEther, sha256, toBeHex } from "ethers";
import { ethers } from "hardhat";
import { fileAt, type FileId } from "../../protocol/files/cid";
import { temporaryFolder } from "../support/temporaryFolder";
import { afresh, differences, errorMessageOf, run, running, type TasksFixture } from "./support";

const DAY = 86_400;
const SCENE = Buffer.from(JSON.stringify({ name: "Home", models: [], tables: [] }));

/** Account 5 has 1,000 COS. */
async function funded(): Promise<TasksFixture> {
  const fixture = await running();
  const { cos, ecosystemVault } = fixture.deployment.token!;
  await setBalance(`${ecosystemVault.target}`, parseEther("100"));
  const vault = await ethers.getImpersonatedSigner(`${ecosystemVault.target}`);
  await cos.connect(vault).transfer((await ethers.getSigners())[5]!, parseEther("1000"));
  return fixture;
}

function written(bytes: Buffer | string): string {
  const path = join(temporaryFolder("world-"), "file");
  writeFileSync(path, bytes);
  return path;
}

describe("world:* and files:* tasks", () => {
  let fixture: TasksFixture;
  let account: string;
  const ask = <Result>(name: string, args: object) => run<Result>(fixture.file, name, { from: "5", ...args });
  const cosOf = (holder: string) => fixture.deployment.token!.cos.balanceOf(holder);

  beforeEach(async () => {
    fixture = await afresh(funded);
    account = (await ethers.getSigners())[5]!.address;
  });

  it("claim a land parcel, set its scene, and collect the revenue from its sale", async () => {
    const { world, parameters } = fixture.deployment;
    expect(await errorMessageOf(ask("world:claim", { at: "151,0" }))).to.contain("--at 151,0");
    expect(await errorMessageOf(ask("world:claim", { at: "1,1" }))).to.contain("No neighbour");
    expect(await ask("world:claim", { at: "0,-1" })).to.equal((await world!.LAND()) + 1n);
    expect(await errorMessageOf(ask("world:build", { at: "0,-1", scene: written("{}") }))).to.contain("not a scene");
    await ask("world:build", { at: "0,-1", scene: written(SCENE) });
    expect([...(await world!.parcelAt(0, -1))]).to.deep.equal([sha256(SCENE), SCENE.length, 1n]);

    const before = await cosOf(parameters.multisig);
    const share = await ask<bigint>("world:collect", {});
    expect(share).to.be.closeTo(parseEther("70"), 2n);
    expect((await cosOf(parameters.multisig)) - before).to.equal(share);
    expect(await ask("world:collect", {})).to.equal(0n);
  });

  it("pin a file only if the account has staked COS, and unpin it", async () => {
    const file = written(SCENE);
    const size = () => fixture.deployment.files!.sizeOf(account, sha256(SCENE));
    expect(await errorMessageOf(ask("files:pin", { file }))).to.contain("Nothing pledged");
    await ask("cos:pledge", { amount: "100", term: "open" });
    expect(await errorMessageOf(ask("files:pin", { file: written("") }))).to.contain("has 0 bytes");
    const { cid } = await ask<FileId>("files:pin", { file });
    expect(await size()).to.equal(SCENE.length);
    await ask("files:pin", { unpin: cid });
    expect(await size()).to.equal(0n);
  });

  it("file a complaint, respond to it, rule on it as the multisig, and expire one that gets no ruling", async () => {
    const { files, world } = fixture.deployment;
    const parcel = (await world!.LAND()) + 1n;
    expect(await errorMessageOf(ask("files:complain", { subject: "7", reason: "" }))).to.contain("--subject 7");
    for (const unknown of [parcel, parcel + (1_000n << 128n), parcel + (1_000n << 192n)]) {
      const message = await errorMessageOf(ask("files:complain", { subject: `${unknown}`, reason: "" }));
      expect(message).to.contain(`--subject ${unknown}`);
    }
    await ask("world:claim", { at: "0,-1" });
    const balance = await cosOf(account);
    for (const subject of [fileAt(sha256(SCENE), 1).cid, `${parcel}`]) {
      await ask("files:complain", { subject, reason: "stolen" });
    }
    expect((await files!.complaintOf(2)).subject).to.equal(toBeHex(parcel, 32));
    await ask("files:respond", { complaint: "1", text: "mine" });
    await time.increase(7 * DAY);
    const ruling = { contract: "Files", function: "rule", args: "1,true,4000000000" };
    await run(fixture.file, "role:call", { ...ruling, from: fixture.deployment.parameters.multisig });
    expect(await files!.blockedUntil(sha256(SCENE))).to.equal(4_000_000_000n);
    expect(await differences(fixture)).to.deep.equal([]);
    expect(await errorMessageOf(ask("files:expire-complaint", { complaint: "2" }))).to.contain("Complaint too young");
    await time.increase(38 * DAY);
    await ask("files:expire-complaint", { complaint: "2" });
    expect(await cosOf(account)).to.equal(balance);
  });
});
