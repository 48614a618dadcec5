import type { HardhatEthersProvider } from "@nomicfoundation/hardhat-ethers/internal/hardhat-ethers-provider";
import { expect } from "chai";
import { ZeroAddress, concat, dataSlice, id, toBeHex, type Signer, type Wallet } from "ethers";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import {
  DEFAULT_GAS_LIMIT,
  encodeMessage,
  interoperableAddress,
  parseInteroperableAddress,
} from "../../../protocol/crosschain/message";
import { mined } from "../../../sdk/chain/mined";
import type { AccessManager, Gateway, QSC } from "../../../typechain-types";
import type {} from "../../../typechain-types/hardhat";
import {
  DAY,
  LIMITS,
  MIN_SIGNERS,
  OVERLAP,
  ROTATION_DELAY,
  RemoteChain,
  deploy,
  signerWallets,
} from "../../support/contracts/crosschain";
import { createOtherChain } from "../../support/contracts/otherChain";

const OTHER_CHAIN = 56n;
const SUPPLY = 1_000n;
const STATUS = { pending: 1n, succeeded: 2n, failed: 3n, failedFinal: 4n } as const;

/** One of two real chains with a real gateway each. */
interface End {
  readonly chainId: bigint;
  readonly admin: Signer;
  readonly user: Signer;
  readonly gateway: Gateway;
}

/** An ERC-7930 address of a contract or account on an end. */
async function on(end: End, account: { getAddress(): Promise<string> }): Promise<string> {
  return interoperableAddress(end.chainId, await account.getAddress());
}

async function deployEnd(admin: Signer, user: Signer, wallets: readonly Wallet[]): Promise<End> {
  const provider = admin.provider!;
  const manager = await deploy<AccessManager>("AccessManager", [await admin.getAddress()], admin);
  const now = BigInt((await provider.getBlock("latest"))!.timestamp);
  const genesis = { epoch: 1n, validUntil: now + 6n * DAY, signers: wallets.map(({ address }) => address) };
  const parameters = [manager, MIN_SIGNERS, ROTATION_DELAY, OVERLAP, genesis];
  const gateway = await deploy<Gateway>("Gateway", parameters, admin);
  return { chainId: (await provider.getNetwork()).chainId, admin, user, gateway };
}

/** A relayer for one direction: reads the source, signs its state, delivers to the target. */
class Direction {
  private readonly mirror: RemoteChain;
  private results = 0;

  private constructor(
    readonly source: End,
    readonly target: End,
    private readonly wallets: readonly Wallet[],
    sourceGateway: string,
    targetGateway: string,
  ) {
    const end = { chainId: target.chainId, gateway: targetGateway };
    this.mirror = new RemoteChain(end, source.chainId, sourceGateway);
  }

  static async open(source: End, target: End, wallets: readonly Wallet[]): Promise<Direction> {
    return new Direction(source, target, wallets, await source.gateway.getAddress(), await target.gateway.getAddress());
  }

  /** Delivers all new messages and results of the source. */
  async relay(): Promise<void> {
    const { gateway } = this.source;
    const delivered = BigInt(this.mirror.messages.length);
    for (const { args } of (await gateway.queryFilter(gateway.filters.MessageSent())).slice(Number(delivered))) {
      const words = new Map(args.attributes.map((data) => [dataSlice(data, 0, 4), BigInt(dataSlice(data, 4))]));
      const word = (signature: string) => words.get(id(signature).slice(0, 10));
      this.mirror.send({
        sender: parseInteroperableAddress(args.sender).account,
        recipient: parseInteroperableAddress(args.recipient).account,
        payload: args.payload,
        gasLimit: word("gasLimit(uint256)") ?? DEFAULT_GAS_LIMIT,
        deadline: word("deadline(uint256)") ?? 0n,
        reclaimable: word("reclaimable(bool)") === 1n,
      });
    }
    for (const { args } of (await gateway.queryFilter(gateway.filters.BatchDelivered())).slice(this.results)) {
      this.mirror.record({ first: args.first, last: args.last, failures: args.failures, payout: args.payout });
    }
    const lane = await gateway.laneState(this.target.chainId);
    expect(this.mirror.accs.at(-1)).to.equal(lane.outAcc);
    expect(this.mirror.resAccs.at(-1)).to.equal(lane.resAcc);

    const delivery = this.mirror.delivery([...this.wallets], { from: delivered + 1n, resultsFrom: this.results });
    await mined(this.target.gateway.deliver(encodeDelivery(delivery)));
    this.results = this.mirror.results.length;
  }

