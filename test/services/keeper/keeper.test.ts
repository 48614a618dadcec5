import { join } from "node:path";
import { setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import { ethers } from "hardhat";
import type { SavingsModuleAbi } from "../../../protocol/abi/savingsModule";
import type { Args, FunctionName } from "../../../protocol/contractAbi";
import type { Page } from "../../../protocol/api/indexerApi";
import type { IndexedScheduledTx } from "../../../protocol/apps/people/savingsApi";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { Keeper, savingsDeps } from "../../../services/keeper/apps/people/keeper";
import type { KeeperConfig } from "../../../services/keeper/keeperConfig";
import { openKeeper } from "../../../services/keeper/startKeeper";
import { transact, type ConnectedAccount } from "../../../web/src/chain/transact";
import { paying } from "../../../web/src/features/people/savings/scheduledTxs";
import { moduleOf } from "../../../web/src/features/people/savings/savings";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { DAY, ONE, startSavingsScene, type SavingsScene } from "../../support/scenes/savingsScene";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";
import { randomWallet } from "../../support/randomWallet";

const KEY = new Wallet(id("keeper"));
const FRIEND = randomWallet().address;
const TRAP = randomWallet().address;
/** Code that uses up all gas. */
const BURNER = "0xfe";
const { signal } = new AbortController();

describe("Keeper: scheduled Safe transactions", () => {
  let scene: SavingsScene;
  let config: KeeperConfig;
  let asked: string[];
  /** Runs between a simulation and its transaction. */
  let meanwhile: (() => Promise<unknown>) | undefined;
  const closables: Closable[] = [];

  const close = async (): Promise<void> => {
    for (const each of closables.splice(0)) await each.close();
  };
  let signer: RemoteSigner;
  before(async () => {
    signer = await startRemoteSigner(KEY);
  });
  after(() => signer.stop());
  beforeEach(async () => {
    scene = await startSavingsScene();
    asked = [];
    meanwhile = undefined;
    await setBalance(KEY.address, ONE);
    const contracts = Object.entries(scene.home.deploymentFile.contracts).map(([name, each]) => [name, each?.address]);
    const site = siteOf({
      chains: [hardhatChain(writeDeploymentFile(31_337, Object.fromEntries(contracts)), scene.endpoint.url)],
      sequencer: "http://127.0.0.1:1",
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: signer.source },
    });
    const sqlite = join(temporaryFolder("keeper-"), "store.sqlite");
    config = { ...(site.keeper as KeeperConfig), indexer: scene.indexer.url, sqlite };
  });
  afterEach(() => close().finally(() => scene.stop()));

  /** Starts the keeper anew, on the same store. */
  async function start(): Promise<Keeper> {
    await close();
    const deps = await openKeeper(
      config,
      createLog({ operator: "keeper", level: "error" }, process.stdout),
      systemClock,
      closables,
    );
    const submit = deps.txManager.submit.bind(deps.txManager);
    return new Keeper({
      ...(await savingsDeps(deps, `${config.contracts.SavingsModule?.address}`)),
      request: (method, ...rest) => {
        asked.push(method);
        return deps.request(method, ...rest);
      },
      txManager: {
        address: KEY.address,
        recover: async () => signal,
        prices: () => deps.txManager.prices(signal),
        submit: async (call) => {
          await meanwhile?.();
          return submit(call, signal);
        },
      },
    });
  }
  const act = <Name extends FunctionName<SavingsModuleAbi>>(
    who: ConnectedAccount,
    method: Name,
    ...args: Args<SavingsModuleAbi, Name>
  ) => transact(who, { label: method, call: moduleOf(scene.site).call(method, args), terms: { amount: null } });
  const scheduleTx = (who: ConnectedAccount, safe: string, to: string, value: bigint, tip = ONE / 100n) =>
    act(who, "schedule", safe, { to, value, data: "0x", tip }, 0, 0, 1);
  async function passDay(due: number): Promise<void> {
    await time.increase(DAY);
    await scene.settle();
    await scene.indexer.until<Page<IndexedScheduledTx>>(
      `${due} scheduled transactions are listed`,
      "/scheduled-txs",
      ({ rows }) => rows.length === due,
    );
  }
  const sent = () => ethers.provider.getTransactionCount(KEY.address);
  const nativeBalance = (account: string) => ethers.provider.getBalance(account);

  it("executes scheduled payments at a profit when they are due, and makes no RPC calls before then [KEEPER-1]", async () => {
    const safe = await scene.save(scene.ada, scene.bob);
    const keeper = await start();
    const payment = { token: scene.nativeToken, to: FRIEND, amount: ONE };
    const timing = { notBefore: 0, everySeconds: DAY, runs: 2 };
    await transact(scene.ada, await paying(scene.site, await scene.read(safe), payment, timing));
    await scene.settle();
    await keeper.round(signal);
    expect(asked).to.deep.equal([]);
    for (const runs of [1n, 2n]) {
      await passDay(1);
      for (let rounds = 0; rounds < 2; rounds++) await keeper.round(signal);
      expect([await nativeBalance(FRIEND), await sent()]).to.deep.equal([runs * ONE, runs]);
    }
    expect(await nativeBalance(KEY.address)).to.be.greaterThan(ONE);
  });

  it("leaves the gas for its own duties, although it could afford a scheduled payment", async () => {
    const safe = await scene.save(scene.ada, scene.bob);
    const keeper = await start();
    await scheduleTx(scene.ada, safe, FRIEND, ONE);
    await passDay(1);
    const { gasPrice } = await ethers.provider.getFeeData();
    await setBalance(KEY.address, 2_000_000n * gasPrice!);
    await keeper.round(signal).catch(() => undefined);
    expect(await sent()).to.equal(0);
    await setBalance(KEY.address, ONE);
    await (await start()).round(signal);
    expect(await nativeBalance(FRIEND)).to.equal(ONE);
  });

  it("skips transactions that revert, use all gas or tip too little, and still executes another Safe's valid one [KEEPER-2]", async () => {
    const honest = await scene.save(scene.ada);
    const hostile = await scene.save(scene.eve);
    await setCode(TRAP, BURNER);
    await scheduleTx(scene.eve, hostile, FRIEND, 1n, 1n);
    await scheduleTx(scene.eve, hostile, TRAP, 0n);
    for (let count = 0; count < 4; count++) await scheduleTx(scene.eve, hostile, FRIEND, 100n * ONE);
    await scheduleTx(scene.ada, honest, FRIEND, ONE);
    await passDay(7);
    const keeper = await start();
    const estimates = async (): Promise<number> => {
      await keeper.round(signal);
      return asked.splice(0).filter((method) => method === "eth_estimateGas").length;
    };
    expect([await estimates(), await estimates()]).to.deep.equal([5, 2]);
    expect([await nativeBalance(FRIEND), await sent()]).to.deep.equal([ONE, 1]);
  });

  it("permanently bans a Safe whose call passes simulation but burns all gas on chain, and not one that cancels just before [KEEPER-3]", async () => {
    const { eve } = scene;
    const safe = await scene.save(eve);
    for (let count = 0; count < 3; count++) await scheduleTx(eve, safe, TRAP, 0n);
    await passDay(3);
    const tricks = [() => act(eve, "cancel", safe, 1), () => setCode(TRAP, BURNER)];
    meanwhile = async () => tricks.shift()?.();
    await (await start()).round(signal);
    await setCode(TRAP, "0x");
    await (await start()).round(signal);
    expect(await sent()).to.equal(2);
  });
});
