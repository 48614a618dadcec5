import { join } from "node:path";
import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, id } from "ethers";
import type { FastifyInstance } from "fastify";
import { ethers } from "hardhat";
import type { Args } from "../../../protocol/contractAbi";
import { memoryTextStore } from "../../../devnet/traffic/newcomer";
import { POLLS, type PollsAbi } from "../../../protocol/abi/polls";
import type { Page } from "../../../protocol/api/indexerApi";
import type { ListedPoll } from "../../../protocol/apps/polls/pollsApi";
import { REGISTRATION_GAS, voteGas } from "../../../protocol/apps/polls/polls";
import { createHttpApi } from "../../../runtime/http/httpApi";
import type { Closable } from "../../../runtime/lifecycle";
import { createLog } from "../../../runtime/log/log";
import { systemClock } from "../../../runtime/systemClock";
import { addBallotRoutes } from "../../../services/keeper/apps/polls/ballots";
import type { KeeperConfig } from "../../../services/keeper/keeperConfig";
import { openKeeper } from "../../../services/keeper/startKeeper";
import type { Polls } from "../../../typechain-types";
import { keySecret, walletSecret } from "../../../web/src/account/ownerSecret";
import type { UserFacingError } from "../../../web/src/ui/userFacingError";
import { keyWallet } from "../../../web/src/chain/keyWallet";
import { Site } from "../../../web/src/chain/site";
import { connectAccount } from "../../../web/src/chain/transact";
import { createPoll, readPoll, reclaim, type Draft, type Poll } from "../../../web/src/features/polls/polls";
import { RING_WORK } from "../../../web/src/features/polls/ringWork";
import { hasVoted, takePart, vote, type Voter } from "../../../web/src/features/polls/voting";
import * as support from "../../support/contracts/polls";
import { writeDeploymentFile } from "../../support/deploymentFile";
import { ONE, startSavingsScene, type SavingsScene } from "../../support/scenes/savingsScene";
import { hardhatChain, siteOf } from "../../support/scenes/siteFile";
import { temporaryFolder } from "../../support/temporaryFolder";

const KEY = new Wallet(id("keeper"));
const payee = KEY.address;
const PAYS = { registrationPay: REGISTRATION_GAS * 10n ** 10n, votePay: voteGas(5) * 10n ** 10n };
const { signal } = new AbortController();

const codeOf = (action: Promise<unknown>) => action.then(String, ({ code }: UserFacingError) => code);
const sent = (account = payee) => ethers.provider.getTransactionCount(account);
const nativeBalance = (account: string) => ethers.provider.getBalance(account);

