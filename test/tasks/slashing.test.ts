import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { loadFixture, mine, setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, dataLength, dataSlice, id } from "ethers";
import hre, { ethers } from "hardhat";
import { logHistoryOf } from "../../deploy/logHistory";
import { GATEWAY } from "../../protocol/abi/gateway";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { headerDigest, type Header, type Target } from "../../protocol/crosschain/header";
import { createLog } from "../../runtime/log/log";
import { openSession } from "../../tasks/session";
import { LaneHistory } from "../../tasks/validator/slashing/laneHistory";
import { RemoteChain, proveQuorum, sendBurst, signDigest, signRotation } from "../support/contracts/crosschain";
import { OFFENCE } from "../support/contracts/validators";
import { startInProcessEndpoint } from "../support/endpoints/inProcessEndpoint";
import { intercepting } from "../support/endpoints/intercepting";
import { Layer2, bodyOf, commitmentOf } from "../support/layer2/rollup";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters } from "../support/scenes/deployment";
import { temporaryFolder } from "../support/temporaryFolder";
import { busyLane } from "./busyLane";
import { errorMessageOf, run } from "./support";

const REMOTE_TARGET = { chainId: REMOTE_CHAIN, gateway: REMOTE_GATEWAY };
const FALSE = id("false");

/** Returns the line of a log that has these headers, signed by one validator. */
function logged(target: Target, ...headers: readonly Header[]): string {
  const key = attesters()[0]!;
  const attestations = headers.map((header) => ({
    header,
    target,
    signer: key.address,
    signature: signDigest(key, headerDigest(header, target)),
  }));
  let line = "";
  createLog(
    { operator: "one", level: "error" },
    {
      write: (text) => {
        line = text;
      },
    },
  ).error({ attestations });
  return line;
}

