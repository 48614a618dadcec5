import { expect } from "chai";
import { ZeroAddress, getBytes, type Signer } from "ethers";
import { ethers } from "hardhat";
import { GUEST_MARK } from "../../../protocol/layer2/guest";
import { SCOPE } from "../../../protocol/layer2/transactions/transactions";
import { GatewayClient } from "../../../sdk/bridge/gatewayClient";
import { TokenBridge } from "../../../sdk/bridge/tokenBridge";
import { SwapRouter } from "../../../sdk/chain/swapRouter";
import { DeploymentFile } from "../../../sdk/deploymentFile";
import { GovernanceClient } from "../../../sdk/governance/governanceClient";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { RollupClient } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import { MarketClient } from "../../../sdk/market/marketClient";
import { RuleBook } from "../../../sdk/rules/ruleBook";
import { SessionClient } from "../../../sdk/session/sessionClient";
import { COSStakingClient } from "../../../sdk/staking/cosStakingClient";
import { DelegationClient } from "../../../sdk/staking/delegationClient";
import { NodeStakingClient } from "../../../sdk/staking/nodeStakingClient";
import type { Fetch } from "../../../sdk/transport/fetch";
import { codeOf } from "../../support/failures";
import { NEVER } from "../../support/layer2/ledger";
import { accountOf, balanceOf } from "../../support/layer2/sequencer";
import { namedWallet } from "../../support/namedWallet";
import { deployHome } from "../../support/scenes/deployment";
import { VENUE, walletOf, withScene, type Scene } from "../../support/scenes/layer2Scene";

const FRIEND = namedWallet("friend").address;
const LOCKBOX = namedWallet("lockbox").address;
const LOCKED_TOKEN = namedWallet("locked token").address;

/** The code with which `work` throws or rejects. */
const outcomeOf = (work: () => unknown): Promise<string> => codeOf(Promise.resolve().then(work));

const withSequencer = (play: (scene: Scene) => Promise<void>): Promise<void> =>
  withScene(() => undefined, 1_000n, play);

