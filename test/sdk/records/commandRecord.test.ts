import { globSync, mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { keccak256 } from "ethers";
import { network } from "hardhat";
import { CommandRecord } from "../../../sdk/records/commandRecord";
import { RecordError, UnusableFolderError } from "../../../sdk/records/recordError";
import { nodeFileSystem } from "../../../sdk/store/fileSystem";
import type { Fault } from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";
import { CommandScene, RAW, gwei, type Body } from "./commandScene";

const REAL_FILE_SYSTEM = { ...nodeFileSystem };
const records = (): readonly string[] => globSync(join(process.env.XDG_STATE_HOME as string, "**/*.json"));

function fillDisk(): void {
  nodeFileSystem.writeFile = () => Promise.reject(new Error("ENOSPC: no space left on device"));
}

/** Puts a folder in the place of the only record, because permissions do not keep root from reading a file. */
function makeUnreadable(): void {
  const [path = ""] = records();
  rmSync(path);
  mkdirSync(path);
}

describe("CommandRecord", () => {
  let scene: CommandScene;
  beforeEach(async () => {
    scene = await CommandScene.start();
  });
  afterEach(async () => {
    Object.assign(nodeFileSystem, REAL_FILE_SYSTEM);
    await scene.stop();
  });

  const pause: Body = (sender) => sender.send("Pause", { to: scene.payee, value: 5n }, { isEmergency: true });

  /** Leaves a command whose transaction the pool has dropped. */
  async function leaveDropped(line: string, body: Body): Promise<void> {
    scene.minPrice = gwei(1_000);
    await scene.run(line, body, { stopAfter: 1 });
    await scene.dropPending();
    scene.minPrice = 0n;
  }

  const paying =
    (value: bigint): Body =>
    (sender) =>
      sender.send(`Pay ${value}`, { to: scene.payee, value });

  describe("on a failing disk", () => {
    for (const [name, fail] of Object.entries({ "is full": fillDisk, "cannot be read": makeUnreadable })) {
      it(`sends an interrupted emergency call if the disk ${name}`, async () => {
        await leaveDropped("pause", pause);
        fail();
        await scene.run("pause", pause);
        expect(await scene.paid()).to.equal(5n);
      });

      it(`does not send an interrupted payment if the disk ${name}`, async () => {
        await leaveDropped("pay", paying(5n));
        fail();
        await errorOf(scene.run("pay", paying(5n)), UnusableFolderError);
        expect(await scene.paid()).to.equal(0n);
      });
    }

    it("finishes an emergency call if the disk fills up after its broadcast", async () => {
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, (pass) => pass().then(fillDisk).finally(mine)));
      await scene.run("pause", pause);
      expect([await scene.paid(), records()]).to.deep.equal([5n, []]);
    });

    it("finishes an emergency call that displaces a step of a record that cannot be updated", async () => {
      await scene.pay([100n, 20n], { stopAfter: 1 });
      scene.minPrice = gwei(1_000);
      await scene.run(
        "pay 100 20",
        async (sender) => {
          await sender.send("Pay 100", { to: scene.payee, value: 100n });
          await sender.send("Pay 20", { to: scene.payee, value: 20n });
        },
        { stopAfter: 2 },
      );
      scene.minPrice = gwei(11);
      fillDisk();
      await scene.run("pause", pause);
      expect(await scene.paid()).to.equal(105n);
    });

    it("does not send a payment that follows an unrecorded emergency call", async () => {
      fillDisk();
      const body: Body = async (sender, record) => {
        await pause(sender, record);
        await paying(70n)(sender, record);
      };
      await errorOf(scene.run("pause and pay", body), UnusableFolderError);
      expect(await scene.paid()).to.equal(5n);
    });

    it("keeps the error of a failed run if the record can no longer be read", async () => {
      const failure = new RecordError("The next step has failed.");
      const body: Body = async (sender, record) => {
        await paying(5n)(sender, record);
        makeUnreadable();
        throw failure;
      };
      expect(await errorOf(scene.run("pay", body), RecordError)).to.equal(failure);
    });
  });

  it("remembers an unsent transaction that is mined in place of the one that was built afresh", async () => {
    await leaveDropped("pay file", paying(5n));
    const first = scene.broadcasts[0]?.serialized;
    const mineFirst: Fault = async (_, [raw]) => {
      await network.provider.send(RAW, [first]);
      await mine();
      return keccak256(String(raw));
    };
    scene.restoreEndpoint(() => scene.endpoint.inject(RAW, mineFirst));
    await errorOf(scene.run("pay file", paying(70n)), RecordError);
    await errorOf(scene.run("pay file", paying(70n)), RecordError);
    expect(await scene.paid()).to.equal(5n);
  });

  it("does not lose a step that the first run begins while a second run takes over", async () => {
    const command = { line: "pay", identity: "pay" };
    const first = new CommandRecord(command, 1n);
    const second = new CommandRecord(command, 1n);
    await first.open("0x01", "0x02");
    await first.begin({ what: "One", digest: "1", isRepeatable: false });
    await first.finish({ hash: "0x1" });
    let beginning: Promise<boolean> | undefined;
    nodeFileSystem.rename = async (from, to) => {
      nodeFileSystem.rename = REAL_FILE_SYSTEM.rename;
      beginning = first.begin({ what: "Two", digest: "2", isRepeatable: false }).then(
        () => true,
        () => false,
      );
      await Promise.race([beginning, delay(200)]);
      await REAL_FILE_SYSTEM.rename(from, to);
    };
    await second.open("0x01", "0x02");
    const maySend = await beginning;
    expect(second.history).to.have.lengthOf(maySend === true ? 2 : 1);
  });
});