  /** Packed bytes of the `seq`-th message. */
  message(seq: bigint): string {
    return encodeMessage(this.mirror.messages[Number(seq) - 1]!);
  }
}

interface Chains {
  readonly here: End;
  readonly there: End;
  readonly outward: Direction;
  readonly back: Direction;
}

async function connect(): Promise<Chains> {
  const wallets = signerWallets(4);
  const [hereAdmin, hereUser] = await ethers.getSigners();
  const provider = await createOtherChain(OTHER_CHAIN);
  const here = await deployEnd(hereAdmin!, hereUser!, wallets);
  const there = await deployEnd(await provider.getSigner(0), await provider.getSigner(1), wallets);
  await here.gateway.addLane(there.chainId, there.gateway, LIMITS);
  await there.gateway.addLane(here.chainId, here.gateway, LIMITS);
  return {
    here,
    there,
    outward: await Direction.open(here, there, wallets),
    back: await Direction.open(there, here, wallets),
  };
}

async function lastSendId({ gateway }: End): Promise<string> {
  return (await gateway.queryFilter(gateway.filters.MessageSent())).at(-1)!.args.sendId;
}

describe("Gateway: token bridges between two chains", function () {
  let chains: Chains;

  beforeEach(async function () {
    chains = await connect();
  });

  describe("OpenZeppelin's ERC20Crosschain", function () {
    it("bridges tokens in both directions, burning them on one chain and minting them on the other", async function () {
      const { here, there, outward, back } = chains;
      const tokenHere = await ethers.deployContract("OpenZeppelinERC20CrosschainMock", [here.user, SUPPLY], here.user);
      const tokenThere = await ethers.deployContract("OpenZeppelinERC20CrosschainMock", [there.user, 0n], there.user);
      await tokenHere.link(here.gateway, await on(there, tokenThere));
      await tokenThere.link(there.gateway, await on(here, tokenHere));

      await tokenHere.crosschainTransfer(await on(there, there.user), 400n);
      const sendId = await lastSendId(here);
      expect(await here.gateway.statusOf(sendId)).to.equal(STATUS.pending);
      expect(await tokenHere.totalSupply()).to.equal(600n);
      await outward.relay();
      expect(await tokenThere.balanceOf(there.user)).to.equal(400n);

      await tokenThere.crosschainTransfer(await on(here, here.admin), 150n);
      await back.relay();
      expect(await here.gateway.statusOf(sendId)).to.equal(STATUS.succeeded);
      expect(await tokenHere.balanceOf(here.admin)).to.equal(150n);
      expect(await tokenThere.totalSupply()).to.equal(250n);
      expect(await tokenHere.totalSupply()).to.equal(750n);
    });
  });

  describe("OpenZeppelin's BridgeERC20", function () {
    it("locks tokens and mints them on the other chain, and retries an unlock that failed for lack of locked tokens", async function () {
      const { here, there, outward, back } = chains;
      const token = await ethers.deployContract("OpenZeppelinERC20CrosschainMock", [here.user, SUPPLY], here.user);
      const bridge = await ethers.deployContract("OpenZeppelinBridgeERC20Mock", [token], here.user);
      const wrapped = await ethers.deployContract("OpenZeppelinERC20CrosschainMock", [there.user, 5n], there.user);
      await bridge.link(here.gateway, await on(there, wrapped));
      await wrapped.link(there.gateway, await on(here, bridge));

      await token.approve(bridge, 300n);
      await bridge.crosschainTransfer(await on(there, there.user), 300n);
      expect(await token.balanceOf(bridge)).to.equal(300n);
      await outward.relay();
      expect(await wrapped.balanceOf(there.user)).to.equal(305n);

      // More than the custody has: 5 of them were minted there.
      await wrapped.crosschainTransfer(await on(here, here.admin), 305n);
      const sendId = await lastSendId(there);
      await back.relay();
      await outward.relay();
      expect(await there.gateway.statusOf(sendId)).to.equal(STATUS.failed);
      expect(await token.balanceOf(here.admin)).to.equal(0n);
      await token.transfer(bridge, 5n);
      await here.gateway.retry(there.chainId, back.message(1n));
      expect(await token.balanceOf(here.admin)).to.equal(305n);
      expect(await token.balanceOf(bridge)).to.equal(0n);
    });

    async function bridgeOdd() {
      const { here, there } = chains;
      const token = await ethers.deployContract("OddTokenMock", [here.user, SUPPLY], here.user);
      const bridge = await ethers.deployContract("OpenZeppelinBridgeERC20Mock", [token], here.user);
      const wrapped = await ethers.deployContract("OpenZeppelinERC20CrosschainMock", [there.user, 0n], there.user);
      await bridge.link(here.gateway, await on(there, wrapped));
      await wrapped.link(there.gateway, await on(here, bridge));
      await token.approve(bridge, SUPPLY);
      return { token, bridge, wrapped };
    }

    it("reverts with WrongFee on a lane that charges fees, because the bridge sends no value", async function () {
      const { here, there } = chains;
      const { token, bridge } = await bridgeOdd();
      await here.gateway.setFees(there.chainId, { base: 1n, perGas: 0n, perByte: 0n });
      await expect(bridge.crosschainTransfer(await on(there, there.user), 300n))
        .to.be.revertedWithCustomError(here.gateway, "WrongFee")
        .withArgs(0, 1_000_000);
      expect(await token.balanceOf(bridge)).to.equal(0n);
    });

    it("sends no message if the token's transfer returns false, and can retry an unlock that failed for the same reason", async function () {
      const { here, there, outward, back } = chains;
      const { token, bridge, wrapped } = await bridgeOdd();
      await token.setRejects(true);
      await expect(bridge.crosschainTransfer(await on(there, there.user), 300n))
        .to.be.revertedWithCustomError(bridge, "SafeERC20FailedOperation")
        .withArgs(await token.getAddress());
      expect((await here.gateway.laneState(there.chainId)).outSeq).to.equal(0n);

      await token.setRejects(false);
      await bridge.crosschainTransfer(await on(there, there.user), 300n);
      await outward.relay();
      await wrapped.crosschainTransfer(await on(here, here.admin), 300n);
      const sendId = await lastSendId(there);
      await token.setRejects(true);
      await back.relay();
      await outward.relay();
      expect(await there.gateway.statusOf(sendId)).to.equal(STATUS.failed);
      await expect(here.gateway.retry(there.chainId, back.message(1n)))
        .to.be.revertedWithCustomError(here.gateway, "RetryFailed")
        .withArgs(1);
      await token.setRejects(false);
      await here.gateway.retry(there.chainId, back.message(1n));
      expect(await token.balanceOf(here.admin)).to.equal(300n);
    });

    it("lets a failed unlock be retried if a transfer fee left the bridge short of tokens, and still delivers later messages", async function () {
      const { here, there, outward, back } = chains;
      const { token, bridge, wrapped } = await bridgeOdd();
      await token.setFeeBps(1_000n);
      await bridge.crosschainTransfer(await on(there, there.user), 300n);
      await outward.relay();
      expect([await token.balanceOf(bridge), await wrapped.balanceOf(there.user)]).to.deep.equal([270n, 300n]);
      await token.setFeeBps(0n);

      for (const amount of [280n, 20n]) await wrapped.crosschainTransfer(await on(here, here.admin), amount);
      await back.relay();
      await outward.relay();
      const ids = (await there.gateway.queryFilter(there.gateway.filters.MessageSent())).map(({ args }) => args.sendId);
      expect(await there.gateway.statusOf(ids[0]!)).to.equal(STATUS.failed);
      expect(await there.gateway.statusOf(ids[1]!)).to.equal(STATUS.succeeded);
      await token.transfer(bridge, 30n);
      await here.gateway.retry(there.chainId, back.message(1n));
      expect([await token.balanceOf(here.admin), await token.balanceOf(bridge)]).to.deep.equal([300n, 0n]);
    });
  });

  describe("QSC (bridgeable token)", function () {
    async function deployQSC(end: End, homeChainId: bigint): Promise<QSC> {
      const admin = await end.admin.getAddress();
      const home = homeChainId === end.chainId;
      return ethers.deployContract(
        "QSC",
        [
          {
            name: "Chaos",
            symbol: "CHAOS",
            decimals: 18n,
            homeChainId,
            cap: home ? SUPPLY : 0n,
            roles: { admin, adminDelay: 0n, freezer: admin, pauser: admin, banker: admin, linker: admin },
            holdings: home ? [{ account: await end.user.getAddress(), amount: SUPPLY }] : [],
          },
          end.gateway,
        ],
        end.admin,
      );
    }

    async function deployBoth(): Promise<{ readonly home: QSC; readonly remote: QSC }> {
      const { here, there } = chains;
      const home = await deployQSC(here, here.chainId);
      const remote = await deployQSC(there, here.chainId);
      await home.link(there.chainId, remote, { capacity: SUPPLY, window: DAY });
      await remote.link(here.chainId, home, { capacity: SUPPLY, window: DAY });
      return { home: home.connect(here.user), remote: remote.connect(there.user) };
    }

    it("bridges tokens in both directions, updates voting power, and keeps the total supply constant", async function () {
      const { here, there, outward, back } = chains;
      const { home, remote } = await deployBoth();
      await remote.delegate(there.admin);

      await home.qcpExchange(await on(there, there.user), 400n);
      await outward.relay();
      expect(await remote.balanceOf(there.user)).to.equal(400n);
      expect(await remote.getVotes(there.admin)).to.equal(400n);
      const received = (await remote.queryFilter(remote.filters.ExchangeReceived())).at(-1)!.args;
      expect(received.receiveId).to.equal(await lastSendId(here));
      expect(received.from).to.equal((await on(here, here.user)).toLowerCase());

      await remote.qcpExchange(await on(here, here.admin), 150n);
      await back.relay();
      expect(await home.balanceOf(here.admin)).to.equal(150n);
      expect((await home.totalSupply()) + (await remote.totalSupply())).to.equal(SUPPLY);
      expect(await home.issued()).to.equal(SUPPLY);
    });

    it("refunds a transfer that the target chain rejected, only once, and never refunds a transfer that arrived", async function () {
      const { here, there, outward, back } = chains;
      const { home, remote } = await deployBoth();
      await home.qcpExchange(await on(there, there.user), 100n);
      const arrived = await lastSendId(here);
      await outward.relay();

      await remote.connect(there.admin).pause();
      await home.qcpExchange(await on(there, there.user), 300n);
      const rejected = await lastSendId(here);
      await outward.relay();
      await expect(home.qcpReclaim(rejected))
        .to.be.revertedWithCustomError(home, "NotReclaimable")
        .withArgs(rejected, STATUS.pending);

      await back.relay();
      expect(await here.gateway.statusOf(rejected)).to.equal(STATUS.failedFinal);
      await home.connect(here.admin).pause();
      await expect(home.connect(here.admin).qcpReclaim(rejected)).to.changeTokenBalance(home, here.user, 300n);
      await expect(home.qcpReclaim(rejected))
        .to.be.revertedWithCustomError(home, "NothingToReclaim")
        .withArgs(rejected);
      await expect(home.qcpReclaim(arrived))
        .to.be.revertedWithCustomError(home, "NotReclaimable")
        .withArgs(arrived, STATUS.succeeded);
      expect((await home.totalSupply()) + (await remote.totalSupply())).to.equal(SUPPLY);
      // The refused message can never execute later.
      await remote.connect(there.admin).unpause();
      expect(await there.gateway.retriable(here.chainId, 2n)).to.equal(`0x${"0".repeat(64)}`);
    });

    it("refunds a transfer that missed its deadline", async function () {
      const { here, there, outward, back } = chains;
      const { home, remote } = await deployBoth();
      const deadline = BigInt((await here.user.provider!.getBlock("latest"))!.timestamp) + 1_000n;
      await home.qcpExchangeWith(await on(there, there.user), 300n, deadline, 0n);
      const sendId = await lastSendId(here);
      await (there.admin.provider as HardhatEthersProvider).send("evm_setNextBlockTimestamp", [Number(deadline) + 1]);
      await outward.relay();
      await back.relay();
      expect(await remote.totalSupply()).to.equal(0n);
      await home.qcpReclaim(sendId);
      expect(await home.balanceOf(here.user)).to.equal(SUPPLY);
      expect(await home.exchangeOf(sendId)).to.deep.equal([ZeroAddress, 0n]);
    });

    it("charges for the gas limit that the sender chooses, from a minimum of 250,000 up to the lane's max", async function () {
      const { here, there } = chains;
      const { home } = await deployBoth();
      await here.gateway.setFees(there.chainId, { base: 0n, perGas: 1n, perByte: 0n });
      const to = await on(there, there.user);
      const { maxGas } = await here.gateway.laneState(there.chainId);
      for (const [named, gas] of [
        [249_999n, 250_000n],
        [maxGas, maxGas],
      ] as const) {
        const value = await home.qcpFeeWith(there.chainId, named);
        expect(value).to.equal(gas * 1_000_000n);
        await expect(home.qcpExchangeWith(to, 10n, 0n, named, { value })).to.changeEtherBalance(here.gateway, value);
      }
      await expect(home.qcpExchangeWith(to, 10n, 0n, maxGas + 1n))
        .to.be.revertedWithCustomError(here.gateway, "GasLimitTooHigh")
        .withArgs(maxGas + 1n, maxGas);
    });

    it("requires the exact message fee, and credits it to the deliverer's payout address once the message is acknowledged", async function () {
      const { here, there, outward, back } = chains;
      const { home } = await deployBoth();
      await here.gateway.setFees(there.chainId, { base: 5_000_000n, perGas: 100n, perByte: 6_400n });
      const fee = (5_000_000n + 100n * 250_000n + 6_400n * 52n) * 1_000_000n;
      expect(await home.qcpFee(there.chainId)).to.equal(fee);
      const to = await on(there, there.user);
      for (const value of [0n, fee - 1n, fee + 1n]) {
        await expect(home.qcpExchange(to, 10n, { value }))
          .to.be.revertedWithCustomError(here.gateway, "WrongFee")
          .withArgs(value, fee);
      }
      await expect(home.qcpExchange(to, 10n, { value: fee })).to.changeEtherBalance(here.gateway, fee);
      await outward.relay();
      await back.relay();
      expect(await here.gateway.owed("0x000000000000000000000000000000000000dEaD", ZeroAddress)).to.equal(fee);
    });

    it("mints nothing for a transfer message that was not sent by the counterpart token", async function () {
      const { here, there, outward, back } = chains;
      const { remote } = await deployBoth();
      const thief = await there.user.getAddress();
      const payload = concat([thief, thief, toBeHex(SUPPLY, 12)]);
      await here.gateway.connect(here.user).sendMessage(await on(there, remote), payload, []);
      const sendId = await lastSendId(here);
      await outward.relay();
      await back.relay();
      expect(await here.gateway.statusOf(sendId)).to.equal(STATUS.failed);
      expect(await remote.totalSupply()).to.equal(0n);
    });
  });
});
