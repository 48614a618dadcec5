import { loadFixture, mine, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import {
  Signature,
  Wallet,
  ZeroAddress,
  ZeroHash,
  id as hashOf,
  keccak256,
  parseEther,
  toQuantity,
  getAddress,
} from "ethers";
import { ethers, network } from "hardhat";
import { mined } from "../../sdk/chain/mined";
import type { LockPeriod } from "../../sdk/staking/cosStakingClient";
import { LOCAL_AIRDROP } from "../../devnet/economy";
import { createSafe, signBySafe } from "../../devnet/rehearsal/safe";
import { readPositions } from "../../web/src/features/earn/positions";
import { assetsOn } from "../../web/src/features/wallet/assets";
import { delegation } from "../../web/src/features/earn/delegations";
import { deposit } from "../../web/src/features/wallet/deposit";
import { bringIn } from "../../web/src/features/market/trade";
import { plansFor } from "../../web/src/features/wallet/funding/plans";
import { requireDepositRoom } from "../../web/src/chain/depositRoom";
import { depositFee } from "../../web/src/chain/layer2";
import type { Token } from "../../web/src/chain/site";
import { assetsOnLayer2 } from "../../web/src/features/wallet/layer2Assets";
import { cancellable } from "../../web/src/features/wallet/funding/cancellable";
import { moveAll } from "../../web/src/features/wallet/moveAll";
import { owedOn } from "../../web/src/features/wallet/owed";
import { readStaking } from "../../web/src/features/earn/stakingView";
import { cosStake, dailyReward } from "../../web/src/features/earn/pools";
import { askedOf } from "../../web/src/chain/outcome";
import { parseReceiver } from "../../web/src/chain/receiver";
import { RpcError } from "../../web/src/chain/rpc";
import { spend } from "../../web/src/chain/spend";
import { connectAccount, transact, type Action, type ConnectedAccount } from "../../web/src/chain/transact";
import { keyWallet } from "../../web/src/chain/keyWallet";
import { requireOwnKey } from "../../web/src/chain/ownKey";
import type { Funder } from "../../web/src/chain/shortfall";
import { prepareWallet } from "../../web/src/chain/wallet";
import { codeOf } from "../support/failures";
import { parts } from "../support/scenes/deployment";
import { deployForWebApp, accountScene, signerAs } from "../support/scenes/accountScene";
import { until } from "../support/until";
import { paidIn } from "../support/web/reviews";

const DAY = 86_400;
const THOUSAND = parseEther("1000");
const SIGN = "eth_signTypedData_v4";
const SEND = "eth_sendTransaction";
const FRIEND = Wallet.createRandom().address;

describe("Web app: a user with a connected wallet", () => {
  let home: Awaited<ReturnType<typeof deployForWebApp>>;
  let scene: ReturnType<typeof accountScene>;
  let user: ConnectedAccount;

  beforeEach(async () => {
    home = await loadFixture(deployForWebApp);
    scene = accountScene(home);
    user = scene.user;
  });

  const view = async () => {
    const { rows, isComplete } = await readPositions(scene.site, user.address, { isFull: true });
    return { ...(await readStaking(scene.site, user.address)), positions: { rows, isComplete } };
  };
  const position = async (key: string) => (await view()).positions.rows.find((each) => each.key.startsWith(key));
  const node = async (kind = 0): Promise<Action> => (await view()).nodes[kind]?.action as Action;
  const next = async (key: string, which: "action" | "option" = "action") =>
    transact(user, (await position(key))?.[which] as Action);
  const nativeBalance = (account = user.address) => ethers.provider.getBalance(account);
  const cos = (account = user.address) => home.token.cos.balanceOf(account);
  const become = (address: string): void => {
    user = connectAccount(scene.site, { address, wallet: walletOf(address) }, user.store, user.review);
  };
  const walletOf = (address: string): ConnectedAccount["wallet"] => ({
    request: async (request) => (request.method === "eth_accounts" ? [address] : network.provider.request(request)),
  });
  const crowd = async (count: number): Promise<void> => {
    await (
      await ethers.deployContract("NodeCrowdMock")
    ).pledge(home.nodeStaking, count, { value: parseEther(`${count}`) });
  };
  const credit = async (developer: string): Promise<void> => {
    const shares = { developer, developerBps: 5_000, stakersBps: 5_000, treasuryBps: 0 };
    const value = parseEther("802");
    await home.revenueSplitter
      .connect(await signerAs(home.games.revenue))
      .credit(ZeroHash, ZeroAddress, value, shares, { value });
  };
  const fail = (wanted: string, error: object) => (method: string) => {
    if (method === wanted) throw error;
  };

  it("earns the displayed rate on a BNB stake, claims after two years, renews, and withdraws two years later", async () => {
    const { nodePool, nodes } = await view();
    const daily = dailyReward(nodePool, nodes[0]!.stake);
    const before = await cos();
    await transact(user, await node());
    await time.increase(365 * DAY);
    expect(await position("node")).to.include({ action: undefined, option: undefined });
    // A year of 0.125 COS a second, as if nodes of 420 BNB were there, not of 401.
    expect((await position("node"))?.state).to.contain("9,385.7");
    await time.increase(365 * DAY);
    await next("node");
    expect((await cos()) - before).to.be.closeTo(730n * daily, daily);
    await next("node", "option");
    expect((await view()).positions.rows.map(({ key }) => key)).to.deep.equal(["node-6"]);
    await time.increase(730 * DAY);
    await next("node");
    await next("node");
    expect(await nativeBalance()).to.be.closeTo(parseEther("200"), parseEther("0.01"));
    expect((await view()).positions).to.deep.equal({ rows: [], isComplete: true });
  });

  it("is quoted and earns only the max yearly rate of 50% as the only COS staker", async () => {
    const { cos: offer } = await view();
    const daily = dailyReward(offer.pool, { amount: THOUSAND, weight: 4n * THOUSAND });
    expect(daily).to.be.closeTo(THOUSAND / 730n, DAY);
    await spend(user, cosStake(scene.site, offer, offer.terms.at(-1) as LockPeriod, THOUSAND));
    await time.increase(365 * DAY + 1);
    expect((await position("cos"))?.state).to.match(/about 500(\.000\d)? COS/);
  });

  it("gets no wallet prompt for a transaction that would revert or that it cannot afford [WEBAPP-12]", async () => {
    expect(await codeOf(transact(user, await node(1)))).to.equal("CoreNotOpen");
    expect(await codeOf(spend(user, delegation(scene.site, FRIEND, (await cos()) + 1n)))).to.equal("TOO_LITTLE");
    expect(await codeOf(spend(user, delegation(scene.site, FRIEND, THOUSAND)))).to.equal("UnknownPool");
    for (const held of ["0.5", "1"]) {
      await setBalance(user.address, parseEther(held));
      expect(await codeOf(transact(user, await node())), held).to.equal("TOO_LITTLE");
    }
    expect(scene.prompts).to.deep.equal([]);
  });

  it("stakes COS with one permit and one transaction, unstakes, and withdraws after the cooldown", async () => {
    const { cos: offer } = await view();
    const before = await cos();
    await spend(user, cosStake(scene.site, offer, offer.terms[0] as LockPeriod, THOUSAND));
    expect(scene.prompts).to.deep.equal([SIGN, SEND]);
    await next("cos", "option");
    await next("cos");
    expect(await position("cos")).to.include({ action: undefined, option: undefined });
    await time.increase(offer.cooldownSeconds);
    await next("cos");
    expect(await cos()).to.be.above(before);
  });

  it("falls back to an exact approval if the wallet cannot sign a permit, but not if the user declines", async () => {
    const spending = delegation(scene.site, (await home.validatorRegistry.operators())[0] as string, THOUSAND);
    scene.script.wallet = fail(SIGN, { code: 4001 });
    expect(await codeOf(spend(user, spending))).to.equal("DECLINED");
    scene.script.wallet = fail(SIGN, { code: -32_603, message: "Not supported on this device" });
    await spend(user, spending);
    expect(scene.prompts).to.deep.equal([SIGN, SIGN, SEND, SEND]);
    expect(await home.token.cos.allowance(user.address, home.delegation)).to.equal(0n);
  });

  it("sees a yearly delegation reward rate equal to the 50% cap less the proposer's bonus and the commission", async () => {
    const [validator] = (await view()).delegation.validators;
    const gross = (5_000n * (10_000n - (await home.delegation.PROPOSER_BPS()))) / 10_000n;
    expect(validator?.yearlyBps).to.equal((gross * (10_000n - (validator?.commissionBps ?? 0n))) / 10_000n);
  });

  it("can undelegate right after delegating, even if the node estimates gas in the block of the delegation", async () => {
    const [validator = ""] = await home.validatorRegistry.operators();
    await spend(user, delegation(scene.site, validator, THOUSAND));
    // BSC estimates in the last block, where this node would take the next.
    scene.script.chain = (method, [call]) =>
      method === "eth_estimateGas" ? network.provider.send(method, [call, "latest"]) : undefined;
    expect((await next("bond", "option")).state).to.equal("done");
  });

  it("withdraws the 80% of a delegation that is left after a slash, but as the slashed validator cannot withdraw collateral", async () => {
    const [validator = ""] = await home.validatorRegistry.operators();
    const before = await cos();
    await spend(user, delegation(scene.site, validator, THOUSAND));
    await next("bond", "option");
    const { signer } = await home.validatorRegistry.operatorOf(validator);
    await home.validatorRegistry
      .connect(await signerAs({ getAddress: () => home.validatorRegistry.slashing() }))
      .slash(signer, 0, ZeroHash);
    expect((await view()).delegation.validators[0]).to.include({ slashedBps: 2_000n, closed: true });
    expect(await position("unbonding")).to.include({ action: undefined });
    await time.increase(15 * DAY);
    await next("unbonding");
    expect(await cos()).to.equal(before - THOUSAND / 5n);
    become(validator);
    await time.increase(730 * DAY);
    await next("node");
    expect(await position("node")).to.include({ action: undefined, option: undefined });
  });

  it("claims two years of staking revenue in two transactions, and withdraws its developer revenue", async () => {
    await transact(user, await node());
    await credit(user.address);
    await time.increase(730 * DAY);
    const before = await nativeBalance();
    await next("revenue");
    await next("revenue");
    expect(await position("revenue")).to.equal(undefined);
    for (const { action } of await owedOn(scene.site, scene.site.home, user.address)) {
      await transact(user, action as Action);
    }
    expect((await nativeBalance()) - before).to.be.closeTo(parseEther("401.6"), parseEther("0.02"));
  });

  it("finds its stake among 110 newer ones through the indexer, and withdraws it while the pool has unsettled expired stakes", async () => {
    await transact(user, await node());
    await crowd(110);
    expect((await view()).positions).to.deep.equal({ rows: [], isComplete: false });
    scene.script.events = ["5", "6", "999"].map((number) => ({ name: "NodePledged", args: { position: number } }));
    expect((await view()).positions.rows.map(({ key }) => key)).to.deep.equal(["node-5"]);
    await time.increase(730 * DAY);
    await next("node");
    expect(await home.nodeStaking.principalOf(5)).to.equal(0n);
    await transact(user, (await view()).nodePool.update as Action);
    await next("node");
    expect(await position("node")).to.equal(undefined);
  });

  it("claims an airdrop once, and releases vested tokens", async () => {
    become(getAddress(LOCAL_AIRDROP.entries.at(0).account));
    await next("airdrop");
    expect([await cos(), await position("airdrop")]).to.deep.equal([parseEther("500"), undefined]);
    become(await (await parts()).multisig.getAddress());
    await next("vesting-Advisors");
    expect([await cos(), await position("vesting-Advisors")]).to.deep.equal([parseEther("50000000"), undefined]);
  });

  it("gets an RpcError instead of a zero reward if an RPC call fails", async () => {
    await transact(user, await node());
    await time.increase(730 * DAY);
    scene.script.chain = (_, [call]) => {
      if ((call as { readonly from?: string }).from !== undefined) throw new Error("limit exceeded");
    };
    expect(await view().catch((error: unknown) => error)).to.be.instanceOf(RpcError);
  });

  it("sends nothing if the wallet is locked, has switched accounts, or stays on the wrong chain", async () => {
    const action = await node();
    for (const [asked, respond, code] of [
      ["eth_accounts", [], "WALLET_LOCKED"],
      ["eth_accounts", [FRIEND], "ACCOUNT_CHANGED"],
      ["eth_chainId", "0x1", "OTHER_CHAIN"],
    ] as const) {
      scene.script.wallet = (method) => (method === asked ? respond : undefined);
      expect(await codeOf(transact(user, action))).to.equal(code);
    }
    expect(scene.prompts).to.deep.equal([]);
  });

  it("sends only one transaction if two browser tabs submit the same action at once [WEBAPP-13]", async () => {
    const action = await node();
    const tabs = [user, connectAccount(scene.site, user, user.store, user.review)];
    expect(await Promise.all(tabs.map((tab) => codeOf(transact(tab, action))))).to.have.members(["done", "STILL_OPEN"]);
  });

  it("cannot resend after the wallet disconnects mid-request, and sees the transaction as sent once its nonce has been used", async () => {
    const action = await node();
    scene.script.wallet = async (method, [request]) => {
      if (method !== SEND) return;
      await scene.key.request({ method, params: [request] });
      throw new Error("disconnected");
    };
    expect([await codeOf(transact(user, action)), await codeOf(transact(user, action))]).to.deep.equal([
      "WALLET_FAILED",
      "STILL_OPEN",
    ]);
    const states = [];
    for (let polls = 0; polls < 5; polls++) {
      states.push((await user.journal.poll(scene.site, user.journal.entries()[0]?.id ?? ""))?.state);
    }
    expect(states).to.deep.equal(["asked", "asked", "asked", "asked", "sent"]);
  });

  it("reviews each payment once with its exact amount, and signs nothing if the review is canceled [WEBAPP-12]", async () => {
    const validator = (await home.validatorRegistry.operators())[0] as string;
    const spending = delegation(scene.site, validator, THOUSAND + 1n);
    scene.script.review = () => Promise.reject({ code: "CANCELLED" });
    for (const attempt of [() => spend(user, spending), async () => transact(user, await node())]) {
      expect(await codeOf(attempt())).to.equal("CANCELLED");
    }
    expect([scene.prompts, user.journal.entries()]).to.deep.equal([[], []]);
    delete scene.script.review;
    scene.script.wallet = fail(SIGN, { code: 4200 });
    const before = await nativeBalance();
    await spend(user, spending);
    expect(scene.reviews.map(paidIn)).to.deep.equal([
      "1000.000000000000000001 COS",
      "1 BNB",
      "1000.000000000000000001 COS",
    ]);
    expect(scene.reviews[2]?.to).to.equal(validator);
    expect(before - (await nativeBalance())).to.be.within(1n, scene.reviews[2]?.gas?.wei ?? 0n);
  });

  it("follows a transaction that the wallet sped up, and gets WALLET_CANCELLED for one that the wallet canceled", async () => {
    const replace = (changes: object): void => {
      scene.script.wallet = async (method, [request]) => {
        if (method !== SEND) return;
        await mine(3);
        await scene.key.request({ method, params: [{ ...(request as object), ...changes }] });
        await mine(5);
        return hashOf("the first transaction, which no block has");
      };
    };
    replace({});
    const { hash } = await transact(user, await node());
    expect((await ethers.provider.getTransaction(hash ?? ""))?.to).to.equal(home.nodeStaking.target);
    replace({ to: user.address, data: "0x", value: "0x0" });
    const pooled = [{ from: user.address, nonce: await ethers.provider.getTransactionCount(user.address) }];
    scene.script.chain = (method) => (method === "eth_getTransactionByHash" ? pooled.pop() : undefined);
    expect(await codeOf(transact(user, await node()))).to.equal("WALLET_CANCELLED");
  });

  describe("when the wallet sends privately and another transaction takes the expected nonce", () => {
    /** Sends an action, and returns it with its unpublished transaction once the journal has found the other one. */
    async function displace() {
      const { wallet } = scene;
      let raw = "";
      scene.script.wallet = async (method, [request]) => {
        if (method !== SEND) return;
        const { to, data, value, gas } = request as Record<"to" | "data" | "value" | "gas", string>;
        await wallet.sendTransaction({ to: user.address });
        raw = await wallet.signTransaction(await wallet.populateTransaction({ to, data, value, gasLimit: gas }));
        return keccak256(raw);
      };
      const outcome = codeOf(transact(user, await node()));
      await until("the journal marks the transaction as displaced", async () => {
        const entries = user.journal.entries();
        if (entries.some((entry) => "displacedAt" in entry)) return true;
        await user.journal.poll(scene.site, entries[0]?.id ?? "");
        return false;
      });
      return { outcome, raw };
    }

    it("keeps waiting, and succeeds once its own transaction is mined", async () => {
      const { outcome, raw } = await displace();
      await network.provider.send("eth_sendRawTransaction", [raw]);
      expect(await outcome).to.equal("done");
    });

    it("gets the status REPLACED, and not a failure, if its own transaction is still not mined after ten minutes", async () => {
      const { outcome } = await displace();
      await time.increase(601);
      expect(await outcome).to.equal("REPLACED");
    });
  });

  it("adds an unknown chain to the wallet, whichever error the wallet returns, unless the user declined the switch", async () => {
    for (const [error, code] of [
      [{ code: -32_603, data: { originalError: { code: 4902 } } }, "done"],
      [new Error("Chaîne non prise en charge"), "done"],
      [{ code: -32_601, message: "no such method" }, "done"],
      [undefined, "done"],
      [{ code: 4001 }, "DECLINED"],
    ] as const) {
      for (const switchesOnAdding of [true, false]) {
        let isAdded = false;
        let isThere = false;
        scene.script.wallet = (method) => {
          if (method === "eth_chainId" && !isThere) return "0x1";
          if (method === "wallet_addEthereumChain") {
            isAdded = true;
            isThere = switchesOnAdding;
            // Any result but `undefined` or `null` keeps the request from reaching the real wallet.
            return true;
          }
          if (method !== "wallet_switchEthereumChain") return undefined;
          if (!isAdded && error !== undefined) throw error;
          isThere = isAdded;
          return isThere;
        };
        expect([await codeOf(prepareWallet(user, scene.site.home)), isAdded]).to.deep.equal([code, code === "done"]);
      }
    }
  });

  it("must prove by a signature that it is an EOA before its first deposit, since an undeployed smart wallet has no code", async () => {
    const own = Wallet.createRandom();
    const owner = Wallet.createRandom();
    const check = (sign: (signature: (key: typeof own) => Promise<string>) => Promise<string>) => {
      const request: ConnectedAccount["wallet"]["request"] = async ({ method, params = [] }) => {
        if (method !== SIGN) return walletOf(own.address).request({ method, params });
        return sign(async ({ address, privateKey }) => {
          const wallet = keyWallet(scene.site, { address, unlock: async () => privateKey });
          return `${await wallet.request({ method, params })}`;
        });
      };
      return codeOf(requireOwnKey({ ...user, address: own.address, wallet: { request } }));
    };
    expect([
      await check((by) => by(own)),
      await check(async (by) => Signature.from(await by(own)).compactSerialized),
      await check((by) => by(owner)),
      await check(async (by) => `${await by(owner)}${"6492".repeat(16)}`),
    ]).to.deep.equal(["done", "done", "NO_KEY", "NO_KEY"]);
  });

  it("is asked to top up missing BNB, tokens or gas funds, after which the original transaction goes ahead", async () => {
    const [validator = ""] = await home.validatorRegistry.operators();
    const covered: string[] = [];
    const fund: Funder = async ({ token, amount, isForFees }) => {
      covered.push(isForFees ? "fees" : token.symbol);
      if (token.address === ZeroAddress) return setBalance(user.address, isForFees ? 2n * amount + 10n ** 16n : amount);
      await home.token.cos.connect(await signerAs({ getAddress: async () => FRIEND })).transfer(user.address, amount);
    };
    await home.token.cos.connect(scene.wallet).transfer(FRIEND, await cos());
    for (const action of [
      async () => transact({ ...user, fund }, await node()),
      () => spend({ ...user, fund }, delegation(scene.site, validator, THOUSAND)),
    ]) {
      await setBalance(user.address, 0n);
      expect((await action()).state).to.equal("done");
    }
    expect([covered, scene.prompts]).to.deep.equal([
      ["BNB", "fees", "COS", "fees"],
      [SEND, SIGN, SEND],
    ]);
  });

  it("pays the gas price shown in the review when it signs with an in-browser key, even if the price has since risen", async () => {
    scene.script.review = () => {
      scene.script.chain = (method) => (method === "eth_gasPrice" ? toQuantity(10n ** 10n) : undefined);
    };
    const { hash = "" } = await transact(user, await node());
    const { gasPrice, gasLimit } = (await ethers.provider.getTransaction(hash))!;
    expect(gasPrice * gasLimit).to.equal(scene.reviews[0]?.gas?.wei);
  });

  it("gets GAS_LOWERED if the transaction fails because the wallet lowered the gas limit", async () => {
    scene.script.wallet = async (method, [request]) => {
      if (method !== SEND) return;
      await scene.key.request({ method, params: [{ ...(request as object), gas: toQuantity(50_000) }] }).catch(String);
      return (await ethers.provider.getBlock("latest"))?.transactions[0];
    };
    expect(await codeOf(transact(user, await node()))).to.equal("GAS_LOWERED");
  });

  describe("when the account is a Safe", () => {
    type Proposal = Awaited<ReturnType<typeof signBySafe>>;

    /** Makes the holder a Safe with exactly the price of a node, whose wallet answers a transaction by `respond`. */
    async function becomeSafe(respond: (proposal: Proposal) => Promise<string>): Promise<void> {
      const { user: creator } = await parts();
      const address = await createSafe(creator);
      await setBalance(address, parseEther("1"));
      const request: ConnectedAccount["wallet"]["request"] = async ({ method, params = [] }) => {
        if (method !== SEND) return walletOf(address).request({ method, params });
        const { to, value, data, gas } = params[0] as Record<"to" | "value" | "data" | "gas", string>;
        return respond(await signBySafe(creator, address, [to, BigInt(value), data, 0, BigInt(gas)]));
      };
      user = connectAccount(scene.site, { address, wallet: { request } }, user.store, user.review);
    }

    it("sees a failure if the inner call fails although the Safe transaction succeeds", async () => {
      await becomeSafe(async ({ execute }) => {
        await setBalance(user.address, 1n);
        return (await execute()).hash;
      });
      expect(await codeOf(transact(user, await node()))).not.to.equal("done");
      expect(user.journal.entries()[0]?.state).to.equal("failed");
    });

    it("can send other transactions while one awaits the Safe owners' signatures, and sees it as done from an indexed event [WEBAPP-13]", async () => {
      const proposals: Proposal[] = [];
      await becomeSafe(async (proposal) => {
        proposals.push(proposal);
        return proposal.hash;
      });
      const action = await node();
      expect([await codeOf(transact(user, action)), await codeOf(transact(user, action))]).to.deep.equal([
        "PROPOSED",
        "STILL_OPEN",
      ]);
      const { id, chainId } = user.journal.entries()[0]!;
      user.journal.requireFree(chainId, askedOf(FRIEND, "0x", 1n));
      const { hash: transaction, blockNumber: block } = await mined(proposals[0]!.execute());
      scene.script.events = [Object.assign({ name: "NodePledged", args: {} }, { chainId, transaction, block })];
      await user.journal.poll(scene.site, id);
      expect(await user.journal.poll(scene.site, id)).to.include({ state: "done", hash: transaction });
    });
  });

  it("gets GAS_PRICE_TOO_HIGH and sends nothing if the RPC endpoint returns an excessive gas price", async () => {
    scene.script.chain = (method) => (method === "eth_gasPrice" ? toQuantity(10n ** 14n) : undefined);
    expect(await codeOf(transact(user, await node()))).to.equal("GAS_PRICE_TOO_HIGH");
    expect(user.journal.entries()).to.deep.equal([]);
  });

  it("moves all its assets to another address, and sends its BNB only after all tokens and items have been sent", async () => {
    const { assets, registry } = home.games;
    const { user: creator } = await parts();
    await registry
      .connect(creator)
      .registerGame(home.deploymentFile.contracts.TicTacToe?.address ?? "", 0, 100_000, "", 0);
    const item = {
      kind: 1,
      unique: false,
      bound: false,
      cap: 10,
      royaltyReceiver: ZeroAddress,
      royaltyBps: 0,
      uri: "",
    };
    const game = await registry.gameCount();
    const id = await assets.connect(creator).defineItem.staticCall(game, item);
    await assets.connect(creator).defineItem(game, item);
    await assets.connect(creator).mint(user.address, id, 3);
    const move = async () => moveAll(user, FRIEND, await assetsOn(scene.site, scene.site.home, user.address));
    expect(await move()).to.have.length(2);
    expect([await cos(), await nativeBalance(FRIEND)]).to.deep.equal([0n, 0n]);
    scene.script.events = [{ name: "TransferSingle", args: { id: `${id}` } }];
    expect(await move()).to.deep.equal([]);
    expect(await assets.balanceOf(FRIEND, id)).to.equal(3n);
    expect(await nativeBalance()).to.be.below(parseEther("0.001"));
  });

  it("rebroadcasts a signed transaction after an ambiguous RPC error, even after a page reload", async () => {
    const action = await node();
    scene.script.chain = fail("eth_sendRawTransaction", new Error("nonce too low"));
    expect(await codeOf(transact(user, action))).to.equal("PENDING");
    expect(await codeOf(transact(user, action))).to.equal("STILL_OPEN");
    delete scene.script.chain;
    const { journal } = connectAccount(scene.site, user, user.store, user.review);
    const poll = async () => (await journal.poll(scene.site, journal.entries()[0]?.id ?? ""))?.state;
    expect([await poll(), await poll()], "after a reload").to.deep.equal(["sent", "done"]);
  });

  describe("when the RPC node rejects the transaction", () => {
    const pay = () => {
      const reloaded = connectAccount(scene.site, user, user.store, user.review);
      const call = { chainId: scene.site.home.chainId, to: FRIEND, data: "0x", value: 1n };
      return codeOf(transact(reloaded, { label: "Pay", call, terms: { amount: null } }));
    };

    it("can retry at once with the same nonce, even if the node still counts that nonce as pending", async () => {
      for (const reason of ["transaction underpriced", "insufficient funds for gas * price + value"]) {
        scene.script.chain = fail("eth_sendRawTransaction", new Error(reason));
        expect([await pay(), user.journal.entries()]).to.deep.equal(["NODE_REJECTED", []]);
      }
      const next = toQuantity((await ethers.provider.getTransactionCount(user.address)) + 1);
      scene.script.chain = (method, [, tag]) =>
        method === "eth_getTransactionCount" && tag === "pending" ? next : undefined;
      expect([await pay(), await pay(), await nativeBalance(FRIEND)]).to.deep.equal(["done", "done", 2n]);
    });

    it("has its first retry of a payment stopped with NONCE_MOVED if the rejected transaction was mined anyway", async () => {
      scene.script.chain = (method, params) =>
        method === "eth_sendRawTransaction"
          ? network.provider.send(method, [...params]).then(() => Promise.reject(new Error("transaction underpriced")))
          : undefined;
      expect(await pay()).to.equal("NODE_REJECTED");
      delete scene.script.chain;
      expect([await pay(), await nativeBalance(FRIEND), await pay()]).to.deep.equal(["NONCE_MOVED", 1n, "done"]);
    });

    it("stops rebroadcasting a pending transaction once the node rejects it as underpriced", async () => {
      scene.script.chain = fail("eth_sendRawTransaction", new Error("request timed out"));
      expect(await pay()).to.equal("PENDING");
      scene.script.chain = fail("eth_sendRawTransaction", new Error("transaction underpriced"));
      expect(await user.journal.poll(scene.site, user.journal.entries()[0]?.id ?? "")).to.include({
        state: "replaced",
      });
    });
  });

  it("sends nothing after the user cancels, even if the cancellation arrives during signing", async () => {
    const closed = new AbortController();
    scene.script.wallet = (method) => void (method === SEND && closed.abort());
    const attempt = async () => codeOf(transact(cancellable(user, closed.signal), await node()));
    expect([await attempt(), await attempt()]).to.deep.equal(["CANCELLED", "CANCELLED"]);
    expect([scene.prompts, user.journal.entries(), await nativeBalance()]).to.deep.equal([
      [SEND],
      [],
      parseEther("200"),
    ]);
  });

  it("sees its BNB balance, with the asset list marked incomplete, if the indexer lags or has truncated an oversized event", async () => {
    const spam = { name: "TransferBatch", args: { ids: "(9000 characters left out)" } };
    for (const script of [
      { events: [], lag: DAY },
      { events: [spam], lag: 0 },
    ]) {
      Object.assign(scene.script, script);
      const { rows, isComplete } = await assetsOn(scene.site, scene.site.home, user.address);
      expect([rows[0]?.amount, isComplete]).to.deep.equal([parseEther("200"), false]);
    }
  });

  it("sees its L2 balance even if the sequencer's abbreviated list of the owner's accounts omits the funded account", async () => {
    const owner = user.address.toLowerCase();
    const account = { index: 40, kind: "Account", owner, nonce: "0", keys: [] };
    const balances = [{ index: 41, kind: "Balance", account: 40, asset: 0, amount: "7" }];
    scene.script.sequencer = {
      accounts: { accounts: [] },
      [owner]: { leaves: [account] },
      40: { ...account, balances },
      items: { leaves: [] },
    };
    expect((await assetsOnLayer2(scene.site, owner)).rows.map(({ amount }) => amount)).to.deep.equal([7n]);
  });

  it("gets RollupNotLaunched for a deposit before the rollup has launched", async () => {
    const { site } = scene;
    const sent = deposit(user, site.tokens[0] as Token, 1n, await depositFee(site));
    expect(await sent.catch((error: unknown) => error)).to.include({ code: "RollupNotLaunched" });
  });

  it("gets DepositsAreStopped before any approval is sent while deposits are stopped", async () => {
    const { site } = scene;
    const { guardian } = await parts();
    const vault = await ethers.getContractAt("RollupVault", site.addressOf("RollupVault"), guardian);
    await vault.stopDeposits();
    const nonce = await ethers.provider.getTransactionCount(user.address);
    expect(await codeOf(bringIn(user, 1n, 1n, "Sword"))).to.equal("DepositsAreStopped");

    const pending = { batch: "1", nextLeaf: 1, queue: "0", transactions: 0 };
    const progress = { pending, sealed: "0", posted: "0", certified: "0", final: "0" };
    const info = { chainId: "31337", rollup: ZeroAddress, mode: "calldata", fastStakes: [], ...progress };
    scene.script.sequencer = { rollup: info };
    const shortfall = { token: site.tokens[0] as Token, amount: 1n, held: 0n, isLayer2: true, message: "" } as const;
    expect(await codeOf(plansFor(user, shortfall))).to.equal("DepositsAreStopped");
    expect(await ethers.provider.getTransactionCount(user.address)).to.equal(nonce);
  });

  it("gets DepositCapExceeded for a deposit above the cap", async () => {
    const { site } = scene;
    const token = site.tokens[0] as Token;
    const cap = await requireDepositRoom(site, token, 1n);
    expect(await requireDepositRoom(site, token, cap)).to.equal(cap);
    expect(await codeOf(requireDepositRoom(site, token, cap + 1n))).to.equal("DepositCapExceeded");
  });

  it("cannot send to a mistyped address, the zero address or a contract that would lock the funds", () => {
    const { site } = scene;
    expect(parseReceiver(site, `\u200b ${FRIEND.toLowerCase()}\u200e `)).to.equal(FRIEND);
    for (const [text, code] of [
      ["0x23618e81E3f5cdF7f54C3d65f7FBc0aBf5B21E8e", "NOT_AN_ADDRESS"],
      [FRIEND.slice(2), "NOT_AN_ADDRESS"],
      [ZeroAddress, "NOT_A_RECEIVER"],
      [site.contracts.RollupVault, "NOT_A_RECEIVER"],
    ] as const) {
      expect(() => parseReceiver(site, text), text)
        .to.throw()
        .with.property("code", code);
    }
  });
});
