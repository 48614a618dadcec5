import { join } from "node:path";
import { loadFixture, setBalance, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, id, parseEther } from "ethers";
import { ethers } from "hardhat";
import { interfaceOf } from "../../deploy/contracts";
import { HANDOVERS, handoverCalls } from "../../tasks/apps/governance/handovers";
import { ROLES } from "../../deploy/roles/roles";
import type { DueVotes, OpenProposals, Simulation } from "../../protocol/apps/governance/governanceApi";
import { callArguments, type ProposalCall } from "../../protocol/apps/governance/proposal";
import type { Closable } from "../../runtime/lifecycle";
import { createLog } from "../../runtime/log/log";
import { systemClock } from "../../runtime/systemClock";
import type { KeeperConfig } from "../../services/keeper/keeperConfig";
import { ProposalKeeper } from "../../services/keeper/apps/governance/proposals";
import { openKeeper } from "../../services/keeper/startKeeper";
import { Site } from "../../web/src/chain/site";
import { ACTIONS, actionNamed, callOf, callText } from "../../web/src/features/governance/actions";
import { FIELDS, parseFields } from "../../web/src/features/governance/fields";
import { propose, readProposal, stepsOf, vote, weightOf } from "../../web/src/features/governance/governor";
import { PARAMETERS } from "../../web/src/features/governance/parameters";
import { requirePossible, revertOf } from "../../web/src/features/governance/simulation";
import { startInProcessEndpoint } from "../support/endpoints/inProcessEndpoint";
import { codeOf } from "../support/failures";
import { writeDeploymentFile } from "../support/deploymentFile";
import { parts, testArtifacts } from "../support/scenes/deployment";
import { deployForWebApp, accountScene, signerAs } from "../support/scenes/accountScene";
import { fundedAccount } from "../support/scenes/mainnet";
import { runIndexer } from "../support/scenes/runningIndexer";
import { hardhatChain, siteOf } from "../support/scenes/siteFile";
import { temporaryFolder } from "../support/temporaryFolder";

const KEEPER = new Wallet(id("keeper"));
const STRANGER = Wallet.createRandom().address;
const cos = (amount: number): bigint => parseEther(`${amount}`);
/** Longer than the local wait and delay. */
const DELAY = 61;
/** Longer than a vote. */
const VOTE = 300;
const { signal } = new AbortController();

/** The parameters are handed over. The holder stakes 2,000 COS and bonds 9,000 with a validator, which has 3,000. */
async function start() {
  const home = await loadFixture(deployForWebApp);
  const { multisig, operators } = await parts();
  const block = (await ethers.provider.getBlockNumber()) + 1;
  const { site: plain, user, reviews } = accountScene(home);
  const manager = home.accessManager.connect(multisig);
  const validator = operators[0]!;
  const calls = await handoverCalls(home, "parameters", home.parameters.multisig);
  for (const { data } of calls) await manager.schedule(manager, data, 0);
  await time.increase(DELAY);
  for (const { data } of calls) await manager.execute(manager, data);
  const own = await signerAs({ getAddress: async () => user.address });
  await home.token.cos.connect(own).transfer(validator, cos(3_000));
  for (const [signer, amount] of [
    [own, 9_000],
    [validator, 3_000],
  ] as const) {
    await home.token.cos.connect(signer).approve(home.delegation, cos(amount));
    await home.delegation.connect(signer).delegate(validator, cos(amount));
  }
  await home.token.cos.connect(own).approve(home.cosStaking!, cos(2_000));
  await home.cosStaking!.connect(own).pledge(0, cos(2_000), 0);
  await time.increase(await home.governor!.votingDelay());

  const endpoint = await startInProcessEndpoint();
  // The deployment's blocks and layer 2 would only take time.
  const followed = Object.entries(home.deploymentFile.contracts).filter(([name]) => !name.startsWith("Rollup"));
  const deploymentFile = {
    ...home.deploymentFile,
    contracts: Object.fromEntries(followed.map(([name, each]) => [name, { ...each, block }])),
  };
  const indexer = await runIndexer([{ name: "home", deploymentFile, rpcUrls: [endpoint.url], finality: "latest" }]);
  const settle = async (): Promise<unknown> => indexer.reached(await ethers.provider.getBlockNumber());
  const lies: { edit?: (text: string) => string } = {};
  const fetcher: Site["server"]["fetcher"] = async (url, init) => {
    const [, path] = url.split("/api");
    if (path === undefined) return plain.server.fetcher(url, init);
    const text = await (await settle().then(() => indexer.request(path))).text();
    return new Response(lies.edit?.(text) ?? text);
  };
  const tokens = [
    { symbol: "COS", decimals: 18, contracts: [{ chainId: deploymentFile.chainId, address: plain.cos.address }] },
  ];
  const site = new Site({ ...plain.server, fetcher }, plain.network, { ...plain, tokens });
  const governor = home.governor!.connect(validator);
  return { home, site, user: { ...user, site }, reviews, validator, governor, indexer, endpoint, settle, lies };
}

