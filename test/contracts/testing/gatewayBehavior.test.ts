import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, concat, dataLength, dataSlice, parseEther } from "ethers";
import { LANE_FEES, LANE_LIMITS } from "../../../deploy/parameters/lanes";
import { extend, messageSeed } from "../../../protocol/crosschain/hashChain";
import { DEFAULT_GAS_LIMIT, interoperableAddress, messageId, messageLeaf } from "../../../protocol/crosschain/message";
import type { ReceiverMock, ReplierMock } from "../../../typechain-types";
import { ATTRIBUTE, PAYLOAD, attribute, deploy } from "../../support/contracts/crosschain";
import {
  AWAY_CHAIN,
  HOME_CHAIN,
  deployLocalPair,
  deployRealPair,
  sentMessages,
  type GatewayEnd,
  type GatewayPair,
} from "../../support/contracts/gatewayPairs";

const STATUS = { unknown: 0n, pending: 1n, succeeded: 2n, failed: 3n, failedFinal: 4n } as const;
const MWEI = 1_000_000n;
/** An upper bound of the gas that `ReceiverMock` uses before it reads `gasleft()`. */
const ENTRY_GAS = 1_000n;

interface Sending {
  readonly to?: string;
  readonly gasLimit?: bigint;
  readonly attributes?: readonly string[];
}

