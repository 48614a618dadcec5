import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { toBeHex } from "ethers";
import { consentOf, publishEpoch } from "../../deploy/operators";
import { sortSigners } from "../../protocol/crosschain/quorum";
import { deriveRestoration } from "../../tasks/qcp/restore/restorations";
import type { Restored } from "../../tasks/qcp/restore/restore";
import { setOfPreviousKeys } from "../../tasks/qcp/restore/signerSets";
import type { SafeBatch } from "../../tasks/role/safeBatch";
import { messagesEvidence } from "../support/contracts/validators";
import type { RpcServer } from "../support/endpoints/loopback";
import { namedWallet } from "../support/namedWallet";
import { REMOTE_CHAIN, attesters, parts } from "../support/scenes/deployment";
import { expiredRemote, serveAsChain, type ExpiredRemote } from "./expiredRemote";
import { afresh, errorMessageOf, run, writeDeploymentFile, type TasksFixture } from "./support";

const DAY = 86_400;
const MULTISIG = { from: "1" };

async function expired(): Promise<ExpiredRemote & TasksFixture> {
  return { ...(await expiredRemote()), file: await writeDeploymentFile() };
}

describe("Tasks that read another chain before an irreversible call", () => {
  let fixture: ExpiredRemote & TasksFixture;
  let endpoint: RpcServer;
  before(async () => {
    endpoint = await serveAsChain(REMOTE_CHAIN);
  });
  after(() => endpoint.stop());
  beforeEach(async () => {
    fixture = await afresh(expired);
  });

  const restore = (args: object = {}): Promise<Restored> =>
    run(fixture.file, "qcp:restore", { home: `${REMOTE_CHAIN}`, homeRpc: endpoint.url, ...MULTISIG, ...args });

  /** Lets a day pass, which is longer than the delay, and publishes the next epoch. */
  async function nextDay(): Promise<void> {
    await time.increase(DAY);
    await publishEpoch(fixture.home.validatorRegistry!, (await parts()).user);
  }

  /** Gives the first two validators new keys, and returns them. */
  async function replaceTwoKeys(): Promise<readonly string[]> {
    const registry = fixture.home.validatorRegistry!;
    const keys: string[] = [];
    for (const [index, operator] of (await parts()).operators.slice(0, 2).entries()) {
      const key = namedWallet(`next attester ${index}`);
      const consent = await consentOf(registry, await operator.getAddress(), key);
      await registry.connect(operator).setSigner(key.address, consent);
      keys.push(key.address);
    }
    await nextDay();
    return keys;
  }

  describe("qcp:restore", () => {
    it("executes the epoch that it scheduled, although the home chain has published another since", async () => {
      const { gateway } = fixture.deployment;
      const { validUntil, signers } = await fixture.home.validatorRegistry!.epochRecord(2);
      const rotation = { epoch: 2n, validUntil, signers: [...signers] };
      expect(await restore()).to.deep.include({ outcome: "scheduled", rotation });
      await nextDay();
      expect(await restore()).to.deep.include({ outcome: "executed", rotation });
      expect([await gateway.currentEpoch(), await gateway.epochValidUntil(2)]).to.deep.equal([2n, validUntil]);
      expect(await restore()).to.include({ outcome: "done" });
      expect(await errorMessageOf(restore({ again: true }))).to.contain("needs no restoration");
    });

    it("writes each step for a Safe, and then records its transaction", async () => {
      const { multisig } = await parts();
      for (const step of ["schedule", "execute"]) {
        const safe = join(dirname(fixture.file), `${step}.json`);
        expect(await restore({ safe, from: undefined })).to.include({ outcome: "printed", step });
        const [call] = (JSON.parse(await readFile(safe, "utf8")) as SafeBatch).transactions;
        await multisig.sendTransaction({ ...call });
        await nextDay();
      }
      expect(await fixture.deployment.gateway.currentEpoch()).to.equal(2n);
      expect(await restore({ from: undefined })).to.include({ outcome: "done" });
    });

    it("refuses a set with a slashed key, and cancels it if it is scheduled", async () => {
      await restore();
      await fixture.home.slashing!.proveMessages(...messagesEvidence(attesters()[0]!));
      expect(await errorMessageOf(restore())).to.contain("--cancel");
      expect(await restore({ cancel: true })).to.include({ outcome: "cancelled" });
      expect(await errorMessageOf(restore())).to.contain("qcp:rotate");
    });

    it("asks for a new epoch if the latest one expires during the delay", async () => {
      await time.increase(7 * DAY - 30);
      expect(await errorMessageOf(restore())).to.contain("qcp:rotate");
    });

    it("restores the previous keys on request if the latest set keeps too few, and replaces a lost key", async () => {
      const [successor = ""] = await replaceTwoKeys();
      const [lost = "", ...working] = attesters().map(({ address }) => address);
      expect(await errorMessageOf(restore())).to.contain("--previous-keys");
      expect(await errorMessageOf(restore({ previousKeys: true, lost: successor }))).to.contain("not one of");
      await restore({ previousKeys: true, lost });
      expect(await errorMessageOf(restore({ previousKeys: true }))).to.contain("Another restoration is scheduled");
      await nextDay();
      expect(await restore({ previousKeys: true, lost })).to.include({ outcome: "executed" });
      expect(await fixture.deployment.gateway.signersOf(2)).to.deep.equal(sortSigners([successor, ...working]));
      expect(await restore({ previousKeys: true, lost })).to.include({ outcome: "done" });
    });

    it("replaces role:call, which can still cancel the call", async () => {
      const { rotation } = await restore();
      const args = `[${rotation.epoch},${rotation.validUntil},[${rotation.signers.join()}]]`;
      const call = { function: "restoreEpoch", args, ...MULTISIG };
      const mistyped = { ...call, args: args.replace("[", "[200") };
      expect(await errorMessageOf(run(fixture.file, "role:call", mistyped))).to.contain("qcp:restore");
      expect(await run(fixture.file, "role:call", { ...call, cancel: true })).to.include({ outcome: "cancelled" });
    });
  });

  describe("qcp:add-lane --target", () => {
    it("accepts only an address at which the other chain has a gateway", async () => {
      const other = await serveAsChain(97n);
      const addLane = (gateway: unknown): Promise<unknown> =>
        run(fixture.file, "qcp:add-lane", { chain: "97", gateway, target: other.url, ...MULTISIG });
      try {
        for (const wrong of [toBeHex(0x1234, 20), fixture.home.qscFactory.target]) {
          expect(await errorMessageOf(addLane(wrong))).to.contain("has no gateway");
        }
        expect(await addLane(fixture.home.gateway.target)).to.include({ outcome: "scheduled" });
      } finally {
        await other.stop();
      }
    });
  });
});

