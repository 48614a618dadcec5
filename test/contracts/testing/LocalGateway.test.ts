import { readFileSync } from "node:fs";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroHash, dataLength, dataSlice, id as hashOf } from "ethers";
import { DEFAULT_GAS_LIMIT, interoperableAddress } from "../../../protocol/crosschain/message";
import { loadSolc } from "../../../tools/compiler/solc";
import type { LocalGateway, ReceiverMock } from "../../../typechain-types";
import { ATTRIBUTE, PAYLOAD, deploy } from "../../support/contracts/crosschain";
import { AWAY_CHAIN, HOME_CHAIN, deployLocalGateways } from "../../support/contracts/gatewayPairs";
import { createOtherChain } from "../../support/contracts/otherChain";

const SOURCE = "contracts/testing/LocalGateway.sol";
const FOUNDRY_VM = dataSlice(hashOf("hevm cheat code"), 12);
const SUCCEEDED = 2n;
/** The limits of EIP-170 and EIP-3860. */
const MAX_CODE_BYTES = 24_576;
const MAX_INIT_CODE_BYTES = 49_152;

interface Bytecodes {
  readonly evm: Readonly<Record<"bytecode" | "deployedBytecode", { readonly object: string }>>;
}

interface Output {
  readonly contracts: Readonly<Record<string, Readonly<Record<string, Bytecodes>>>>;
}

describe("LocalGateway", () => {
  let home: LocalGateway;
  let away: LocalGateway;
  let receiver: ReceiverMock;

  beforeEach(async () => {
    ({ home, away } = await loadFixture(deployLocalGateways));
    receiver = await deploy<ReceiverMock>("ReceiverMock");
  });

  async function send(from: LocalGateway, chainId: bigint, payload: string, ...attributes: string[]): Promise<string> {
    const value = await from.quote(chainId, dataLength(payload), DEFAULT_GAS_LIMIT);
    const recipient = interoperableAddress(chainId, await receiver.getAddress());
    await from.sendMessage(recipient, payload, attributes, { value });
    return from.lastMessageId();
  }

  it("relays the pending messages of all its lanes, including those that are already delivered", async () => {
    await home.openLane(await deploy<LocalGateway>("LocalGateway", [56n]));
    const ids = [
      await send(home, AWAY_CHAIN, PAYLOAD.accept),
      await send(home, AWAY_CHAIN, PAYLOAD.accept),
      await send(home, 56n, PAYLOAD.accept),
    ];
    await home.deliverNext(AWAY_CHAIN);
    await home.relay();
    expect(await home.laneChainIds()).to.deep.equal([AWAY_CHAIN, 56n]);
    expect(await receiver.received()).to.deep.equal(ids);
    for (const id of ids) expect(await home.statusOf(id)).to.equal(SUCCEEDED);
    await expect(home.relay()).to.be.revertedWithCustomError(home, "NothingToDeliver");
  });

  it("shows a recipient the simulated chain of the sender, and the ID that the sender got", async () => {
    const id = await send(away, HOME_CHAIN, PAYLOAD.accept);
    await away.relay();
    const [{ args } = expect.fail("no message")] = await away.queryFilter(away.filters.MessageSent());
    expect(await receiver.lastSender()).to.equal(interoperableAddress(AWAY_CHAIN, dataSlice(args.sender, -20)));
    expect(await receiver.received()).to.deep.equal([id]);
    expect(await away.statusOf(id)).to.equal(SUCCEEDED);
  });

  it("emits why a message failed", async () => {
    const rejected = await send(home, AWAY_CHAIN, PAYLOAD.revert);
    const rejection = receiver.interface.encodeErrorResult("Rejected", [rejected]);
    await expect(home.relay()).to.emit(away, "MessageFailed").withArgs(rejected, rejection);

    const outOfGas = await send(home, AWAY_CHAIN, PAYLOAD.burnGas);
    await expect(home.relay()).to.emit(away, "MessageFailed").withArgs(outOfGas, "0x");

    const deadline = BigInt(await time.latest()) + 100n;
    const expired = await send(home, AWAY_CHAIN, PAYLOAD.accept, ATTRIBUTE.deadline(deadline));
    const expiry = away.interface.encodeErrorResult("MessageExpired", [3n, deadline]);
    await time.increaseTo(deadline);
    await expect(home.relay()).to.emit(away, "MessageFailed").withArgs(expired, expiry);
  });

  it("reverts with UnknownMessage for a message that another gateway sent", async () => {
    for (const id of [ZeroHash, await send(home, AWAY_CHAIN, PAYLOAD.accept)]) {
      await expect(away.retryMessage(id)).to.be.revertedWithCustomError(away, "UnknownMessage").withArgs(id);
    }
  });

  it("refuses a lane to its own chain, and a second lane between two chains on either side", async () => {
    const twin = await deploy<LocalGateway>("LocalGateway", [HOME_CHAIN]);
    await expect(home.openLane(twin)).to.be.revertedWithCustomError(home, "InvalidLane");
    await expect(away.openLane(home)).to.be.revertedWithCustomError(away, "LaneExists");
    await expect(twin.openLane(away)).to.be.revertedWithCustomError(away, "LaneExists");
  });

  for (const chainId of [1n, 56n, 97n, 31_336n, 31_400n]) {
    it(`reverts with NotATestChain if it is deployed on chain ${chainId}`, async () => {
      const chain = await createOtherChain(chainId);
      const deploying = deploy("LocalGateway", [chainId], await chain.getSigner());
      await expect(deploying).to.be.revertedWithCustomError(home, "NotATestChain").withArgs(chainId);
    });
  }

  for (const chainId of [1_337n, 31_399n]) {
    it(`can be deployed on the local chain ${chainId}`, async () => {
      const chain = await createOtherChain(chainId);
      const gateway = await deploy<LocalGateway>("LocalGateway", [56n], await chain.getSigner());
      expect(await gateway.CHAIN_ID()).to.equal(56n);
    });
  }

  it("can be deployed with a live chain's ID if Foundry's cheatcode address has code, as in a fork test", async () => {
    const chain = await createOtherChain(56n);
    await chain.send("hardhat_setCode", [FOUNDRY_VM, "0x00"]);
    const gateway = await deploy<LocalGateway>("LocalGateway", [56n], await chain.getSigner());
    expect(await gateway.CHAIN_ID()).to.equal(56n);
  });

  it("compiles without mocks, and fits the size limits without the optimizer", () => {
    const read = (path: string): { readonly contents: string } => {
      expect(path).to.match(/^(@openzeppelin\/contracts|contracts(?!\/mocks))\//);
      return { contents: readFileSync(path.startsWith("@") ? require.resolve(path) : path, "utf8") };
    };
    const outputSelection = { [SOURCE]: { "*": ["evm.bytecode.object", "evm.deployedBytecode.object"] } };
    const input = {
      language: "Solidity",
      sources: { [SOURCE]: { content: read(SOURCE).contents } },
      settings: { evmVersion: "cancun", outputSelection },
    };
    const output = JSON.parse(loadSolc().compile(JSON.stringify(input), { import: read })) as Output;
    const { evm } = output.contracts[SOURCE]!.LocalGateway!;
    expect(evm.deployedBytecode.object.length / 2).to.be.at.most(MAX_CODE_BYTES);
    expect(evm.bytecode.object.length / 2).to.be.at.most(MAX_INIT_CODE_BYTES);
  });
});