describe("Keeper: anonymous polls", () => {
  let scene: SavingsScene;
  let api: FastifyInstance;
  let polls: Polls;
  /** Runs between a simulation and its transaction. */
  let meanwhile: (() => Promise<unknown>) | undefined;
  /** The methods that the routes have called on the keeper's own endpoints, as opposed to the visitors' endpoint. */
  let ownCalls: string[];
  const closables: Closable[] = [];

  beforeEach(async () => {
    scene = await startSavingsScene();
    meanwhile = undefined;
    ownCalls = [];
    polls = scene.home.polls as Polls;
    await setBalance(payee, ONE);
    const contracts = Object.entries(scene.home.deploymentFile.contracts).map(([name, each]) => [name, each?.address]);
    const site = siteOf({
      chains: [hardhatChain(writeDeploymentFile(31_337, Object.fromEntries(contracts)), scene.endpoint.url)],
      web: { totalCallsPerSecond: 200 },
      sequencer: "http://127.0.0.1:1",
      sponsor: { sender: { privateKey: id("sponsor") } },
      keeper: { sender: { privateKey: KEY.privateKey } },
    });
    const config = { ...(site.keeper as KeeperConfig), sqlite: join(temporaryFolder("keeper-"), "store.sqlite") };
    const log = createLog({ operator: "keeper", level: "error" }, process.stdout);
    const deps = await openKeeper(config, log, systemClock, closables);
    const submit: typeof deps.txManager.submit = async (...args) => {
      await meanwhile?.();
      return deps.txManager.submit(...args);
    };
    const request: typeof deps.request = (method, ...rest) => {
      ownCalls.push(method);
      return deps.request(method, ...rest);
    };
    const clock = { ...systemClock, monotonic: () => 0 };
    api = createHttpApi([], log);
    addBallotRoutes(
      api,
      {
        ...deps,
        request,
        clock,
        polls: `${config.contracts.Polls?.address}`,
        txManager: { ...deps.txManager, submit },
      },
      signal,
    );
  });
  afterEach(async () => {
    for (const each of closables.splice(0)) await each.close();
    await scene.stop();
  });

  /** Returns the answer's error, or `sent`. */
  async function post(data: string, remoteAddress = "10.0.0.1"): Promise<string> {
    const response = await api.inject({ method: "POST", url: "/keeper/polls", payload: { data }, remoteAddress });
    return response.json<{ error?: string }>().error ?? "sent";
  }

  /** Returns five members without coins, on the pages' code; the first has a wallet. */
  function voters(): [Voter, Voter, ...Voter[]] {
    const { server, network } = scene.site;
    const fetcher: typeof server.fetcher = async (url, init) => {
      if (!url.includes("/keeper")) return server.fetcher(url, init);
      const request = { url: new URL(url).pathname, method: init.method as "GET", headers: init.headers };
      const { statusCode: status, body } = await api.inject({ ...request, payload: init.body ?? "" });
      return { ok: status === 200, status, text: async () => body };
    };
    const site = new Site({ ...server, fetcher }, network, { ...scene.site, tokens: [] });
    return support.membersOf(5).map(({ address, privateKey }, seat): Voter => {
      const unlock = async (): Promise<string> => privateKey;
      const wallet = keyWallet(site, { address, unlock });
      const user = connectAccount(site, { address, wallet }, memoryTextStore(), scene.ada.review);
      return { user, secret: seat === 0 ? walletSecret(user) : keySecret(user, unlock), work: RING_WORK };
    }) as [Voter, Voter];
  }
  const draft: Draft = {
    question: "Friday?",
    choices: ["Yes", "No"],
    members: support.termsOf(support.membersOf(5)).members,
  };
  const read = async (pollId: string) => (await readPoll(scene.site, pollId)) as Poll;

  it("submits signed registrations and votes for members who have no gas money, and earns more than it spends [KEEPER-4]", async () => {
    const members = voters();
    const poll = await read(await createPoll(scene.ada, draft));
    for (const member of members) await takePart(member, poll);
    await vote(members[0], poll, 1);
    const elsewhere = voters()[0];
    expect([await codeOf(vote(elsewhere, poll, 0)), hasVoted(elsewhere.user, poll.pollId)]).to.deep.equal([
      "TagUsed",
      true,
    ]);
    await Promise.all(members.slice(1).map((member, at) => vote(member, poll, at % 2)));
    const { stage, choices } = await read(poll.pollId);
    expect([stage, choices.map(({ count }) => count), await sent()]).to.deep.equal(["ended", [2, 3], 10]);
    expect(await nativeBalance(payee)).to.be.greaterThan(ONE);
    await reclaim(scene.ada, await read(poll.pollId));
  });

  it("lets members pay their own gas if the keeper has no funds, but sends a vote from a member's address only with consent", async () => {
    const members = voters();
    const poll = await read(await createPoll(scene.ada, draft));
    await setBalance(payee, 1);
    for (const member of members) {
      await setBalance(member.user.address, ONE);
      await takePart(member, poll);
    }
    expect([await codeOf(vote(members[1], poll, 1)), (await read(poll.pollId)).votes]).to.deep.equal(["NO_KEEPER", 0]);
    await vote(members[1], poll, 1, true);
    expect([(await read(poll.pollId)).votes, await sent()]).to.deep.equal([1, 0]);
  });

  it("rejects invalid, duplicate or underpaid requests, and rate-limits an IP address that floods it or wastes its gas [KEEPER-4, KEEPER-5]", async () => {
    const { pollId, ballotOf } = await support.createPoll(polls, 5, 5, PAYS);
    const cheap = await support.createPoll(polls, 5, 0);
    const voting = (ballot: Args<PollsAbi, "vote">[1]): string => POLLS.encodeFunctionData("vote", [pollId, ballot]);
    const ballot = ballotOf(0, 0, { payee });
    const underpaid = await cheap.registrationOf(0, { payee });
    const rejected = [
      ["0x12", "BAD_REQUEST"],
      [POLLS.encodeFunctionData("reclaim", [pollId, payee]), "BAD_REQUEST"],
      [voting(ballotOf(0, 0)), "BAD_REQUEST"],
      [voting({ ...ballot, responses: Array<bigint>(129).fill(1n) }), "BAD_REQUEST"],
      [voting({ ...ballot, responses: Array<bigint>(128).fill(1n) }), "InvalidRingSignature"],
      [voting({ ...ballot, choice: 1 }), "InvalidRingSignature"],
      [POLLS.encodeFunctionData("register", [cheap.pollId, { ...underpaid, consent: "0x" }]), "BAD_REQUEST"],
      [POLLS.encodeFunctionData("register", [cheap.pollId, underpaid]), "PAY_TOO_LOW"],
    ] as const;
    for (const [data, code] of rejected) expect(await post(data)).to.equal(code);
    const twins = [ballot, ballotOf(0, 1, { payee })].map((each, at) => post(voting(each), `10.0.1.${at}`));
    expect(await Promise.all(twins)).to.have.members(["sent", "TagUsed"]);

    for (let count = 0; count < 30; count++) await post("0x", "10.0.0.2");
    const second = voting(ballotOf(1, 0, { payee }));
    expect([await post(second, "10.0.0.2"), await sent()]).to.deep.equal(["RATE_LIMITED", 1]);
    meanwhile = () => polls.vote(pollId, ballotOf(1, 0));
    expect([await post(second), await post(second)]).to.deep.equal(["OVERTAKEN", "RATE_LIMITED"]);
  });

  it("uses its private RPC endpoints to simulate only a vote that it will send, and not underpaid or duplicate requests [KEEPER-6]", async () => {
    const { pollId, ballotOf } = await support.createPoll(polls, 5, 5, PAYS);
    const cheap = await support.createPoll(polls, 5, 0);
    const replay = (data: string) => Promise.all([1, 2, 3, 4].map((host) => post(data, `10.0.2.${host}`)));

    const underpaid = POLLS.encodeFunctionData("register", [cheap.pollId, await cheap.registrationOf(0, { payee })]);
    expect(new Set(await replay(underpaid))).to.deep.equal(new Set(["PAY_TOO_LOW"]));
    expect(ownCalls.splice(0)).to.deep.equal(["eth_getBalance"]);

    const ballot = POLLS.encodeFunctionData("vote", [pollId, ballotOf(0, 0, { payee })]);
    expect(await replay(ballot)).to.have.members(["sent", "TagUsed", "TagUsed", "TagUsed"]);
    expect(ownCalls).to.deep.equal(["eth_call", "eth_getBalance"]);
  });

  it("lists a member's own polls, polls by creators of those, and all other polls separately, so that spam displaces none", async () => {
    const [member] = voters();
    const list = async (name: string, account = member.user.address): Promise<readonly string[]> => {
      await scene.settle();
      const { rows } = await scene.indexer.get<Page<ListedPoll>>(`/polls?account=${account}&list=${name}&limit=2`);
      return rows.map(({ question }) => question);
    };
    await takePart(member, await read(await createPoll(scene.ada, draft)));
    await createPoll(scene.ada, { ...draft, question: "Sunday?" });
    for (const question of ["1", "2", "3"]) await createPoll(scene.eve, { ...draft, question });
    const lists = [
      await list("own"),
      await list("known"),
      await list("strangers"),
      await list("own", scene.ada.address),
    ];
    expect(lists).to.deep.equal([["Friday?"], ["Sunday?"], ["3", "2"], ["Sunday?", "Friday?"]]);
    await ethers.provider.send("hardhat_mine", ["0x2", "0x15180"]);
    expect([await list("own"), await list("known"), await list("strangers")]).to.deep.equal([["Friday?"], [], []]);

    const faults = [
      { question: "问".repeat(134) },
      { choices: ["Yes", "Yes "] },
      { members: draft.members.with(0, draft.members[1] ?? "") },
    ];
    const codes = await Promise.all(faults.map((fault) => codeOf(createPoll(scene.ada, { ...draft, ...fault }))));
    expect(codes).to.deep.equal(["BAD_QUESTION", "BAD_CHOICES", "BAD_MEMBERS"]);
  });

  it("makes the web app fail with NOT_COUNTED if the keeper reports a vote as sent but the poll does not contain it", async () => {
    const members = voters();
    const poll = await read(await createPoll(scene.ada, draft));
    for (const member of members) await takePart(member, poll);
    api = createHttpApi([], { error: () => undefined });
    api.all("/*", { bodyLimit: 10_000 }, async () => ({ payee, hash: id("withheld") }));
    expect(await codeOf(vote(members[0], poll, 1))).to.equal("NOT_COUNTED");
    expect(hasVoted(members[0].user, poll.pollId)).to.equal(false);
  });
});
