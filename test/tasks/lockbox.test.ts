import { expect } from "chai";
import { ethers } from "hardhat";
import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { concat, parseEther, toBeHex } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import { fileRecorder, type LockboxRecord } from "../../deploy/record/record";
import { encodeDelivery } from "../../protocol/crosschain/delivery";
import { RemoteChain } from "../support/contracts/crosschain";
import { startCounterpartChain, type CounterpartChain } from "../support/scenes/counterparts";
import { REMOTE_CHAIN, REMOTE_GATEWAY, attesters, parts } from "../support/scenes/deployment";
import { afresh, differences, refusal, run, running, type TasksFixture } from "./support";

const HOME = 31_337n;
const CHAIN = `${REMOTE_CHAIN}`;

describe("tasks for a lockbox", () => {
  let other: CounterpartChain;
  let counterpart: string;
  before(async () => {
    other = await startCounterpartChain(HOME);
    counterpart = await other.create();
  });
  after(() => other.stop());

  function create(file: string, changes: Readonly<Record<string, unknown>> = {}): Promise<LockboxRecord> {
    const args = { token: "COS", chain: CHAIN, counterpart, target: other.node.url, limit: "500", noCompile: true };
    return run(file, "qsc:lockbox", { ...args, ...changes });
  }

  /** COS with a lockbox; the multisig, account 1, has what has vested. */
  async function locking(): Promise<TasksFixture & { readonly lockbox: string }> {
    const fixture = await running();
    const { file, deployment } = fixture;
    const { address } = await create(file);
    await run(file, "vesting:release", { group: "contributors" });
    const record = (await fileRecorder(file).load()) ?? deployment.record;
    return { file, deployment: { ...deployment, record }, lockbox: address };
  }

  async function remoteOf({ gateway }: Deployment): Promise<RemoteChain> {
    return new RemoteChain({ chainId: HOME, gateway: await gateway.getAddress() }, REMOTE_CHAIN, REMOTE_GATEWAY);
  }

  it("create one for COS, record it as the chain has it, and do nothing the second time", async () => {
    const { file, deployment } = await afresh(running);
    const created = await create(file);
    const { contracts, holders } = deployment.record;
    const [token, gateway, roles, links] = created.args;
    expect([token, gateway]).to.deep.equal([contracts.COSToken?.address, contracts.Gateway?.address]);
    expect(roles).to.include({ admin: holders?.multisig, pauser: holders?.guardian, linker: holders?.multisig });
    const inbound = { capacity: parseEther("500").toString(), window: "86400" };
    expect(links).to.deep.equal([{ chainId: CHAIN, counterpart, inbound }]);
    const record = await fileRecorder(file).load();
    expect(record?.lockboxes).to.deep.equal([created]);
    expect(await differences({ file, deployment })).to.deep.equal([]);

    const height = await ethers.provider.getBlockNumber();
    expect((await create(file)).address).to.equal(created.address);
    expect(await ethers.provider.getBlockNumber()).to.equal(height);
    expect(await refusal(create(file, { limit: "501" }))).to.contain(`leads to chain ${CHAIN} already`);
  });

  it("record one that an earlier run created and could not record", async () => {
    const { file, deployment } = await afresh(running);
    const created = await create(file);
    await fileRecorder(file).save(deployment.record);
    const found = await create(file);
    expect(found).to.deep.include({ address: created.address, args: created.args, codeHash: created.codeHash });
    expect(await differences({ file, deployment })).to.deep.equal([]);
  });

  it("refuse a counterpart that could mint what was never locked", async () => {
    const { file } = await afresh(running);
    const refused = async (changes: Readonly<Record<string, unknown>>): Promise<string> =>
      refusal(create(file, changes));
    expect(await refused({ counterpart: REMOTE_GATEWAY })).to.contain("not that of this build's QSC");
    expect(await refused({ counterpart: await other.create({ homeChainId: REMOTE_CHAIN }) })).to.contain(
      `its home is chain ${CHAIN}`,
    );
    expect(await refused({ counterpart: await other.create({ decimals: 6n }) })).to.contain("6 decimals");
    expect(await refused({ counterpart: await other.create({}, counterpart) })).to.contain(
      `the gateway ${counterpart}`,
    );
    expect(await refused({ target: undefined })).to.contain("--target");
    expect(await refused({ counterpart: undefined })).to.contain("--counterpart is missing");
    expect((await fileRecorder(file).load())?.lockboxes).to.equal(undefined);
  });

  it("refuse what is no existing token, and a chain without a lane", async () => {
    const { file, deployment } = await afresh(running);
    expect(await refusal(create(file, { chain: "97" }))).to.contain("no lane leads there");
    const gateway = await deployment.gateway.getAddress();
    expect(await refusal(create(file, { token: gateway }))).to.contain("no ERC-20 token");
    const issuer = await (await parts()).deployer.getAddress();
    await run(file, "qsc:certify", { from: "1", issuer });
    const { token } = await run<{ token: string }>(file, "qsc:create", { name: "Game", symbol: "GAME" });
    expect(await refusal(create(file, { token }))).to.contain("is a QSC, which needs no lockbox");
    expect(await refusal(create(file, { limit: "-1" }))).to.contain("--limit -1");
  });

  it("lock and send, and unlock what comes back", async () => {
    const { file, deployment, lockbox } = await loadFixture(locking);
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

  it("reclaim what the other chain refused, and say so to who waits", async () => {
    const { file, deployment, lockbox } = await loadFixture(locking);
    const remote = await remoteOf(deployment);
    const holder = await (await parts()).multisig.getAddress();
    const exchange = { token: "COS", chain: CHAIN, to: holder, amount: "100", from: "1", unchecked: true };
    const { id } = await run<{ id: string }>(file, "qsc:exchange", exchange);
    const reclaim = { token: "COS", id };
    expect(await refusal(run(file, "qcp:reclaim", reclaim))).to.contain("Not reclaimable");
    const waiting = refusal(run(file, "qsc:exchange", { ...exchange, wait: "600" }));
    while ((await deployment.gateway.laneState(CHAIN)).outSeq < 2n) await ethers.provider.getBlockNumber();
    remote.deliverBatch(2n, 3n);
    await deployment.gateway.deliver(encodeDelivery(remote.delivery([...attesters()], { resultsFrom: 0 })));
    expect(await waiting).to.contain("qcp:reclaim --network hardhat --token COS");
    expect(await run(file, "qcp:reclaim", reclaim)).to.deep.equal({ holder, amount: parseEther("100") });
    expect(await deployment.token?.cos.balanceOf(lockbox)).to.equal(parseEther("100"));
    expect(await refusal(run(file, "qcp:reclaim", reclaim))).to.contain("Nothing to reclaim");
  });

  it("refuse in words what cannot be locked", async () => {
    const { file, deployment, lockbox } = await loadFixture(locking);
    const { multisig, guardian } = await parts();
    const holder = await multisig.getAddress();
    const exchange = { token: "COS", chain: CHAIN, to: holder, amount: "1", from: "1", unchecked: true };
    const refused = (changes: Readonly<Record<string, unknown>>): Promise<string> =>
      refusal(run(file, "qsc:exchange", { ...exchange, ...changes }));
    expect(await refused({ from: "2" })).to.contain("can spend 0.0 COS, not 1.0 COS");
    expect(await refused({ chain: "97" })).to.contain("no lockbox to chain 97");
    expect(await refused({ token: await deployment.accessManager.getAddress() })).to.contain(
      "no lockbox of it is recorded",
    );
    // The counterpart is not linked to the lockbox yet.
    expect(await refused({ unchecked: false, target: other.node.url })).to.contain("link it there first");
    expect(await run(file, "qsc:pause", { token: lockbox, from: await guardian.getAddress() })).to.deep.equal({
      paused: true,
    });
    expect(await refused({})).to.contain("Enforced pause");
    expect(await differences({ file, deployment })).to.have.lengthOf(1);
  });

  it("show its limit, and lower it at once", async () => {
    const { file } = await loadFixture(locking);
    const limit = { token: "COS", chain: CHAIN };
    expect(await run(file, "qsc:limit", limit)).to.include({ capacity: parseEther("500"), nextFrom: 0n });
    expect(await run(file, "qsc:limit", { ...limit, limit: "5", from: "2" })).to.include({ capacity: parseEther("5") });
  });
});

describe("qsc:renounce", () => {
  it("gives up the linker's role, then begins to give up the admin's, and does it after the delay", async () => {
    const { file, deployment } = await afresh(running);
    const issuer = await (await parts()).deployer.getAddress();
    await run(file, "qsc:certify", { from: "1", issuer });
    await run(file, "qsc:create", { name: "Game", symbol: "GAME", adminDelay: "60" });
    const qsc = await ethers.getContractAt("QSC", await deployment.qscFactory.tokenOf("GAME"));
    const renounce = (): Promise<{ readonly step: string }> => run(file, "qsc:renounce", { token: "GAME" });

    expect(await renounce()).to.deep.equal({ step: "linker" });
    expect(await qsc.hasRole(await qsc.LINKER_ROLE(), issuer)).to.equal(false);
    expect(await renounce()).to.deep.equal({ step: "begun" });
    expect(await renounce()).to.deep.equal({ step: "waiting" });
    expect(await qsc.defaultAdmin()).to.equal(issuer);
    await time.increase(61);
    expect(await renounce()).to.deep.equal({ step: "admin" });
    expect(await qsc.defaultAdmin()).to.equal(ethers.ZeroAddress);
    expect(await renounce()).to.deep.equal({ step: "done" });
  });
});
