import { globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mine, setCode, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Network, NonceManager, keccak256 } from "ethers";
import { ethers, network } from "hardhat";
import { RecordError } from "../../../sdk/records/recordError";
import { refusing, type Fault } from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";
import { CommandScene, RAW, gwei, type Body } from "./commandScene";

const NEVER = gwei(1_000);
const stateFolder = (): string => process.env.XDG_STATE_HOME as string;
const records = (): readonly string[] => globSync(join(stateFolder(), "**/*.json"));
const messageOf = async (run: Promise<unknown>): Promise<string> => (await errorOf(run, RecordError)).message;

/** Hardhat has no state for the blocks that it skips when it mines many at once. */
async function mineEach(blocks: number): Promise<void> {
  for (let mined = 0; mined < blocks; mined++) await network.provider.send("evm_mine");
}

describe("CommandSender", () => {
  let scene: CommandScene;
  beforeEach(async () => {
    scene = await CommandScene.start();
  });
  afterEach(() => scene.stop());

  const prices = (): readonly unknown[] => scene.broadcasts.map(({ maxFeePerGas }) => maxFeePerGas);

  /** Leaves the command `pay 5` with a pending transaction that no block takes. */
  async function leaveStuck(): Promise<void> {
    scene.minPrice = NEVER;
    await scene.pay([5n], { stopAfter: 1 });
  }

  describe("its record", () => {
    it("is private, is written before the broadcast, and is named after the genesis block and the account", async () => {
      const { hash } = await network.provider.send("eth_getBlockByNumber", ["0x0", false]);
      let seen: { readonly path: string; readonly mode: number; readonly hasBytes: boolean } | undefined;
      const inspect: Fault = async (pass, [raw]) => {
        const [path = ""] = records();
        seen = { path, mode: statSync(path).mode & 0o777, hasBytes: readFileSync(path, "utf8").includes(String(raw)) };
        return pass().finally(mine);
      };
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, inspect));
      await scene.pay([5n]);
      expect(seen).to.include({ mode: 0o600, hasBytes: true });
      expect(seen?.path).to.contain(join(hash, scene.wallet.address.toLowerCase()));
    });

    it("is gone after a success, so that a payment can be repeated on purpose", async () => {
      await scene.pay([5n]);
      await scene.pay([5n]);
      expect([await scene.paid(), records()]).to.deep.equal([10n, []]);
    });

    it("lets a second run report the steps that are done, and send only the others", async () => {
      await scene.pay([1n, 10n, 100n], { stopAfter: 2 });
      await scene.pay([1n, 10n, 100n]);
      expect(scene.output).to.contain("already done: Pay 1:").and.contain("already done: Pay 10:");
      expect([await scene.paid(), scene.broadcasts.length]).to.deep.equal([111n, 3]);
    });

    it("gives a second run the values and errors that the first one read, up to its last step", async () => {
      let next = 0n;
      const body: Body = async (sender, record) => {
        const failure = await record.remember("probe", () => Promise.reject(new Error(`probe ${next}`))).catch(String);
        for (const step of [1, 2]) {
          const value = await record.remember("amount", async () => 10n ** ++next);
          await sender.send(`Step ${step}`, { to: scene.payee, value });
        }
        return failure;
      };
      await scene.run("draw", body, { stopAfter: 1 });
      expect(await scene.run("draw", body)).to.equal("Error: probe 0");
      expect(await scene.paid()).to.equal(110n);
    });

    it("stops a second run that would send something else, and finishes once its input is restored", async () => {
      const paying =
        (value: bigint): Body =>
        (sender) =>
          sender.send(`Pay ${value}`, { to: scene.payee, value });
      await scene.run("pay file", paying(5n), { stopAfter: 1 });
      expect(await messageOf(scene.run("pay file", paying(70n)))).to.contain("Pay 5");
      await messageOf(scene.run("pay file", paying(70n)));
      await scene.run("pay file", paying(5n));
      expect([await scene.paid(), records()]).to.deep.equal([5n, []]);
    });

    it("lets a second run correct a step that no node has, and does not repeat the one before it", async () => {
      const paying =
        (second: bigint): Body =>
        async (sender) => {
          for (const value of [100n, second]) await sender.send(`Pay ${value}`, { to: scene.payee, value });
        };
      scene.restoreEndpoint(() => {
        scene.endpoint.inject(RAW, (pass) => pass().finally(mine));
        scene.endpoint.inject(RAW, refusing("insufficient funds for gas * price + value"));
      });
      await messageOf(scene.run("pay file", paying(20n)));
      await scene.run("pay file", paying(2n));
      expect(await scene.paid()).to.equal(102n);
    });

    it("stays if a reorganization has removed one of its transactions from a live chain", async () => {
      const snapshot = await takeSnapshot();
      scene.endpoint.provider.getNetwork = async () => new Network("live", 5_611);
      const signer = await ethers.provider.getSigner(0);
      const live = { signer: signer.connect(scene.endpoint.provider) };
      scene.endpoint.inject("eth_sendTransaction", (pass) => pass().finally(mine), Infinity);
      await scene.pay([1n, 10n], { ...live, stopAfter: 2 });
      await snapshot.restore();
      await mine(3);
      expect(await messageOf(scene.pay([1n, 10n], live))).to.contain("does not show the transaction");
      expect(records()).to.have.lengthOf(1);
    });

    it("is taken over by a second run, after which the first sends nothing more", async () => {
      const overtaken: Body = async (sender) => {
        await sender.send("Pay 1", { to: scene.payee, value: 1n });
        await scene.pay([1n, 10n]);
        await sender.send("Pay 10", { to: scene.payee, value: 10n });
      };
      expect(await messageOf(scene.run("pay 1 10", overtaken))).to.contain("Another run");
      expect(await scene.paid()).to.equal(11n);
    });

    it("does not count on a chain that has been reset", async () => {
      const snapshot = await takeSnapshot();
      await scene.pay([1n, 10n], { stopAfter: 2 });
      await snapshot.restore();
      await scene.pay([1n, 10n]);
      expect(await scene.paid()).to.equal(11n);
    });

    for (const [name, text] of Object.entries({ damaged: "{", "from a newer release": '{"version":2}' })) {
      it(`stops its own command if it is ${name}, and stays, but stops no other`, async () => {
        await scene.pay([5n], { stopAfter: 1 });
        const [path = ""] = records();
        writeFileSync(path, text);
        expect(await messageOf(scene.pay([5n]))).to.contain(path);
        await scene.pay([70n]);
        expect([await scene.paid(), readFileSync(path, "utf8")]).to.deep.equal([75n, text]);
      });
    }

    it("stops a command before it broadcasts if it cannot be written", async () => {
      writeFileSync(stateFolder(), "");
      expect(await messageOf(scene.pay([5n]))).to.contain("XDG_STATE_HOME");
      expect(scene.broadcasts).to.deep.equal([]);
    });

    it("does not hold up an emergency call if it cannot be written", async () => {
      writeFileSync(stateFolder(), "");
      await scene.run("pause", (sender) => sender.send("Pause", { to: scene.payee, value: 5n }, { isEmergency: true }));
      expect(await scene.paid()).to.equal(5n);
    });
  });

  describe("with a transaction that is not mined", () => {
    it("resends the same bytes if the pool drops them during the wait", async () => {
      let dropped = "";
      const drop: Fault = async (_, [raw]) => {
        dropped = keccak256(String(raw));
        return dropped;
      };
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, drop));
      await scene.pay([5n]);
      expect(scene.broadcasts.map(({ hash }) => hash)).to.deep.equal([dropped]);
    });

    it("resends the recorded bytes if the pool has dropped them between two runs", async () => {
      await leaveStuck();
      await scene.dropPending();
      scene.minPrice = 0n;
      await scene.pay([5n]);
      expect(new Set(scene.broadcasts.map(({ hash }) => hash)).size).to.equal(1);
      expect(await scene.paid()).to.equal(5n);
    });

    it("signs again at the same nonce if the recorded price is above the second run's ceiling", async () => {
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, refusing("tx fee exceeds the configured cap")));
      await messageOf(scene.pay([5n], { price: 50_000 }));
      await scene.pay([5n]);
      expect([prices(), await scene.paid()]).to.deep.equal([[gwei(10)], 5n]);
    });

    it("does not resend recorded bytes that would now revert", async () => {
      await leaveStuck();
      await scene.dropPending();
      await setCode(scene.payee, "0x60006000fd");
      await scene.run("pay 5", async () => undefined);
      expect(scene.broadcasts).to.have.lengthOf(1);
    });

    it("raises the price at the same nonce until it is mined", async () => {
      scene.minPrice = gwei(19);
      await scene.pay([5n]);
      expect(scene.broadcasts.map(({ nonce }) => nonce)).to.deep.equal([0, 0, 0]);
      expect(await scene.paid()).to.equal(5n);
    });

    it("stays within the ceiling, says so, and accepts the receipt of an earlier version", async () => {
      scene.minPrice = NEVER;
      const mineFirstVersion: Fault = async (pass) => {
        if (scene.output.includes("the ceiling is 15 gwei")) {
          await scene.dropPending();
          await network.provider.send(RAW, [scene.broadcasts[0]?.serialized]);
          await mine();
          scene.endpoint.reset();
        }
        return pass();
      };
      scene.endpoint.inject("eth_getTransactionReceipt", mineFirstVersion, Infinity);
      await scene.pay([5n], { maxPrice: gwei(15) });
      expect(prices()).to.deep.equal([gwei(10), gwei(14) + 1n]);
      expect(await scene.paid()).to.equal(5n);
    });

    it("replaces it at once if the second run offers a higher price", async () => {
      await leaveStuck();
      scene.minPrice = gwei(50);
      await scene.pay([5n], { price: 50 });
      expect([prices(), await scene.paid()]).to.deep.equal([[gwei(10), gwei(50)], 5n]);
    });

    it("does not outbid another program's transaction that has taken the nonce", async () => {
      await leaveStuck();
      await scene.dropPending();
      await scene.payDirectly(70n, 5);
      const mineLater: Fault = (pass) => mine().then(pass);
      scene.endpoint.inject("eth_getTransactionReceipt", (pass) => pass(), 80);
      scene.endpoint.inject("eth_getTransactionReceipt", mineLater);
      scene.minPrice = 0n;
      await scene.pay([5n], { price: 50 });
      expect(await scene.paid()).to.equal(75n);
    });

    it("sends the step again if another transaction used its nonce long ago", async () => {
      await leaveStuck();
      await scene.dropPending();
      await mineEach(100);
      await scene.payDirectly(70n, 10);
      await mineEach(100);
      scene.minPrice = 0n;
      await scene.pay([5n]);
      expect(await scene.paid()).to.equal(75n);
    });

    it("asks the user if the endpoint no longer shows which transaction used the nonce", async () => {
      await leaveStuck();
      await scene.dropPending();
      await mine(1_000);
      await scene.payDirectly(70n, 10);
      await mine(200);
      const head = Number(await network.provider.send("eth_blockNumber"));
      const pruned: Fault = (pass, [, tag]) =>
        Number(tag) < head - 128 ? refusing("historical state is not available")(pass, []) : pass();
      scene.endpoint.inject("eth_getTransactionCount", pruned, Infinity);
      scene.minPrice = 0n;
      expect(await messageOf(scene.pay([5n]))).to.contain("--nonce 1");
      await scene.pay([5n], { ask: async () => true });
      expect(await scene.paid()).to.equal(75n);
    });
  });

  describe("with a pending transaction that is not its own", () => {
    it("mentions another command's record, and replaces its stuck transaction, which that command sends later", async () => {
      await leaveStuck();
      scene.minPrice = gwei(11);
      await scene.pay([70n]);
      expect(scene.output).to.contain("`pay 5` has not finished").and.contain("replacing the stuck transaction");
      expect(await scene.paid()).to.equal(70n);
      await scene.pay([5n], { price: 11 });
      expect([await scene.paid(), records()]).to.deep.equal([75n, []]);
    });

    it("outbids another command's stuck transaction even above its own ceiling", async () => {
      await leaveStuck();
      scene.minPrice = gwei(11);
      await scene.pay([70n], { price: 5, maxPrice: gwei(5) });
      expect([prices(), await scene.paid()]).to.deep.equal([[gwei(10), gwei(11) + 1n], 70n]);
    });

    it("does not take a transaction without a record for another command's, which had the same nonce", async () => {
      await leaveStuck();
      await scene.dropPending();
      await scene.payDirectly(300n, 10);
      expect(await messageOf(scene.pay([70n], { price: 50 }))).to.contain("add --nonce 0");
      expect(await scene.paid()).to.equal(300n);
    });

    it("takes the next nonce if the other command's transaction is mined after all", async () => {
      await leaveStuck();
      scene.minPrice = 0n;
      const tooLate: Fault = (_, [raw]) => mine().then(() => keccak256(String(raw)));
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, tooLate));
      await scene.pay([70n]);
      await scene.pay([5n]);
      expect(await scene.paid()).to.equal(75n);
    });

    it("sends nothing behind a stuck transaction without a record, and replaces it with --nonce", async () => {
      await scene.payDirectly(70n, 10);
      expect(await messageOf(scene.pay([5n]))).to.contain("add --nonce 0");
      expect(scene.broadcasts).to.deep.equal([]);
      await scene.pay([5n], { nonce: 0 });
      expect(await scene.paid()).to.equal(5n);
    });

    it("does not pay again if the transaction that --nonce should replace is mined first", async () => {
      await scene.payDirectly(70n, 10);
      const tooLate: Fault = (_, [raw]) => mine().then(() => keccak256(String(raw)));
      scene.restoreEndpoint(() => scene.endpoint.inject(RAW, tooLate));
      expect(await messageOf(scene.pay([5n], { nonce: 0 }))).to.contain("was replaced");
      expect(await scene.paid()).to.equal(70n);
    });

    it("says that it waits for one, and simulates its call again once that is mined", async () => {
      await scene.payDirectly(70n, 10);
      scene.endpoint.inject("eth_getTransactionCount", (pass) => pass(), 4);
      scene.endpoint.inject("eth_getTransactionCount", (pass) => mine().then(pass));
      const simulate = () => Promise.reject(new RecordError("It would fail now."));
      const body: Body = (sender) => sender.send("Pay 5", { to: scene.payee, value: 5n }, { simulate });
      expect(await messageOf(scene.run("pay 5", body))).to.equal("It would fail now.");
      expect(scene.output).to.contain("waiting for 1 pending transaction");
    });
  });

  describe("with a wallet that broadcasts by itself", () => {
    const wallet = () => ({ signer: new NonceManager(scene.wallet) });

    it("finds its transaction without asking it again", async () => {
      await scene.pay([5n], { ...wallet(), stopAfter: 1 });
      await scene.pay([5n], wallet());
      expect([await scene.paid(), scene.broadcasts.length]).to.deep.equal([5n, 1]);
    });

    it("does not take the --nonce of the first run for a confirmation", async () => {
      scene.minPrice = NEVER;
      await scene.pay([5n], { ...wallet(), nonce: 0, stopAfter: 1 });
      await scene.dropPending();
      scene.minPrice = 0n;
      await messageOf(scene.pay([5n], { ...wallet(), nonce: 0 }));
      expect(scene.broadcasts).to.have.lengthOf(1);
      await scene.pay([5n], { ...wallet(), nonce: 0 });
      expect(await scene.paid()).to.equal(5n);
    });

    for (const [name, consent] of Object.entries({ "--nonce": { nonce: 0 }, "a yes": { ask: async () => true } })) {
      it(`asks it again only after ${name} if its transaction is nowhere to be found`, async () => {
        scene.minPrice = NEVER;
        await scene.pay([5n], { ...wallet(), stopAfter: 1 });
        await scene.dropPending();
        scene.minPrice = 0n;
        expect(await messageOf(scene.pay([5n], { ...wallet(), ask: async () => false }))).to.contain("--nonce 0");
        expect(scene.broadcasts).to.have.lengthOf(1);
        await scene.pay([5n], { ...wallet(), ...consent });
        expect(await scene.paid()).to.equal(5n);
      });
    }
  });
});