describe("A restored set of the previous keys", () => {
  const keys = (first: number, count: number): string[] =>
    Array.from({ length: count }, (_, index) => toBeHex(first + index, 20));

  it("never has a slashed key, even if the gateway accepts no set without one", () => {
    const elected = sortSigners(keys(0x100, 4));
    const latest = { epoch: 9n, validUntil: 1n, signers: sortSigners(keys(0x300, 4)) };
    const remote = { current: { epoch: 1n, validUntil: 0n, signers: elected }, elected, minSigners: 4 };
    const withSlashed = (count: number): readonly string[] => {
      const all = [...elected, ...latest.signers];
      const owners = new Map(
        all.map((key, index) => [key, { operator: key, isSlashed: index < count, isRetired: false }]),
      );
      return deriveRestoration({ home: { epochs: [latest], owners }, remote, lost: [] }, 0n).signers;
    };
    expect(withSlashed(1)).to.deep.equal([...elected.slice(1), latest.signers[0]]);
    expect(() => withSlashed(2)).to.throw("lost or slashed");
  });

  it("satisfies the gateway's rule and can sign, and exists whenever more than a third of the keys work", () => {
    for (let size = 4; size <= 21; size++) {
      for (let count = 0; count <= size; count++) {
        const available = { working: keys(0x100, count), lost: keys(0x200, size - count), newcomers: keys(0x300, 21) };
        const set = setOfPreviousKeys({ ...available, electedSize: size }, 4);
        expect(set !== undefined, `${count} of ${size}`).to.equal(3 * count > size);
        if (set === undefined) continue;
        const among = (list: readonly string[]): number => set.filter((key) => list.includes(key.toLowerCase())).length;
        const needed = Math.floor(set.length / 3) + Math.floor(size / 3) + 1;
        expect(set.length - among(available.newcomers)).to.be.at.least(needed);
        expect(3 * (set.length - among(available.lost))).to.be.at.least(2 * set.length);
      }
    }
  });
});