describe("Receivers in the SDK's clients", () => {
  const { provider } = ethers;
  let deployment: DeploymentFile;
  let signer: Signer;
  const at = (name: string): string => deployment.contract(name).address;

  before(async () => {
    const { deploymentFile } = await deployHome();
    const lockboxes = [{ address: LOCKBOX, block: 0, args: [LOCKED_TOKEN] }];
    deployment = DeploymentFile.read({ ...deploymentFile, lockboxes });
    signer = await provider.getSigner(0);
  });

  it("refuses every address of the deployment file in a prepared payment, except for a treasury", async () => {
    const grant = { amount: 1n, vestingSeconds: 0n, purpose: "" };
    const inCos: readonly ((to: string) => unknown)[] = [
      (to) => new COSStakingClient(provider, deployment).prepareClaim(1n, to),
      (to) => new COSStakingClient(provider, deployment).prepareWithdraw(1n, to),
      (to) => new NodeStakingClient(provider, deployment).prepareClaim(1n, to),
      (to) => new DelegationClient(provider, deployment).prepareClaim(FRIEND, to),
      (to) => new DelegationClient(provider, deployment).prepareWithdraw(FRIEND, 1n, to),
      (to) => new GovernanceClient(provider, deployment).grantCall({ ...grant, receiver: to }),
      (to) => new MarketClient(provider, deployment).withdraw(to, at("COSToken")),
    ];
    const inBnb: typeof inCos = [
      (to) => new NodeStakingClient(provider, deployment).prepareWithdraw(1n, to),
      (to) => new MarketClient(provider, deployment).withdraw(to),
    ];
    for (const prepare of [...inCos, ...inBnb]) {
      for (const to of [ZeroAddress, at("COSToken"), at("GameEngine"), LOCKBOX, LOCKED_TOKEN]) {
        expect(await outcomeOf(() => prepare(to)), `${prepare}`).to.equal("NOT_A_RECEIVER");
      }
      const toVault = inCos.includes(prepare) ? "done" : "NOT_A_RECEIVER";
      expect(await outcomeOf(() => prepare(at("EcosystemVault"))), `${prepare}`).to.equal(toVault);
      expect(await outcomeOf(() => prepare(FRIEND)), `${prepare}`).to.equal("done");
    }
  });

  it("refuses the contracts of a bridge transfer or a swap as its receiver", async () => {
    const bridge = new TokenBridge(LOCKBOX, LOCKED_TOKEN, new GatewayClient(at("Gateway"), 1n, provider));
    for (const receiver of [ZeroAddress, LOCKBOX, LOCKED_TOKEN, at("Gateway")]) {
      const transfer = { receiver, amount: 1n, gasLimit: 1n, fee: 0n };
      expect(await outcomeOf(() => bridge.transfer(2n, transfer))).to.equal("NOT_A_RECEIVER");
    }
    const router = new SwapRouter(FRIEND, at("COSToken"), async () => "0x");
    const amounts = { amountIn: 1n, amountOut: 1n, impactBps: 0n };
    const route = { path: [LOCKED_TOKEN, at("COSToken")], pools: [LOCKBOX] };
    const quote = { tokenIn: ZeroAddress, tokenOut: at("COSToken"), ...route, ...amounts };
    for (const to of [ZeroAddress, router.address, ...route.path, ...route.pools]) {
      expect(await outcomeOf(() => router.swap(quote, { minOut: 1n, to, deadline: 1n }))).to.equal("NOT_A_RECEIVER");
    }
  });

  it("refuses a token or the called contract before it sends a deposit or a withdrawal", async () => {
    const rollup = new RollupClient({ rollup: at("Rollup"), vault: at("RollupVault") }, provider);
    const sessions = new SessionClient(at("GameEngine"), provider, new RuleBook(provider));
    const sends = [
      ["RollupVault", (to: string) => rollup.deposit(signer, 0, 1n, to)],
      ["RollupVault", (to: string) => rollup.withdrawOwed(signer, 0, to)],
      ["Rollup", (to: string) => rollup.force(signer, { kind: "ChangeOwner", account: 1, to: getBytes(to) })],
      ["GameEngine", (to: string) => sessions.withdraw(signer, ZeroAddress, to)],
    ] as const;
    const nonce = await signer.getNonce();
    for (const [own, send] of sends) {
      for (const to of [ZeroAddress, at(own), at("COSToken"), at("GameAssets")]) {
        expect(await codeOf(send(to)), `${send}`).to.equal("NOT_A_RECEIVER");
      }
    }
    expect(await signer.getNonce()).to.equal(nonce);
  });

  it("signs no layer 2 transaction for a token or a guest, even if it names only the receiver's leaf", () =>
    withSequencer(async ({ baseUrl, account }) => {
      const guest = walletOf(1).address;
      const mark = { key: guest, asset: GUEST_MARK, expiry: NEVER, scope: SCOPE.Games, gameId: 0n, budget: 0n };
      await (await account(1)).grantKey(mark);
      const chain = { call: provider.call.bind(provider), getCode: provider.getCode.bind(provider) };
      const api = new SequencerApi(baseUrl, fetch, undefined, { chain });
      const payer = new L2Account(api, accountOf(0), await walletSigner(walletOf(0), VENUE));
      const from = { index: balanceOf(0), asset: 0 };
      for (const to of [ZeroAddress, at("COSToken"), guest]) {
        expect(await codeOf(payer.transferToNew(from.index, to, 1n, 0))).to.equal("NOT_A_RECEIVER");
        expect(await codeOf(payer.withdraw(from, 1n, to))).to.equal("NOT_A_RECEIVER");
        expect(await codeOf(payer.changeOwner(to))).to.equal("NOT_A_RECEIVER");
      }
      const byLeaf = { kind: "Transfer", from: from.index, to: balanceOf(1), amount: 1n } as const;
      expect(await codeOf(payer.signOnly(byLeaf))).to.equal("NOT_A_RECEIVER");
      expect(await api.nonce(accountOf(0))).to.equal(0n);
      expect(await codeOf(payer.transferToNew(from.index, FRIEND, 1n, 0))).to.equal("done");
    }));

  it("withdraws to the owner without asking the sequencer or layer 1 about that address", () =>
    withSequencer(async ({ baseUrl }) => {
      const asked: string[] = [];
      const fetcher: Fetch = (url, init) => {
        asked.push(url);
        return fetch(url, init);
      };
      const down = (): Promise<string> => Promise.reject(new Error("unavailable"));
      const api = new SequencerApi(baseUrl, fetcher, undefined, { chain: { call: down, getCode: down } });
      const owner = new L2Account(api, accountOf(0), await walletSigner(walletOf(0), VENUE));
      expect(await codeOf(owner.withdraw({ index: balanceOf(0), asset: 0 }, 1n))).to.equal("done");
      expect(asked.filter((url) => url.includes("/owners/"))).to.deep.equal([]);
    }));
});