describe("validator:slash", () => {
  let lane: Awaited<ReturnType<typeof busyLane>>;
  beforeEach(async () => {
    lane = await loadFixture(busyLane);
  });

  /** Runs the task on a file with this text, and returns all offences that the registry has punished. */
  async function slash(text: string | Buffer, args = {}): Promise<readonly bigint[]> {
    const file = join(temporaryFolder("evidence-"), "evidence");
    writeFileSync(file, text);
    await run(lane.file, "validator:slash", { file, ...args });
    const registry = lane.deployment.validatorRegistry!;
    return (await registry.queryFilter(registry.filters.OperatorSlashed())).map((event) => event.args.offence);
  }

  const forged = (): string =>
    encodeDelivery(new RemoteChain(REMOTE_TARGET).delivery(attesters(), { header: { ...lane.late, toSeq: 999n } }));

  it("slashes each signer of a forged delivery once, and pauses the lane", async () => {
    const input = GATEWAY.encodeFunctionData("deliver", [forged()]);
    await errorMessageOf(slash(input));
    await errorMessageOf(run(lane.file, "validator:pause-lanes", {}));
    await slash(input, { chain: "56" });
    expect(await slash(input, { chain: "56" })).to.deep.equal(Array(3).fill(OFFENCE.invalidHead));
    expect((await lane.gateway.laneState(REMOTE_CHAIN)).paused).to.equal(true);
  });

  it("reads a file that PowerShell saved, and names the line that it cannot parse", async () => {
    const saved = (text: string): Buffer => Buffer.from(`\ufeff\r\n${text} \r\n`, "utf16le");
    const input = GATEWAY.encodeFunctionData("deliver", [forged()]);
    expect(await errorMessageOf(slash(saved(`${input}\r\nnote`), { chain: "56" }))).to.contain("line 3: ");
    expect(await slash(saved(input), { chain: "56" })).to.have.length(3);
  });

  it("parses deliver calldata without trailing ABI padding, which the gateway also accepts", async () => {
    const unpadded = (packed: string): string =>
      dataSlice(GATEWAY.encodeFunctionData("deliver", [packed]), 0, 68 + dataLength(packed));
    const remote = new RemoteChain(lane.remote.target);
    for (let sent = 0; sent <= lane.remote.messages.length; sent++) {
      remote.send({ recipient: REMOTE_GATEWAY, reclaimable: true, deadline: 1n });
    }
    const next = encodeDelivery(remote.delivery(attesters(), { from: BigInt(remote.messages.length) }));
    await ethers.provider.call({ to: lane.gateway, data: unpadded(next) });
    expect(await slash(unpadded(forged()), { chain: "56" })).to.have.length(3);
  });

  it("parses a forged delivery whose message has invalid flags", async () => {
    const remote = new RemoteChain(REMOTE_TARGET);
    remote.send({ recipient: REMOTE_GATEWAY });
    const delivery = remote.delivery(attesters(), { header: { ...lane.early, toSeq: 1n } });
    const messages = delivery.messages.map((each) => concat([dataSlice(each, 0, 57), "0x02", dataSlice(each, 58)]));
    const input = GATEWAY.encodeFunctionData("deliver", [encodeDelivery({ ...delivery, messages })]);
    expect(await slash(input, { chain: "56" })).to.have.length(3);
  });

  it("fetches the evidence transaction from --rpc, and rejects an endpoint that serves another chain than --chain", async () => {
    const data = GATEWAY.encodeFunctionData("deliver", [forged()]);
    const { hash } = await (await ethers.provider.getSigner()).sendTransaction({ to: REMOTE_GATEWAY });
    let served = "0x1";
    const away = await startInProcessEndpoint((method, result) =>
      method === "eth_chainId" ? served : { ...(result as object), input: data },
    );
    try {
      const args = { transaction: hash, chain: "56" };
      expect(await errorMessageOf(slash("", args))).to.contain("--rpc is missing");
      expect(await errorMessageOf(slash("", { ...args, rpc: away.url }))).to.contain("serves chain 1, not 56");
      served = "0x38";
      expect(await slash("", { ...args, rpc: away.url })).to.have.length(3);
    } finally {
      await away.stop();
    }
  });

  it("slashes all signers even if pausing the lanes fails, and validator:pause-lanes can pause them later", async () => {
    const registry = lane.deployment.validatorRegistry!;
    const manager = await lane.gateway.authority();
    const code = await ethers.provider.getCode(manager);
    // A manager without an answer permits nothing.
    await setCode(manager, "0x00");
    await errorMessageOf(slash(GATEWAY.encodeFunctionData("deliver", [forged()]), { chain: "56" }));
    expect(await registry.queryFilter(registry.filters.OperatorSlashed())).to.have.length(3);
    await setCode(manager, code);
    await run(lane.file, "validator:pause-lanes");
    expect((await lane.gateway.laneState(REMOTE_CHAIN)).paused).to.equal(true);
  });

  for (const when of ["early", "late"] as const) {
    it(`proves a signed lane header with a wrong message hash ${when} in the lane's history, from a relayer's log`, async () => {
      expect(await slash(logged(REMOTE_TARGET, { ...lane[when], acc: FALSE }))).to.deep.equal([OFFENCE.invalidHead]);
    });

    it(`proves a signed lane header with a wrong acknowledgment hash ${when} in the lane's history, from a relayer's log`, async () => {
      expect(await slash(logged(REMOTE_TARGET, { ...lane[when], resAcc: FALSE }))).to.deep.equal([
        OFFENCE.invalidResult,
      ]);
    });
  }

  it("builds message and acknowledgment proofs from the gateway's checkpoints if the lane's oldest logs are pruned", async () => {
    const { gateway, remote, deployment } = lane;
    // The acknowledgments are continued from message 256, which is in the third batch.
    const oldestKept = (await gateway.queryFilter(gateway.filters.BatchDelivered()))[2]!.blockNumber;
    const deliver = async (count: number) => {
      await sendBurst(gateway, count);
      const from = BigInt(remote.messages.length + 1);
      for (let sent = 0; sent < count; sent++) {
        remote.send({ recipient: REMOTE_GATEWAY, reclaimable: true, deadline: 1n });
      }
      await gateway.deliver(encodeDelivery(remote.delivery(attesters(), { from })), { gasLimit: 16_000_000 });
      return gateway.laneState(REMOTE_CHAIN);
    };
    await deliver(128);
    const { outSeq, outAcc, inSeq, resAcc } = await deliver(128);
    await deliver(1);
    const session = await openSession(hre, { deployment: lane.file });
    const provider = intercepting(ethers.provider, (method, [filter]) => {
      if (method === "eth_getLogs" && Number((filter as { fromBlock: string }).fromBlock) < oldestKept) {
        throw new Error("pruned history unavailable");
      }
    });
    const ends = { sourceChainId: 31_337n, sourceGateway: await gateway.getAddress() };
    const history = new LaneHistory({ ...session, provider, history: logHistoryOf(provider) }, deployment, {
      ...ends,
      targetChainId: REMOTE_CHAIN,
      targetGateway: REMOTE_GATEWAY,
    });
    expect((await history.head(outSeq))?.acc).to.equal(outAcc);
    expect((await history.result(inSeq))?.resAcc).to.equal(resAcc);
    await errorMessageOf(history.head(2n));
  });

  it("slashes for two conflicting headers of a lane from a remote chain, but not for one such header alone or for a valid header", async () => {
    const { target } = lane.remote;
    const header = lane.remote.header();
    for (const text of [logged(REMOTE_TARGET, lane.early), logged(target, header), "0x1234", ""]) {
      await errorMessageOf(slash(text));
    }
    expect(await slash(logged(target, header, lane.remote.header({ acc: FALSE })))).to.deep.equal([OFFENCE.messages]);
  });

  it("slashes the signers of a signer set rotation that the registry has not published", async () => {
    const rotation = { epoch: 2n, validUntil: 2n ** 40n, signers: [REMOTE_GATEWAY] };
    const { signers, signatures } = signRotation(attesters(), rotation, REMOTE_TARGET);
    const input = GATEWAY.encodeFunctionData("rotate", [rotation, signers, signatures]);
    expect(await slash(input, { chain: "56" })).to.deep.equal(Array(3).fill(OFFENCE.invalidRotation));
  });

  it("slashes the validators who certified a rollup batch, but only after the batch is proven invalid", async () => {
    const { rollup } = lane;
    const layer2 = await lane.layer2.copy();
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const { signers, signatures } = proveQuorum(attesters(), await rollup.certificateDigest(lie.hash, 3, 1));
    const { hash: transaction, from } = await rollup.certify(lie.batch, 1, signers, signatures);
    await errorMessageOf(slash("", { transaction }));
    await rollup.commitProof(commitmentOf(lie, 0, from));
    await mine();
    await rollup.proveFraud(layer2.proofOf(lie, 0, from));
    expect(await slash("", { transaction })).to.deep.equal(Array(3).fill(OFFENCE.invalidCertificate));
  });

  it("slashes validators who certified a batch built on an invalid one, given the certify transaction or a relayer's saved signatures", async () => {
    const { rollup } = lane;
    const layer2 = await lane.layer2.copy();
    const valid = layer2.latest;
    const lie = await layer2.post(Layer2.lie(await layer2.draft([bodyOf(layer2, 0)]), 0));
    const descendant = await layer2.run([bodyOf(layer2, 0)]);
    const { signers, signatures } = proveQuorum(attesters(), await rollup.certificateDigest(descendant.hash, 4, 1));
    const { hash: transaction, from } = await rollup.certify(descendant.batch, 1, signers, signatures);
    await rollup.commitProof(commitmentOf(lie, 0, from));
    await mine();
    await rollup.proveFraud(layer2.proofOf(lie, 0, from));

    // The validator with the highest address is not part of the quorum, so its signatures are not on chain.
    const key = attesters().reduce((a, b) => (BigInt(a.address) > BigInt(b.address) ? a : b));
    const served = async (...batches: readonly (typeof valid)[]): Promise<string> => {
      const certificates = batches.map(async ({ hash: batchHash, batch: { number } }) => {
        const signature = signDigest(key, await rollup.certificateDigest(batchHash, number, 1));
        return { batchHash, number: `${number}`, epoch: "1", signer: key.address, signature };
      });
      return JSON.stringify({ certificates: await Promise.all(certificates) });
    };
    expect(await errorMessageOf(slash(await served(valid)))).to.contain(valid.hash);
    expect(await slash(await served(valid, descendant))).to.deep.equal([OFFENCE.invalidCertificate]);
    expect(await slash("", { transaction })).to.deep.equal(Array(4).fill(OFFENCE.invalidCertificate));
  });
});