for (const [name, deployPair] of [
  ["Gateway", deployRealPair],
  ["LocalGateway", deployLocalPair],
] as const) {
  describe(`What an application sees of ${name}`, () => {
    let pair: GatewayPair;
    let home: GatewayEnd;
    let away: GatewayEnd;
    let receiver: ReceiverMock;
    let recipient: string;

    beforeEach(async () => {
      pair = await deployPair();
      ({ home, away } = pair);
      receiver = await deploy<ReceiverMock>("ReceiverMock", [], away.signer);
      recipient = interoperableAddress(AWAY_CHAIN, await receiver.getAddress());
    });

    /** Sends a paid message from the home chain, and returns its ID. */
    async function send(payload: string, { to, gasLimit, attributes = [] }: Sending = {}): Promise<string> {
      const target = to === undefined ? recipient : interoperableAddress(AWAY_CHAIN, to);
      const all = gasLimit === undefined ? [...attributes] : [...attributes, ATTRIBUTE.gasLimit(gasLimit)];
      const value = await home.gateway.quote(AWAY_CHAIN, dataLength(payload), gasLimit ?? DEFAULT_GAS_LIMIT);
      const id = await home.gateway.sendMessage.staticCall(target, payload, all, { value });
      await home.gateway.sendMessage(target, payload, all, { value });
      return id;
    }

    /** Sends, delivers and acknowledges a message, and returns its ID. */
    async function relay(payload: string, sending?: Sending): Promise<string> {
      const id = await send(payload, sending);
      await home.deliverNext();
      await home.acknowledge();
      return id;
    }

    const inAnHour = async (): Promise<bigint> => BigInt(await time.latest()) + 3_600n;

    describe("sending", () => {
      it("quotes the default fees, and requires exactly the quote", async () => {
        const fee = (LANE_FEES.base + LANE_FEES.perGas * DEFAULT_GAS_LIMIT + LANE_FEES.perByte) * MWEI;
        expect(await home.gateway.quote(AWAY_CHAIN, 1, DEFAULT_GAS_LIMIT)).to.equal(fee);
        for (const value of [0n, fee - 1n, fee + 1n]) {
          await expect(home.gateway.sendMessage(recipient, "0x00", [], { value }))
            .to.be.revertedWithCustomError(home.gateway, "WrongFee")
            .withArgs(value, fee);
        }
      });

      it("emits MessageSent, adds the message to the hash chain and reports it as pending", async () => {
        const sourceGateway = await home.gateway.getAddress();
        const targetGateway = await away.gateway.getAddress();
        const lane = { sourceChainId: HOME_CHAIN, sourceGateway, targetChainId: AWAY_CHAIN, targetGateway };
        const id = messageId({ ...lane, seq: 1n });
        const sender = interoperableAddress(HOME_CHAIN, await home.signer.getAddress());
        const value = await home.gateway.quote(AWAY_CHAIN, 1, DEFAULT_GAS_LIMIT);
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.unknown);
        await expect(home.gateway.sendMessage(recipient, "0x00", [], { value }))
          .to.emit(home.gateway, "MessageSent")
          .withArgs(id, sender, recipient, "0x00", 0n, []);
        const [message] = await sentMessages(home.gateway);
        const { outAcc } = await home.gateway.laneState(AWAY_CHAIN);
        expect(outAcc).to.equal(extend(messageSeed(lane), messageLeaf(message!)));
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.pending);
        expect(await home.gateway.checkpoint(AWAY_CHAIN, 1)).to.equal(ZeroHash);
      });

      it("has the default limits", async () => {
        const { headerInterval, maxGas, maxBytes } = await home.gateway.laneState(AWAY_CHAIN);
        expect({ headerInterval, maxGas, maxBytes }).to.deep.equal(LANE_LIMITS);
      });

      it("rejects an invalid message with the error for its cause", async () => {
        const past = ATTRIBUTE.deadline(BigInt(await time.latest()));
        const reclaimable = ATTRIBUTE.reclaimable(true);
        const tooLong = `0x${"00".repeat(Number(LANE_LIMITS.maxBytes) + 1)}`;
        const cases: readonly (readonly [string, string, string, string[]])[] = [
          ["UnknownLane", interoperableAddress(5n, await receiver.getAddress()), "0x", []],
          ["InvalidRecipient", "0x1234", "0x", []],
          ["PayloadTooLong", recipient, tooLong, []],
          ["GasLimitTooHigh", recipient, "0x", [ATTRIBUTE.gasLimit(LANE_LIMITS.maxGas + 1n)]],
          ["DeadlineOutOfRange", recipient, "0x", [past]],
          ["DuplicateAttribute", recipient, "0x", [reclaimable, reclaimable]],
          ["UnsupportedAttribute", recipient, "0x", [attribute("other(uint256)", 1n)]],
        ];
        for (const [error, ...message] of cases) {
          await expect(home.gateway.sendMessage(...message)).to.be.revertedWithCustomError(home.gateway, error);
        }
        await expect(home.gateway.quote(5n, 0, 0)).to.be.revertedWithCustomError(home.gateway, "UnknownLane");
      });

      it("reports which attributes it supports", async () => {
        expect(await home.gateway.supportsAttribute(dataSlice(ATTRIBUTE.deadline(0n), 0, 4))).to.equal(true);
        expect(await home.gateway.supportsAttribute("0x12345678")).to.equal(false);
      });
    });

    describe("delivery", () => {
      it("passes the ID, sender and payload to the recipient, and succeeds only with the acknowledgment", async () => {
        const id = await send("0x00c0de");
        const payout = await home.signer.getAddress();
        await expect(home.deliverNext())
          .to.emit(away.gateway, "BatchDelivered")
          .withArgs(HOME_CHAIN, 1n, 1n, 0n, payout);
        expect(await receiver.received()).to.deep.equal([id]);
        expect(await receiver.lastSender()).to.equal(interoperableAddress(HOME_CHAIN, payout));
        expect(await receiver.lastPayload()).to.equal("0x00c0de");
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.pending);
        await expect(home.acknowledge())
          .to.emit(home.gateway, "ResultRecorded")
          .withArgs(AWAY_CHAIN, 1n, 1n, 0n, payout);
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.succeeded);
        const { ackAcc } = await home.gateway.laneState(AWAY_CHAIN);
        expect((await away.gateway.laneState(HOME_CHAIN)).resAcc).to.equal(ackAcc);
      });

      it("reverts with NothingToDeliver if every message is delivered and acknowledged", async () => {
        await relay(PAYLOAD.accept);
        await expect(home.deliverNext()).to.be.revertedWithCustomError(away.gateway, "NothingToDeliver");
        await expect(home.acknowledge()).to.be.revertedWithCustomError(home.gateway, "NothingToDeliver");
      });

      it("gives the recipient the message's gas limit, or the lane's minimum if that is higher", async () => {
        await relay(PAYLOAD.accept);
        expect(await receiver.lastGas()).to.be.within(DEFAULT_GAS_LIMIT - ENTRY_GAS, DEFAULT_GAS_LIMIT);
        await relay(PAYLOAD.accept, { gasLimit: 300_000n });
        expect(await receiver.lastGas()).to.be.within(300_000n - ENTRY_GAS, 300_000n);
        await away.gateway.setMinGas(HOME_CHAIN, 400_000n);
        await relay(PAYLOAD.accept, { gasLimit: 300_000n });
        expect(await receiver.lastGas()).to.be.within(400_000n - ENTRY_GAS, 400_000n);
      });

      it("reverts with InsufficientGas instead of failing a message if the transaction has too little gas", async () => {
        await send(PAYLOAD.accept, { gasLimit: 2_000_000n });
        await expect(home.deliverNext(1_000_000n)).to.be.revertedWithCustomError(away.gateway, "InsufficientGas");
      });

      it("delivers the longest payload unchanged", async () => {
        const counting = Uint8Array.from({ length: Number(LANE_LIMITS.maxBytes) - 1 }, (_, index) => index % 251);
        const payload = concat([PAYLOAD.revert, counting]);
        await relay(payload);
        const [message] = await sentMessages(home.gateway);
        expect(await away.gateway.retriable(HOME_CHAIN, 1n)).to.equal(messageLeaf(message!));
      });

      it("keeps the order of messages, and continues after one that fails", async () => {
        const ids = [await send(PAYLOAD.accept), await send(PAYLOAD.revert), await send(PAYLOAD.accept)];
        for (let left = ids.length; left > 0; left--) await home.deliverNext();
        await home.acknowledge();
        const statuses = await Promise.all(ids.map((id) => home.gateway.statusOf(id)));
        expect(statuses).to.deep.equal([STATUS.succeeded, STATUS.failed, STATUS.succeeded]);
        expect(await receiver.received()).to.deep.equal([ids[0], ids[2]]);
      });

      it("fails a message whose recipient runs out of gas, returns a wrong value, has no code or is the gateway", async () => {
        const ids = [
          await relay(PAYLOAD.burnGas),
          await relay(PAYLOAD.wrongSelector),
          await relay(PAYLOAD.shortReturn),
          await relay(PAYLOAD.accept, { to: await away.signer.getAddress() }),
          await relay(PAYLOAD.accept, { to: await away.gateway.getAddress() }),
        ];
        for (const id of ids) expect(await home.gateway.statusOf(id)).to.equal(STATUS.failed);
      });

      it("does not let a recipient retry or withdraw during a delivery", async () => {
        const abi = away.gateway.interface;
        const calls = [
          abi.encodeFunctionData("retry", [HOME_CHAIN, "0x"]),
          abi.encodeFunctionData("withdraw", [ZeroAddress, await receiver.getAddress()]),
        ];
        for (const call of calls) {
          await relay(PAYLOAD.reenter(call), { gasLimit: 1_000_000n });
          expect(abi.parseError(await receiver.reentryReturnData())?.name).to.equal("ReentrancyGuardReentrantCall");
        }
      });
    });

    describe("retries", () => {
      it("runs a failed message once with more than its gas limit, and leaves its status as failed", async () => {
        const id = await relay(PAYLOAD.needGas(1_000_000n));
        await expect(home.retry(id)).to.emit(away.gateway, "MessageRetried").withArgs(id);
        expect(await receiver.received()).to.deep.equal([id]);
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.failed);
        await expect(home.retry(id)).to.be.revertedWithCustomError(away.gateway, "NotRetriable");
      });

      it("reverts with RetryFailed if the message fails again, and allows another retry", async () => {
        const id = await relay(PAYLOAD.revert);
        await expect(home.retry(id)).to.be.revertedWithCustomError(away.gateway, "RetryFailed").withArgs(1n);
        await receiver.setHealed(true);
        await home.retry(id);
        expect(await receiver.executions(id)).to.equal(1n);
      });

      it("reverts with NotRetriable for a message that succeeded, is reclaimable or is undelivered", async () => {
        const succeeded = await relay(PAYLOAD.accept);
        const reclaimable = await relay(PAYLOAD.revert, { attributes: [ATTRIBUTE.reclaimable(true)] });
        const undelivered = await send(PAYLOAD.accept);
        expect(await home.gateway.statusOf(reclaimable)).to.equal(STATUS.failedFinal);
        for (const id of [succeeded, reclaimable, undelivered]) {
          await expect(home.retry(id)).to.be.revertedWithCustomError(away.gateway, "NotRetriable");
        }
        await expect(away.gateway.retry(HOME_CHAIN, "0x00")).to.be.revertedWithCustomError(
          away.gateway,
          "MessageMalformed",
        );
      });
    });

    describe("deadlines", () => {
      it("executes a message at its deadline, and fails one after it without calling the recipient", async () => {
        const deadline = await inAnHour();
        const attributes = [ATTRIBUTE.deadline(deadline), ATTRIBUTE.reclaimable(true)];
        const punctual = await send(PAYLOAD.accept, { attributes });
        const late = await send(PAYLOAD.accept, { attributes });
        await pair.setAwayTime(deadline);
        await home.deliverNext();
        await home.deliverNext();
        await home.acknowledge();
        expect(await receiver.received()).to.deep.equal([punctual]);
        expect(await home.gateway.statusOf(late)).to.equal(STATUS.failedFinal);
      });

      it("reverts with MessageExpired on a retry after the deadline", async () => {
        const deadline = await inAnHour();
        const id = await relay(PAYLOAD.revert, { attributes: [ATTRIBUTE.deadline(deadline)] });
        await pair.setAwayTime(deadline + 1n);
        await expect(home.retry(id))
          .to.be.revertedWithCustomError(away.gateway, "MessageExpired")
          .withArgs(1n, deadline);
      });
    });

    describe("replies", () => {
      let replier: ReplierMock;
      let to: string;

      beforeEach(async () => {
        replier = await deploy<ReplierMock>("ReplierMock", [], away.signer);
        to = await replier.getAddress();
        await away.signer.sendTransaction({ to, value: parseEther("1") });
      });

      it("lets a recipient send two messages of a kilobyte within the default gas limit", async () => {
        const id = await relay(`0x${"ab".repeat(1_001)}`, { to });
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.succeeded);
        await away.deliverNext();
        await away.deliverNext();
        // The replies go to an account without code, so the home gateway stores their hashes for a retry.
        const stored = [await home.gateway.retriable(AWAY_CHAIN, 1n), await home.gateway.retriable(AWAY_CHAIN, 2n)];
        expect(stored).to.deep.equal((await sentMessages(away.gateway)).map(messageLeaf));
      });

      it("drops the replies of a recipient that reverts, and keeps those of its retry", async () => {
        await replier.setRejecting(true);
        const id = await relay("0xab", { to });
        await expect(away.deliverNext()).to.be.revertedWithCustomError(home.gateway, "NothingToDeliver");
        await replier.setRejecting(false);
        await home.retry(id);
        await expect(away.deliverNext()).to.emit(home.gateway, "BatchDelivered");
      });
    });

    describe("fees", () => {
      it("credits the fee and its top-up to the deliverer with the acknowledgment, even after a failure", async () => {
        const id = await send(PAYLOAD.revert);
        const total = (await home.gateway.quote(AWAY_CHAIN, 1, DEFAULT_GAS_LIMIT)) + MWEI;
        await home.gateway.topUp(id, { value: MWEI });
        expect(await home.gateway.feeOf(id)).to.equal(total);
        await home.deliverNext();
        expect(await home.gateway.owed(home.signer, ZeroAddress)).to.equal(0n);
        await home.acknowledge();
        await expect(home.gateway.withdraw(ZeroAddress, home.signer)).to.changeEtherBalance(home.signer, total);
        await expect(home.gateway.topUp(id, { value: MWEI })).to.be.revertedWithCustomError(home.gateway, "NotPending");
      });
    });

    describe("lane settings", () => {
      it("applies new fees and limits to later messages", async () => {
        await home.gateway.setFees(AWAY_CHAIN, { base: 7n, perGas: 0n, perByte: 1n });
        await home.gateway.setLimits(AWAY_CHAIN, { ...LANE_LIMITS, maxBytes: 2n });
        expect(await home.gateway.laneFees(AWAY_CHAIN)).to.deep.equal([7n, 0n, 1n]);
        expect(await home.gateway.quote(AWAY_CHAIN, 2, DEFAULT_GAS_LIMIT)).to.equal(9n * MWEI);
        await expect(send("0x000000")).to.be.revertedWithCustomError(home.gateway, "PayloadTooLong");
      });

      it("rejects invalid limits and unknown lanes", async () => {
        for (const [error, chainId, change] of [
          ["ZeroHeaderInterval", AWAY_CHAIN, { headerInterval: 0n }],
          ["GasBelowDefault", AWAY_CHAIN, { maxGas: DEFAULT_GAS_LIMIT - 1n }],
          ["UnknownLane", 5n, {}],
        ] as const) {
          const changing = home.gateway.setLimits(chainId, { ...LANE_LIMITS, ...change });
          await expect(changing).to.be.revertedWithCustomError(home.gateway, error);
        }
      });

      it("stops sending and acknowledgments while the source is paused", async () => {
        const id = await send(PAYLOAD.accept);
        await home.gateway.pauseLane(AWAY_CHAIN);
        await home.deliverNext();
        await expect(send(PAYLOAD.accept)).to.be.revertedWithCustomError(home.gateway, "LanePaused");
        await expect(home.acknowledge()).to.be.revertedWithCustomError(home.gateway, "LanePaused");
        await home.gateway.unpauseLane(AWAY_CHAIN);
        await home.acknowledge();
        expect(await home.gateway.statusOf(id)).to.equal(STATUS.succeeded);
      });

      it("stops deliveries and retries while the target is paused", async () => {
        const failed = await relay(PAYLOAD.revert);
        await send(PAYLOAD.accept);
        await away.gateway.pauseLane(HOME_CHAIN);
        await expect(home.deliverNext()).to.be.revertedWithCustomError(away.gateway, "LanePaused");
        await expect(home.retry(failed)).to.be.revertedWithCustomError(away.gateway, "LanePaused");
      });
    });
  });
}
