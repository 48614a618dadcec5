import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect } from "chai";
import { ethers } from "hardhat";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { MaxUint256, concat, dataSlice, parseEther, toBeHex } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import { fileDeploymentStore, type LockboxDeployment } from "../../deploy/deploymentFile/deploymentFile";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { interoperableAddress } from "../../protocol/crosschain/message";
import { mined } from "../../sdk/chain/mined";
import { findCounterpart } from "../../tasks/qsc/counterpart";
import type { LimitStatus } from "../../tasks/qsc/limit";
import type { TokenStatus } from "../../tasks/qsc/show";
import type { DeploymentStatus } from "../../tasks/status/showDeployment";
import type { PendingCall } from "../../tasks/role/showPending";
import type { SafeBatch } from "../../tasks/role/safeBatch";
import type { Session } from "../../tasks/session";
import { waitForOf } from "../../tasks/waitFor";
import { startInProcessEndpoint } from "../support/endpoints/inProcessEndpoint";
import { RemoteChain } from "../support/contracts/crosschain";
import { lockboxRolesOf } from "../support/contracts/lockbox";
import { UNLIMITED, actors } from "../support/contracts/qsc";
import { startCounterpartChain, type CounterpartChain } from "../support/scenes/counterparts";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters, parts, testArtifacts } from "../support/scenes/deployment";
import { until } from "../support/until";
import { afresh, differences, errorMessageOf, recordingSay, run, running, type TasksFixture } from "./support";

const HOME = 31_337n;
const CHAIN = `${REMOTE_CHAIN}`;