describe("Web app: governance (with indexer and keeper)", () => {
  let scene: Awaited<ReturnType<typeof start>>;
  const closables: Closable[] = [];
  beforeEach(async () => {
    scene = await start();
  });
  afterEach(async () => {
    for (const each of closables.splice(0)) await each.close();
    await scene.indexer.stop();
    await scene.endpoint.stop();
  });

  const call = (name: string, ...values: unknown[]): ProposalCall => callOf(scene.site, actionNamed(name)!, values);
  const due = async (account: string) =>
    (await scene.settle().then(() => scene.indexer.get<DueVotes>(`/voters/${account}`))).due;

  it("rejects a call that can never succeed, but not one that an earlier action or a later state may allow", async () => {
    const { server } = scene.site;
    const impossible = {
      RevenueNotWhole: call("GameRegistry.setShares", 5_000, 3_000, 1_000),
      FeeOutOfRange: call("Marketplace.setFee", 1_001),
      NodeShareOutOfRange: call("RevenueSplitter.setNodeShare", 10_001),
      UnknownPhase: call("ReleaseSchedule.setPhase", 7, 1),
    };
    const valid = call("Marketplace.setFee", 100);
    for (const [error, invalid] of Object.entries(impossible)) {
      expect(await codeOf(requirePossible(server, [valid, invalid]))).to.equal(error);
    }
    const tooEarly = {
      ERC20InsufficientBalance: call("StakeGovernor.grant", STRANGER, cos(1e12), 0, "A game"),
      BudgetExceeded: call("ReleaseSchedule.setPhase", 6, cos(1e12)),
    };
    for (const [error, failing] of Object.entries(tooEarly)) {
      expect((await revertOf(server, failing))?.code).to.equal(error);
      await requirePossible(server, [failing]);
    }
  });

  it("has a description and form fields for every function that governance can call, and reads each parameter's value", async () => {
    const roles = ROLES.filter(({ id }) => Object.values(HANDOVERS).some((role) => role === id));
    const wanted = roles.flatMap(({ functions }) =>
      Object.entries(functions).flatMap(([contract, names]) => names.map((name) => `${contract}.${name}`)),
    );
    expect(ACTIONS.map(({ name }) => name)).to.have.members([...wanted, "StakeGovernor.grant"]);
    for (const { name, contract, fragment, sentence } of ACTIONS) {
      expect(
        interfaceOf((await testArtifacts(contract as Parameters<typeof testArtifacts>[0])).abi).getFunction(
          fragment.selector,
        ),
        name,
      ).not.to.equal(null);
      const names = fragment.inputs.map((input) => input.name);
      expect(FIELDS).to.include.all.keys(names);
      expect(
        names.filter((each) => !sentence.includes(`{${each}}`)),
        name,
      ).to.deep.equal([]);
    }
    const values = await Promise.all(PARAMETERS.map((parameter) => parameter.read(scene.site)));
    expect(values.map(({ settings }) => settings[0]?.value).slice(0, 1)).to.deep.equal(["2.5%"]);
    expect(values.at(-1)?.settings.map(({ fields }) => fields?.phase)).to.deep.equal([
      undefined,
      "1",
      "2",
      "3",
      "4",
      "5",
      "6",
    ]);
  });

  it("describes a proposal's call from its calldata, but only if it exactly matches a known function", async () => {
    const { site } = scene;
    const typed = { to: STRANGER.toLowerCase(), cos: "12.5", vesting: "30", purpose: "a game\u202e" };
    const grant = call("StakeGovernor.grant", ...(await parseFields(site, typed)));
    expect(callText(site, grant)).to.equal(
      `Grant 12.5 COS from the budget to ${STRANGER}, vesting over 30 days, for: “a game ”`,
    );
    const fee = call("Marketplace.setFee", 300);
    const others = [
      { to: STRANGER },
      { value: "1" },
      { data: `${fee.data}00` },
      { data: fee.data.slice(0, 20) },
      { data: "0x" },
    ];
    for (const other of others) expect(callText(site, { ...fee, ...other })).to.equal(undefined);
    expect(await codeOf(parseFields(site, { fee: "2.555" }))).to.equal("BAD_AMOUNT");
  });

  it("reads a proposal's values as people type them, and rejects a day that does not exist", async () => {
    const { site } = scene;
    const typed = { to: `\u200b${STRANGER}`, cos: "1,234.5 COS", vesting: "4w", fee: "2,5 %", until: "2030/1/31" };
    const values = [STRANGER, 12_345n * 10n ** 17n, 28n * 86_400n, 250n, Date.UTC(2030, 0, 31) / 1_000];
    expect(await parseFields(site, typed)).to.deep.equal(values);
    expect(await codeOf(parseFields(site, { until: "2030-02-30" }))).to.equal("BAD_DAY");
    expect(await codeOf(parseFields(site, { complaint: "1,234,567" }))).to.equal("BAD_VALUE");
  });

  it("simulates a proposal's call with the governor's permissions, and returns its revert reason", async () => {
    const errorOf = async ({ to, data }: ProposalCall) => {
      const { succeeds, error } = await scene.indexer.get<Simulation>(`/governor/simulation?to=${to}&data=${data}`);
      return succeeds || error;
    };
    expect(await errorOf(call("Marketplace.setFee", 300))).to.equal(true);
    expect(await errorOf(call("Marketplace.setFee", 1_001))).to.equal("FeeOutOfRange");
    expect(await errorOf(call("ReleaseSchedule.setPhase", 6, 0))).to.equal(true);
    expect(await errorOf(call("Files.rule", 1, true, 0))).to.equal("AccessManagedUnauthorized");
    expect(await errorOf(call("StakeGovernor.grant", STRANGER, 1, 1, ""))).to.equal(true);
    expect(await errorOf(call("StakeGovernor.grant", STRANGER, cos(2_000_000), 0, ""))).to.equal(
      "ERC20InsufficientBalance",
    );
  });

  it("lets a delegator override its validator's vote, and the keeper then queues and executes the passed proposal", async () => {
    const { site, user, governor, validator, reviews, home } = scene;
    const key = await propose(user, [call("Marketplace.setFee", 300)], "Lower the fee to 1 %");
    const read = () => readProposal(site, key);
    expect([await due(user.address), (await stepsOf(site, await read(), user.address)).length]).to.deep.equal([0, 1]);
    await time.increase(DELAY);
    await governor.castVote(key.id, 0);
    expect(await due(await validator.getAddress())).to.equal(0);
    expect(await due(STRANGER)).to.equal(0);
    await scene.indexer.until<DueVotes>("one vote is due", `/voters/${user.address}`, (votes) => votes.due === 1);
    const bonds = [{ validator: await validator.getAddress(), amount: cos(9_000), choice: "against" }];
    expect(await weightOf(site, user.address, await read())).to.deep.include({
      stake: cos(2_000),
      total: cos(11_000),
      bonds,
    });
    expect(await codeOf(vote({ ...user, address: STRANGER }, await read(), "for", ""))).to.equal("NoVotes");
    await vote(user, await read(), "for", "");
    expect(reviews.at(-1)?.effect).to.equal("Set the marketplace fee to 3%");
    expect([(await read()).votes, await due(user.address)]).to.deep.equal([[cos(3_000), cos(11_000), 0n], 0]);

    await setBalance(KEEPER.address, cos(1));
    const contracts = Object.fromEntries(
      Object.entries(home.deploymentFile.contracts).map(([name, { address }]) => [name, address]),
    );
    const { keeper: given } = siteOf({
      chains: [hardhatChain(writeDeploymentFile(31_337, contracts), scene.endpoint.url)],
      sequencer: "http://127.0.0.1:1",
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: { privateKey: KEEPER.privateKey } },
    });
    const config = {
      ...(given as KeeperConfig),
      indexer: scene.indexer.url,
      sqlite: join(temporaryFolder("keeper-"), "store.sqlite"),
    };
    const deps = await openKeeper(
      config,
      createLog({ operator: "keeper", level: "error" }, process.stdout),
      systemClock,
      closables,
    );
    const asked: string[] = [];
    const keeper = new ProposalKeeper({
      ...deps,
      governor: `${config.contracts.StakeGovernor?.address}`,
      request: (method, ...rest) => {
        asked.push(method);
        return deps.request(method, ...rest);
      },
    });
    await keeper.round(await deps.txManager.recover(signal));
    expect(asked).to.deep.equal([]);
    for (const [seconds, state] of [
      [VOTE, "queued"],
      [DELAY, "executed"],
    ] as const) {
      await time.increase(seconds);
      const now = await time.latest();
      await scene.indexer.until<OpenProposals>(
        "the indexer reaches the chain's time",
        "/open-proposals",
        (open) => open.now >= now,
      );
      await keeper.round(signal);
      expect((await read()).state).to.equal(state);
    }
    expect(await home.games.marketplace.feeBps()).to.equal(300);
  });

  it("allows one open proposal per account, offers to cancel it once its author has no votes, and asks no removed validator to vote", async () => {
    const { site, user, home } = scene;
    const validator = await scene.validator.getAddress();
    const calls = [call("Marketplace.setFee", 1)];
    const key = await propose(user, calls, "why");
    expect(await codeOf(propose(user, calls, "again"))).to.equal("ProposerHasLiveProposal");
    await time.increase(DELAY);
    const steps = async () => stepsOf(site, await readProposal(site, key), STRANGER);
    expect([await steps(), await due(validator)]).to.deep.equal([[], 1]);
    await home.cosStaking!.connect(await signerAs({ getAddress: async () => user.address })).delegate(STRANGER);
    await home.delegation.connect(await signerAs(home.validatorRegistry!)).close(validator);
    await time.increase(2);
    expect(await steps()).to.have.length(1);
    expect(await weightOf(site, validator, key)).to.include({ total: 0n, isRemoved: true });
    expect(await due(validator)).to.equal(0);
  });

  it("hides a proposal's calls if the indexer has altered them, and shows a warning before the vote", async () => {
    const { site, user, lies, reviews } = scene;
    const key = await propose(user, [call("Marketplace.setFee", 0x3e8)], "why");
    await time.increase(DELAY);
    lies.edit = (text) => text.replace("0003e8", "000001");
    const proposal = await readProposal(site, key);
    await vote(user, proposal, "against", "");
    expect(proposal.content).to.equal(undefined);
    expect(reviews.at(-1)?.warning).to.be.a("string");
  });

  it("lists a proposal with votes above a flood of spam proposals, and can cancel one whose description is not UTF-8", async () => {
    const { site, user, governor, home, indexer } = scene;
    const calls = [call("Marketplace.setFee", 1)];
    const spammers = await Promise.all(Array.from({ length: 21 }, (_, count) => fundedAccount(`spammer ${count}`)));
    const vault = home.token.cos.connect(await signerAs(home.token.airdropVault));
    for (const spammer of spammers) {
      await vault.transfer(spammer, cos(1_000));
      await home.token.cos.connect(spammer).approve(home.cosStaking!, cos(1_000));
      await home.cosStaking!.connect(spammer).pledge(0, cos(1_000), 0);
    }
    await time.increase(DELAY);
    const key = await propose(user, calls, "why");
    for (const [count, spammer] of spammers.entries()) {
      const data = governor.interface.encodeFunctionData("propose", [...callArguments(calls), `~~~${count}`]);
      await spammer.sendTransaction({ to: governor, data: data.replace("7e7e7e", "ff00fe") });
    }
    await time.increase(DELAY);
    await governor.castVote(key.id, 1);
    const now = await time.latest();
    const { rows, more } = await indexer.until<OpenProposals>(
      "the indexer reaches the chain's time",
      "/open-proposals",
      (open) => open.now >= now,
    );
    expect([rows[0]?.id, more]).to.deep.equal([key.id, 2]);
    const odd = await readProposal(site, { id: `${rows[1]?.id}` });
    const [cancel] = await stepsOf(site, odd, scene.home.parameters.guardian);
    await (await parts()).guardian.sendTransaction({ to: governor, data: `${cancel?.call.data}` });
    expect([odd.content?.description, (await readProposal(site, odd)).state]).to.deep.equal(["", "cancelled"]);

    for (const { id } of (await indexer.get<OpenProposals>("/proposals?limit=30")).rows) {
      if (id !== odd.id && id !== key.id) await governor.castVote(id, 1);
    }
    await time.increase(2 * VOTE);
    await governor
      .connect((await parts()).guardian)
      .cancel(...callArguments(calls), (await readProposal(site, key)).content!.descriptionHash);
    await propose(user, calls, "after the flood");
    await time.increase(DELAY);
    expect(await due(user.address), "ended votes hide no running one").to.equal(1);
  });
});