describe("qsc:* tasks: lockbox for an existing ERC-20", () => {
  let other: CounterpartChain;
  let counterpart: string;
  before(async () => {
    other = await startCounterpartChain(HOME);
    counterpart = await other.create();
  });
  after(() => other.stop());

  function create(file: string, changes: Readonly<Record<string, unknown>> = {}): Promise<LockboxDeployment> {
    const args = { token: "COS", chain: CHAIN, counterpart, target: other.node.url, limit: "500", noCompile: true };
    return run(file, "qsc:lockbox", { ...args, ...changes });
  }

  /** COS with a lockbox; the multisig, account 1, has what has vested. */
  async function locking(): Promise<TasksFixture & { readonly lockbox: string }> {
    const fixture = await running();
    const { file, deployment } = fixture;
    const { address } = await create(file);
    await run(file, "vesting:release", { group: "contributors" });
    const deploymentFile = (await fileDeploymentStore(file).load()) ?? deployment.deploymentFile;
    return { file, deployment: { ...deployment, deploymentFile }, lockbox: address };
  }

  async function remoteOf({ gateway }: Deployment): Promise<RemoteChain> {
    return new RemoteChain({ chainId: HOME, gateway: await gateway.getAddress() }, REMOTE_CHAIN, REMOTE_GATEWAY);
  }

  it("create a lockbox for COS, save it in the deployment file, and send nothing on a second run", async () => {
    const { file, deployment } = await afresh(running);
    const created = await create(file);
    const { contracts, roleMembers } = deployment.deploymentFile;
    const [token, gateway, roles, links] = created.args;
    expect([token, gateway]).to.deep.equal([contracts.COSToken?.address, contracts.Gateway?.address]);
    expect(roles).to.include({
      admin: contracts.AccessManager?.address,
      pauser: roleMembers?.guardian,
      linker: contracts.AccessManager?.address,
    });
    const inbound = { capacity: parseEther("500").toString(), window: "86400" };
    expect(links).to.deep.equal([{ chainId: CHAIN, counterpart, inbound }]);
    const deploymentFile = await fileDeploymentStore(file).load();
    expect(deploymentFile?.lockboxes).to.deep.equal([created]);
    expect(await differences({ file, deployment })).to.deep.equal([]);

    const height = await ethers.provider.getBlockNumber();
    expect(await create(file)).to.deep.equal(created);
    expect(await ethers.provider.getBlockNumber()).to.equal(height);
    expect(await errorMessageOf(create(file, { limit: "501" }))).to.contain(`leads to chain ${CHAIN} already`);
  });

  it("require --pauser if the guardian, who is the default pauser, has been revoked", async () => {
    const { file, deployment } = await afresh(running);
    const { multisig: council, guardian } = await parts();
    await deployment.accessManager.connect(council).revokeGuardian(guardian);
    expect(await errorMessageOf(create(file))).to.contain("--pauser");
  });

  it("add a lockbox to the deployment file if an earlier run created it but failed to save it", async () => {
    const { file, deployment } = await afresh(running);
    const created = await create(file);
    await fileDeploymentStore(file).save(deployment.deploymentFile);
    const found = await create(file);
    expect(found).to.deep.include({ address: created.address, args: created.args, codeHash: created.codeHash });
    expect(await differences({ file, deployment })).to.deep.equal([]);
  });

  it("reject a counterpart token with the wrong bytecode, origin chain, decimals or gateway", async () => {
    const { file } = await afresh(running);
    const rejected = async (changes: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(create(file, changes));
    expect(await rejected({ counterpart: REMOTE_GATEWAY })).to.contain("not that of this build's QSC");
    expect(await rejected({ counterpart: await other.create({ homeChainId: REMOTE_CHAIN }) })).to.contain(
      `its origin is chain ${CHAIN}`,
    );
    expect(await rejected({ counterpart: await other.create({ decimals: 6n }) })).to.contain("6 decimals");
    expect(await rejected({ counterpart: await other.create({}, counterpart) })).to.contain(
      `the gateway ${counterpart}`,
    );
    expect(await rejected({ target: undefined })).to.contain("--target");
    expect(await rejected({ counterpart: undefined })).to.contain("--counterpart is missing");
    expect((await fileDeploymentStore(file).load())?.lockboxes).to.equal(undefined);
  });

  it("suggest qsc:lockbox if a counterpart is linked before its origin chain has a lockbox", async () => {
    const { file } = await afresh(running);
    const home = await startInProcessEndpoint();
    const hre = { config: { networks: { custom: { url: home.url, chainId: Number(HOME) } } } };
    const waitFor = waitForOf({ quiet: true });
    const remember = (_key: string, read: () => unknown): unknown => read();
    const away = {
      hre,
      waitFor,
      remember,
      live: false,
      chainId: REMOTE_CHAIN,
      artifacts: testArtifacts,
    } as unknown as Session;
    const query = { named: undefined, chainId: HOME, symbol: "COS", token: counterpart };
    const environment = process.env;
    process.env = { ...environment, CUSTOM_DEPLOYMENT: file };
    try {
      expect(await errorMessageOf(findCounterpart(away, { ...query, isHome: true }))).to.contain(
        `qsc:lockbox --network custom --token COS --chain ${CHAIN} --counterpart ${counterpart}`,
      );
      expect(await errorMessageOf(findCounterpart(away, query))).to.contain("qsc:create");
    } finally {
      process.env = environment;
      await home.stop();
    }
  });

  it("reject a chain without a lane, a non-ERC-20 address, a token that is already bridgeable and a negative limit", async () => {
    const { file, deployment } = await afresh(running);
    expect(await errorMessageOf(create(file, { chain: "97" }))).to.contain("no lane to chain 97");
    const gateway = await deployment.gateway.getAddress();
    expect(await errorMessageOf(create(file, { token: gateway }))).to.contain("requires an ERC-20 token");
    const issuer = await (await parts()).deployer.getAddress();
    await run(file, "qsc:certify", { from: "1", issuer });
    const { token } = await run<{ token: string }>(file, "qsc:create", { name: "Game", symbol: "GAME" });
    expect(await errorMessageOf(create(file, { token }))).to.contain("is a QSC, which needs no lockbox");
    expect(await errorMessageOf(create(file, { limit: "-1" }))).to.contain("--limit -1");
  });

  it("simulate a lock and unlock first, and reject a token with a transfer fee or excessive transfer gas", async () => {
    const { file } = await afresh(running);
    const { carol } = await actors();
    const taxing = await ethers.deployContract("TaxingERC20Mock", [carol, parseEther("5")]);
    const odd = await ethers.deployContract("OddTokenMock", [carol, parseEther("5")]);
    const trial = { token: taxing.target, holder: carol.address };
    expect(await errorMessageOf(create(file, { token: taxing.target }))).to.contain("has none of the token");
    await odd.setFeeBps(1n);
    expect(await errorMessageOf(create(file, { ...trial, token: odd.target }))).to.contain("Inexact transfer");
    await taxing.setTransferGas(5_000_000n);
    expect(await errorMessageOf(create(file, trial))).to.contain("a message on this lane can use at most 5000000");
    expect((await fileDeploymentStore(file).load())?.lockboxes).to.equal(undefined);
    await taxing.setTransferGas(300_000n);
    expect(await create(file, trial)).to.include({ symbol: "TAX" });
    expect(await taxing.balanceOf(carol)).to.equal(parseEther("5"));
  });

  it("read a bytes32 token symbol, and report the max --limit in whole tokens", async () => {
    const { file } = await afresh(running);
    const old = { token: (await ethers.deployContract("WordSymbolERC20Mock")).target, untried: true };
    expect(await errorMessageOf(create(file, { ...old, limit: "420000000000" }))).to.contain("at most 79228162514.26");
    expect(await create(file, old)).to.include({ symbol: "OLD" });
  });

  it("raise a bridge transfer's gas limit if unlocking the token on its origin chain needs more gas", async () => {
    const { file, deployment } = await afresh(running);
    const holder = await (await parts()).deployer.getAddress();
    await run(file, "qsc:certify", { from: "1", issuer: holder });
    const form = { name: "Taxing", symbol: "TAX", adminDelay: "0", holders: `${holder}:10` };
    const { token: qsc } = await run<{ token: string }>(file, "qsc:create", form);
    const there = await other.signer();
    const token = await ethers.deployContract("TaxingERC20Mock", [there, parseEther("10")], there);
    const gateway = await ethers.deployContract("GatewayMock", [REMOTE_CHAIN], there);
    const links = [{ chainId: HOME, counterpart: qsc, inbound: UNLIMITED }];
    const lockbox = await ethers.deployContract(
      "Lockbox",
      [token, gateway, lockboxRolesOf(await actors()), links],
      there,
    );
    await mined(token.approve(lockbox, MaxUint256));
    await mined(lockbox.qcpExchange(interoperableAddress(HOME, holder), parseEther("10")));
    await run(file, "qsc:link", { token: qsc, chain: CHAIN, counterpart: lockbox.target });

    const exchange = { token: qsc, chain: CHAIN, to: holder, amount: "1", target: other.node.url };
    const gasOf = async (changes = {}): Promise<bigint> => {
      await run(file, "qsc:exchange", { ...exchange, ...changes });
      const [sent] = await deployment.gateway.queryFilter(deployment.gateway.filters.MessageSent(), "latest");
      return BigInt(dataSlice(sent?.args.attributes[1] ?? "", 4));
    };
    expect(await gasOf()).to.equal(250_000n);
    await mined(token.setTransferGas(300_000n));
    expect(await gasOf()).to.equal(500_000n);
    expect(await gasOf({ gas: "700000" })).to.equal(700_000n);
    expect(await errorMessageOf(gasOf({ gas: "0" }))).to.contain("at least 250000");
    await mined(token.setTransferGas(5_000_000n));
    expect(await errorMessageOf(gasOf())).to.contain("it fails even with 5000000 gas");
  });

  it("lock tokens when they are bridged out, and unlock them when they are bridged back", async () => {
    const { file, deployment, lockbox } = await afresh(locking);
    const remote = await remoteOf(deployment);
    const cos = deployment.token?.cos;
    if (cos === undefined) throw new Error("no COS");
    const holder = await (await parts()).multisig.getAddress();
    const before = await cos.balanceOf(holder);
    const exchange = { token: "COS", chain: CHAIN, to: holder, amount: "100", from: "1", unchecked: true };
    const sent = await ethers.provider.getTransactionCount(holder);
    await run(file, "qsc:exchange", exchange);
    expect(await ethers.provider.getTransactionCount(holder)).to.equal(sent + 1);
    expect(await cos.balanceOf(lockbox)).to.equal(parseEther("100"));
    expect(await cos.allowance(holder, lockbox)).to.equal(0n);
    expect(await differences({ file, deployment })).to.deep.equal([]);

    remote.deliverBatch(1n);
    const payload = concat([holder, holder, toBeHex(parseEther("40"), 12)]);
    remote.send({ sender: counterpart, recipient: lockbox, payload, gasLimit: 250_000n, reclaimable: true });
    await deployment.gateway.deliver(encodeDelivery(remote.delivery([...attesters()], { resultsFrom: 0 })));
    expect(await cos.balanceOf(lockbox)).to.equal(parseEther("60"));
    expect(await cos.balanceOf(holder)).to.equal(before - parseEther("60"));
  });

  it("reclaim a transfer that failed on the target chain, and suggest qcp:reclaim to a sender who used --wait", async () => {
    const { file, deployment, lockbox } = await afresh(locking);
    const remote = await remoteOf(deployment);
    const holder = await (await parts()).multisig.getAddress();
    const exchange = { token: "COS", chain: CHAIN, to: holder, amount: "100", from: "1", unchecked: true };
    const { id } = await run<{ id: string }>(file, "qsc:exchange", exchange);
    const reclaim = { token: "COS", id };
    expect(await errorMessageOf(run(file, "qcp:reclaim", reclaim))).to.contain("Not reclaimable");
    const waiting = errorMessageOf(run(file, "qsc:exchange", { ...exchange, wait: "600" }));
    await until("the second exchange is sent", async () => (await deployment.gateway.laneState(CHAIN)).outSeq >= 2n);
    remote.deliverBatch(2n, 3n);
    await deployment.gateway.deliver(encodeDelivery(remote.delivery([...attesters()], { resultsFrom: 0 })));
    expect(await waiting).to.contain("qcp:reclaim --network hardhat --token COS");
    expect(await run(file, "qcp:reclaim", reclaim)).to.deep.equal({ holder, amount: parseEther("100") });
    expect(await deployment.token?.cos.balanceOf(lockbox)).to.equal(parseEther("100"));
    expect(await errorMessageOf(run(file, "qcp:reclaim", reclaim))).to.contain("Nothing to reclaim");
  });

  it("reject a bridge transfer with readable errors if funds, the lockbox or the link are missing, or the lockbox is paused", async () => {
    const { file, deployment, lockbox } = await afresh(locking);
    const { multisig, guardian } = await parts();
    const holder = await multisig.getAddress();
    const exchange = { token: "COS", chain: CHAIN, to: holder, amount: "1", from: "1", unchecked: true };
    const rejected = (changes: Readonly<Record<string, unknown>>): Promise<string> =>
      errorMessageOf(run(file, "qsc:exchange", { ...exchange, ...changes }));
    expect(await rejected({ from: "2" })).to.contain("can spend 0.0 COS, but --amount is 1.0 COS");
    expect(await rejected({ chain: "97" })).to.contain("no lockbox to chain 97");
    expect(await rejected({ token: await deployment.accessManager.getAddress() })).to.contain(
      "the deployment file lists no lockbox for it",
    );
    // The counterpart is not linked to the lockbox yet.
    expect(await rejected({ unchecked: false, target: other.node.url })).to.contain("link it there first");
    expect(await run(file, "qsc:pause", { token: lockbox, from: await guardian.getAddress() })).to.deep.equal({
      paused: true,
    });
    expect(await rejected({})).to.contain("Enforced pause");
    expect(await differences({ file, deployment })).to.have.lengthOf(1);
  });

  it("show who has a lockbox's roles, and who acts through the AccessManager", async () => {
    const { file, deployment } = await afresh(locking);
    const { multisig, guardian } = deployment.deploymentFile.roleMembers!;
    const manager = await deployment.accessManager.getAddress();
    const { lines, roles: members } = await recordingSay(() =>
      run<TokenStatus>(file, "qsc:show", { token: "COS", quiet: false }),
    );
    expect(members).to.deep.equal({ admin: [manager], banker: [], freezer: [], linker: [manager], pauser: [guardian] });
    expect(lines.join("\n")).to.contain(`ADMIN: ${multisig}`);

    await run(file, "qsc:pause", { token: "COS", from: "2" });
    const supply = await deployment.token!.cos.totalSupply();
    const shown = await run<TokenStatus>(file, "qsc:show", { token: "COS" });
    expect(shown).to.deep.include({ supply, cap: supply, locked: 0n, paused: true, isTokenPaused: false });
    const { pauses } = await run<DeploymentStatus>(file, "status");
    expect(pauses.map(({ kind }) => kind)).to.deep.equal(["lockbox"]);
  });

  it("show a lockbox's inbound limit, and lower it without a delay", async () => {
    const { file } = await afresh(locking);
    const limit = { token: "COS", chain: CHAIN };
    expect(await run(file, "qsc:limit", limit)).to.include({ capacity: parseEther("500"), nextFrom: 0n });
    expect(await run(file, "qsc:limit", { ...limit, limit: "5", from: "2" })).to.include({ capacity: parseEther("5") });
  });

  it("give the multisig no way to close a lockbox before ADMIN's delay, and schedule its calls", async () => {
    const { file, deployment, lockbox: address } = await afresh(locking);
    const { multisig } = await parts();
    const lockbox = await ethers.getContractAt("Lockbox", address, multisig);
    const closing = lockbox.setInboundLimit(CHAIN, { capacity: 0n, window: 86_400n });
    await expect(closing).to.be.revertedWithCustomError(lockbox, "AccessControlUnauthorizedAccount");
    const granting = lockbox.grantRole(await lockbox.PAUSER_ROLE(), multisig);
    await expect(granting).to.be.revertedWithCustomError(lockbox, "AccessControlUnauthorizedAccount");

    const grant = { token: "COS", role: "pauser", account: await multisig.getAddress(), from: "1" };
    const limit = { token: "COS", chain: CHAIN, limit: "0", from: "1" };
    expect(await run(file, "qsc:grant", grant)).to.deep.equal({ isMember: false });
    expect(await run(file, "qsc:limit", limit)).to.include({ capacity: parseEther("500") });
    const pending = await run<readonly PendingCall[]>(file, "role:pending");
    expect(pending.map(({ what }) => what.split("(")[0])).to.deep.equal([
      "Lockbox.setInboundLimit",
      "Lockbox.grantRole",
    ]);
    await run(file, "qsc:grant", { ...grant, cancel: true });
    await time.increase(deployment.parameters.delays.admin);
    expect(await run(file, "qsc:limit", limit)).to.include({ capacity: 0n });
    await run(file, "qsc:limit", limit);
    expect(await run(file, "role:pending")).to.deep.equal([]);
    expect(await differences({ file, deployment })).to.deep.equal([]);
  });

  it("restore a limit through the AccessManager each time that the guardian has lowered it", async () => {
    const { file, deployment } = await afresh(locking);
    const limit = (amount: string, from: string) =>
      run<LimitStatus>(file, "qsc:limit", { token: "COS", chain: CHAIN, limit: amount, from });
    for (let round = 0; round < 2; round++) {
      expect(await limit("0", "2")).to.include({ capacity: 0n, nextFrom: 0n });
      expect(await limit("500", "1")).to.include({ nextFrom: 0n });
      await time.increase(deployment.parameters.delays.admin);
      expect((await limit("500", "1")).nextFrom).to.be.above(0n);
    }
  });

  it("renounce the AccessManager's roles only after ADMIN's delay", async () => {
    const { file, deployment } = await afresh(locking);
    const renounce = () => run(file, "qsc:renounce", { token: "COS", from: "1" });
    expect(await renounce()).to.deep.equal({ step: "waiting" });
    await time.increase(deployment.parameters.delays.admin);
    expect(await renounce()).to.deep.equal({ step: "linker" });
  });

  it("keep a lockbox whose admin is the multisig, as in 3.0.0, and hand its roles to the AccessManager", async () => {
    const { file, deployment } = await afresh(running);
    const { multisig, guardian } = deployment.deploymentFile.roleMembers!;
    const manager = await deployment.accessManager.getAddress();
    const earlier = await create(file, { admin: multisig });
    expect(await create(file)).to.deep.equal(earlier);
    const args = { token: "COS", from: "1" };
    expect(await run(file, "qsc:limit", { ...args, chain: CHAIN, limit: "5" })).to.include({
      capacity: parseEther("5"),
    });
    expect(await differences({ file, deployment })).to.deep.equal([]);

    const pauser = { ...args, role: "pauser", account: multisig };
    await run(file, "qsc:grant", pauser);
    expect(await errorMessageOf(run(file, "qsc:hand-over", args))).to.contain("qsc:revoke");
    await run(file, "qsc:revoke", pauser);
    expect(await run(file, "qsc:hand-over", args)).to.deep.equal({ isDone: false });
    await time.increase(deployment.parameters.delays.admin);
    expect(await run(file, "qsc:hand-over", args)).to.deep.equal({ isDone: false });
    await time.increase(172_800);
    expect(await run(file, "qsc:hand-over", args)).to.deep.equal({ isDone: true });
    expect((await run<TokenStatus>(file, "qsc:show", args)).roles).to.deep.include({
      admin: [manager],
      linker: [manager],
      pauser: [guardian],
    });
    expect(await differences({ file, deployment })).to.deep.equal([]);
  });

  it("write the whole first step of a handover to one file for the Safe", async () => {
    const { file, deployment } = await afresh(running);
    const { multisig } = await parts();
    await create(file, { admin: await multisig.getAddress(), adminDelay: "0" });
    for (const name of ["schedule.json", "execute.json"]) {
      const safe = join(dirname(file), name);
      await run(file, "qsc:hand-over", { token: "COS", safe });
      const { transactions } = JSON.parse(await readFile(safe, "utf8")) as SafeBatch;
      for (const { to, data } of transactions) await multisig.sendTransaction({ to, data });
      await time.increase(deployment.parameters.delays.admin);
    }
    const manager = await deployment.accessManager.getAddress();
    expect((await run<TokenStatus>(file, "qsc:show", { token: "COS" })).roles).to.deep.include({
      admin: [manager],
      linker: [manager],
    });
  });
});
