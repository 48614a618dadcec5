import { join } from "node:path";
import { expect } from "chai";
import { ZeroAddress, ZeroHash, concat, hexlify, toBeHex, keccak256 } from "ethers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { certificateDigest } from "../../../protocol/layer2/batches/certificate";
import type * as api from "../../../protocol/api/indexerApi";
import { packMessage } from "../../../protocol/api/indexedMessage";
import { mined } from "../../../sdk/chain/mined";
import { ROUTES } from "../../../services/indexer/api/routes/routes";
import { ATTRIBUTE, LIMITS, PAYLOAD, RemoteChain, proveQuorum, signRotation } from "../../support/contracts/crosschain";
import { FaultyEndpoint } from "../../support/endpoints/faultyEndpoint";
import {
  DELIVERER,
  ISSUED,
  addressOf,
  startIndexerScene,
  type IndexerScene,
  type SceneChain,
} from "../../support/scenes/indexerScene";
import { NEVER, player } from "../../support/layer2/ledger";
import { postPlayedBatches } from "../../support/layer2/playedBatch";
import { startPostgres } from "../../support/store/postgres";
import { Layer2, bodyOf, commit } from "../../support/layer2/rollup";
import { runIndexer, type RunningIndexer } from "../../support/scenes/runningIndexer";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";
import type { Diagnosis } from "../../../protocol/api/indexedDiagnosis";

const BOB = `0x${"b0".repeat(20)}`;
type Events = api.Page<api.IndexedEvent>;

describe("Indexer: end to end", () => {
  let scene: IndexerScene;
  let indexer: RunningIndexer;
  let home: SceneChain;
  let remote: SceneChain;
  const stops: { stop(): Promise<void> }[] = [];
  async function kept<Part extends (typeof stops)[number]>(starting: Promise<Part>): Promise<Part> {
    stops.unshift(await starting);
    return starting;
  }
  const diagnosis = (id: string) => indexer.get<Diagnosis>(`/messages/${id}/diagnosis`);
  const reason = async (id: string) => (await diagnosis(id)).waiting?.reason;
  const supply = async (part: Partial<api.Supply>, of = indexer) =>
    of.until<api.Supply[]>(
      `the supply includes ${JSON.stringify(part)}`,
      "/tokens",
      ([gold]) => gold && JSON.stringify({ ...gold, ...part }) === JSON.stringify(gold),
    );
  const condition = (wanted: string) =>
    indexer.until<api.Condition[]>(`the indexer reports ${wanted}`, "/operations", (all) =>
      all.some(({ code }) => code === wanted),
    );

  before(async () => {
    scene = await startIndexerScene();
    ({ indexer, home, remote } = scene);
    await scene.settle();
  });
  afterEach(async () => {
    for (const part of stops.splice(0)) await part.stop();
  });
  after(() => scene.stop());

  it("tracks a bridge transfer from sent to acknowledged, reports why it is waiting, and builds its delivery transactions", async () => {
    const id = await scene.exchange(BOB, 70n);
    await indexer.until<api.WholeMessage>("the message is seen", `/messages/${id}`, ({ status }) => status === "seen");
    expect(await reason(id)).to.equal("NOT_FINAL");
    await mined(home.gateway.topUp(id, { value: 5_000_000n }));
    await scene.settle();
    const transfer = { from: home.admin.address.toLowerCase(), to: BOB, amount: "70" };
    expect(await scene.message(id)).to.deep.include({
      status: "sent",
      seq: 1,
      fee: "5000000",
      reclaimable: true,
      transfer,
    });
    await supply({ backing: `${ISSUED}`, onTheWay: "70", verdict: "balanced" });
    scene.published.isUnavailable = true;
    expect(await reason(id)).to.equal("SIGNERS_UNAVAILABLE");
    scene.published.isUnavailable = false;
    await scene.sign(home, home.wallets.slice(0, 2));
    // A third relayer publishes another one's signature as its own.
    scene.published.attestations.push({ ...scene.published.attestations[0]!, signer: home.wallets[2]!.address });
    expect(await reason(id)).to.equal("SIGNATURES_MISSING");
    expect((await diagnosis(id)).signed?.signatures).to.have.length(2);
    expect((await indexer.request(`/messages/${id}/delivery?payout=${DELIVERER}`)).status).to.equal(409);
    await scene.sign(home);
    expect(await reason(id)).to.equal("AWAITING_DELIVERY");
    expect((await diagnosis(id)).revert).to.equal(undefined);
    await scene.deliver(id, home);
    expect(await scene.message(id)).to.nested.include({ status: "executed", "delivered.payout": DELIVERER });
    expect((await diagnosis(id)).waiting).to.deep.equal({
      leg: "result",
      reason: "SIGNATURES_MISSING",
      chainId: remote.chainId,
    });
    await scene.deliver(id, remote);
    expect(await reason(id)).to.equal(undefined);
    expect(await home.gateway.owed(DELIVERER, ZeroAddress)).to.equal(5_000_000n);
    await supply({ onTheWay: "0", verdict: "balanced" });
    expect(await indexer.get(`/addresses/${BOB}/balances`)).to.deep.equal({
      rows: [{ chainId: remote.chainId, token: addressOf(remote.token), amount: "70" }],
    });
    expect(await indexer.get(`/messages?address=${BOB}`)).to.nested.include({ "rows.length": 1, "rows[0].id": id });
    expect(await indexer.get("/lanes/31337-31338/deliveries")).to.nested.include({ "rows[0].last": 1 });
    const [lane] = await indexer.until<api.IndexedLane[]>(
      "the lane has one acknowledgment",
      "/lanes",
      ([first]) => first?.acknowledged === 1,
    );
    expect(lane).to.include({ source: home.chainId, target: remote.chainId, sent: 1, delivered: 1 });
    expect(lane?.hours.reduce((sum, count) => sum + count)).to.equal(1);
  });

  it("reports a paused lane, then shows a bridge transfer as failed when its recipient reverts and as reclaimed after the refund", async () => {
    await mined(remote.token.pause());
    const { blockNumber } = await mined(remote.gateway.pauseLane(home.chainId));
    const id = await scene.exchange(BOB, 5n);
    await scene.settle();
    const since = (await remote.provider.getBlock(blockNumber))?.timestamp;
    expect((await diagnosis(id)).waiting).to.deep.equal({
      leg: "message",
      reason: "LANE_PAUSED",
      chainId: remote.chainId,
      since,
    });
    expect((await diagnosis(id)).revert).to.match(/pause/i);
    expect((await condition("LANE_PAUSED"))[0]).to.include({ level: "halted", since });
    await mined(remote.gateway.unpauseLane(home.chainId));
    for (const from of [home, remote]) await scene.deliver(id, from);
    expect((await scene.message(id)).status).to.equal("failed");
    await supply({ onTheWay: "5", verdict: "balanced" });
    await Promise.all([mined(home.token.qcpReclaim(id, { gasLimit: 500_000 })), mined(remote.token.unpause())]);
    await scene.settle();
    expect((await scene.message(id)).status).to.equal("reclaimed");
    await supply({ onTheWay: "0", verdict: "balanced" });
  });

  it("reports why a message is waiting (HEADER_NOT_DUE) and that it has expired, then each message's status after delivery and a retry", async () => {
    await mined(home.gateway.setLimits(remote.chainId, { ...LIMITS, headerInterval: 60_000 }));
    const deadline = BigInt((await home.provider.getBlock("latest"))!.timestamp + 100);
    const ids = [
      await scene.send(home, PAYLOAD.accept, [ATTRIBUTE.deadline(deadline)]),
      await scene.send(home),
      await scene.send(home, PAYLOAD.revert),
    ] as const;
    for (const { node } of [home, remote]) await node.rpc("evm_increaseTime", [200]);
    await remote.mine(1);
    await scene.settle();
    expect(await diagnosis(ids[0])).to.nested.include({ isExpired: true, "waiting.reason": "HEADER_NOT_DUE" });
    await mined(home.gateway.setLimits(remote.chainId, { ...LIMITS, headerInterval: 1 }));
    await scene.deliver(ids[2], home);
    const statuses = () => Promise.all(ids.map(async (id) => (await scene.message(id)).status));
    expect(await statuses()).to.deep.equal(["failed", "executed", "failed"]);
    await mined(remote.receiver.setHealed(true));
    await mined(remote.gateway.retry(home.chainId, packMessage(await scene.message(ids[2]))));
    await scene.settle();
    expect(await statuses()).to.deep.equal(["failed", "executed", "retried"]);
  });

  it("drops a message that a reorg removes before it is final [INDEXER-1]", async () => {
    const snapshot = await remote.node.rpc("evm_snapshot");
    const id = await scene.send(remote, "0x00aa");
    await indexer.until<unknown[]>("one unfinalized message is listed", "/seen", ({ length }) => length === 1);
    await remote.node.rpc("evm_revert", [snapshot]);
    await indexer.until<unknown[]>("no unfinalized message is listed", "/seen", ({ length }) => length === 0);
    expect((await indexer.request(`/messages/${id}`)).status).to.equal(404);
    await scene.send(remote, "0x00bb");
    await scene.settle();
    expect(await scene.message(id)).to.include({ status: "sent", payload: "0x00bb" });
  });

  it("lists L2 transactions by batch, owner and game session, an owner's state tree leaves, and the validators that certified a batch", async () => {
    const { rollup } = scene.layer2.fixture;
    const [, { hash, batch }] = await postPlayedBatches(scene.layer2);
    const digest = certificateDigest(
      { batchHash: hash, number: 3n, epoch: 1n },
      { chainId: 31_337n, rollup: addressOf(rollup) },
    );
    const { signers, signatures } = proveQuorum(home.wallets, digest);
    await mined(rollup.certify(batch, 1, signers, signatures));
    await scene.settle();
    expect(
      await indexer.until<api.IndexedBatch>("batch 3 is executed", "/batches/3", ({ execution }) => execution),
    ).to.nested.include({
      hash,
      status: "certified",
      "execution.transactions": 5,
    });
    expect((await indexer.get<api.Certifiers>("/batches/3/certifiers")).signers).to.deep.equal(
      home.wallets.slice(0, 3).map(({ address }) => address.toLowerCase()),
    );
    const rows = async (query: string) =>
      (await indexer.get<Events>(`/events?${query}`)).rows.filter(({ chainId }) => chainId === 0).reverse();
    const all = await rows(`subject=batch:${hash}`);
    expect(all.map(({ args }) => args.result)).to.deep.equal([
      "WrongAmount",
      "Applied",
      "Applied",
      "Applied",
      "Applied",
    ]);
    const owner = hexlify(player(2).address);
    expect(all[4]?.args).to.deep.include({
      exit: 7,
      signer: owner,
      signerSlot: 0,
      gains: [{ owner, asset: 0, amount: "-30" }],
    });
    expect((await rows(`address=${owner}`)).map(({ name }) => name)).to.deep.equal([
      "Deposit",
      "SessionJoin",
      "Withdraw",
    ]);
    expect(await rows(`subject=session:${all[1]?.args.sessionId}`)).to.deep.equal(all.slice(1, 4));
    const leaves = await indexer.get<api.Page<api.IndexedLeaf>>(`/addresses/${owner}/leaves`);
    expect(leaves.rows.map(({ kind, fields }) => [kind, fields.amount])).to.deep.equal([
      ["Exit", "30"],
      ["Balance", "60"],
      ["Account", undefined],
    ]);
  });

  it("reports BATCH_INVALID, does not apply the invalid batch's transactions, and resumes indexing after the fraud proof [INDEXER-4]", async () => {
    const { layer2 } = scene;
    const pay = (amount: bigint) =>
      bodyOf(layer2, 0, [player(1).key, { kind: "Transfer", from: 2, to: 4, amount }, 1n]);
    const lie = await layer2.post(Layer2.lie(await layer2.draft([pay(9n)]), 0));
    await scene.settle();
    await condition("BATCH_INVALID");
    expect(await indexer.get("/leaves/4")).to.nested.include({ "fields.amount": "60" });
    const { rollup, prover, other } = layer2.fixture;
    await commit(layer2.fixture, lie, 0);
    await mined(rollup.proveFraud(layer2.proofOf(lie, 0, await prover.getAddress())));
    layer2.forgetFrom(lie);
    await mined(rollup.setSequencer(other, true));
    await layer2.post(await layer2.draft([pay(1n)]), other);
    await scene.settle();
    await indexer.until<api.IndexedLeaf>(
      "leaf 4 has the new amount",
      "/leaves/4",
      ({ fields }) => fields.amount === "61",
    );
    const { rows } = await indexer.get<api.Page<api.IndexedBatch>>("/batches?limit=3");
    expect(rows.map(({ number, status }) => `${number} ${status}`)).to.deep.equal([
      "4 posted",
      "4 dropped",
      "3 certified",
    ]);
  });

  it("indexes session keys and their transactions, item markets, closed games, and withdrawals by hash", async () => {
    const { layer2 } = scene;
    // The first sequencer has lost its bond.
    const post = async (body: Uint8Array) => layer2.post(await layer2.draft([body]), layer2.fixture.other);
    const key = player(7);
    await layer2.enqueue({
      kind: "ListItem",
      queuedAt: 0n,
      market: 0,
      id: 1n << 128n,
      asset: 0,
      royaltyBps: 5,
      feeBps: 2,
    });
    await layer2.enqueue({ kind: "CloseGame", queuedAt: 0n, game: 5, gameId: 1n });
    const grant = { account: 1, slot: 1, key: key.address, expiry: NEVER, scope: 1, gameId: 0n, asset: 0, budget: 9n };
    await post(bodyOf(layer2, 2, [player(1).key, { kind: "GrantKey", ...grant }, 2n]));
    await post(bodyOf(layer2, 0, [key.key, { kind: "Transfer", from: 2, to: 4, amount: 4n, signerSlot: 1 }, 0n]));
    await scene.settle();
    const { rows } = await indexer.until<Events>(
      "the address has an event",
      `/events?address=${hexlify(key.address)}`,
      (page) => page.rows.length > 0,
    );
    expect(rows[0]).to.nested.include({ name: "Transfer", "args.signerSlot": 1, "args.signer": hexlify(key.address) });
    expect(await indexer.get("/leaves/1")).to.nested.include({ "fields.keys[0].budget": "5" });
    expect(await indexer.get("/leaves/8")).to.nested.include({ kind: "Market", "fields.royaltyBps": 5 });
    const exitHash = keccak256(layer2.ledger.bytes(7)!);
    for (const [subject, name] of [
      ["game:1", "CloseGame"],
      [`item:${1n << 128n}`, "ListItem"],
      [`exit:${exitHash}`, "Withdraw"],
    ]) {
      expect((await indexer.get<Events>(`/events?subject=${subject}`)).rows[0]?.name).to.equal(name);
    }
  });

  it("finds messages, transactions, sessions, batches, addresses and tables through one search route", async () => {
    const [move] = (await indexer.get<Events>("/events?name=SessionMove")).rows;
    const cases = [
      [await scene.lastId(home), "messages"],
      [move?.transaction, "transactions"],
      [move?.args.sessionId, "sessions"],
      [scene.layer2.latest.hash, "batches"],
      [home.admin.address, "addresses"],
      ["gold", "addresses,addresses"],
      ["rollup", "addresses"],
      ["2", "batches,messages,leaves"],
      ["https://play.example/table/6-x1", "tables"],
      ["https://play.example/table/2-x1", ""],
      [ZeroHash, ""],
      ["' or 1=1 --\0", ""],
      ["9".repeat(78), ""],
    ];
    for (const [text, kinds] of cases) {
      const found = await indexer.get<api.Match[]>(`/search?q=${encodeURIComponent(String(text))}`);
      expect(found.map(({ kind }) => kind).join(), String(text)).to.equal(kinds);
    }
  });

  it("keeps cursor pagination stable while messages arrive, responds with 304 until the data changes, and exports CSV", async () => {
    const path = "/messages?lane=31337-31338&limit=3";
    const first = await indexer.get<api.Page<api.IndexedMessage>>(path);
    const headers = { "if-none-match": (await indexer.request(path)).headers.get("etag") ?? "" };
    expect((await indexer.request(path, { headers })).status).to.equal(304);
    await scene.send(home);
    await scene.settle();
    expect((await indexer.request(path, { headers })).status).to.equal(200);
    const second = await indexer.get<typeof first>(`${path}&before=${first.next}`);
    expect([...first.rows, ...second.rows].map(({ seq }) => seq)).to.deep.equal([5, 4, 3, 2, 1]);
    expect(second.next).to.equal(undefined);
    const lines = (await (await indexer.request(`${path}&format=csv`)).text()).trim().split("\r\n");
    expect(lines).to.have.length(7);
    expect(lines[0]?.split(",")).to.include.members(["id", "status", "sent.time", "transfer.amount"]);
  });

  it("streams new events, and resumes from Last-Event-ID after a reconnect", async () => {
    async function listen(headers: Record<string, string>, meanwhile: () => Promise<unknown>) {
      const response = await indexer.request("/stream", { headers });
      await meanwhile();
      let text = "";
      for await (const chunk of response.body!) {
        text += Buffer.from(chunk).toString();
        if (/data: .*\n\n/.test(text)) break;
      }
      const [, id = "", data = ""] = /id: (.*)\ndata: (.*)/.exec(text) ?? [];
      return { id, sendId: (JSON.parse(data) as api.IndexedEvent).args.sendId };
    }
    const first = await listen({}, () => scene.send(home).then(() => scene.settle()));
    expect(first.sendId).to.equal(await scene.lastId(home));
    const missed = await scene.send(remote);
    await scene.settle();
    expect((await listen({ "last-event-id": first.id }, async () => undefined)).sendId).to.equal(missed);
    expect((await indexer.request("/stream", { headers: { "last-event-id": "x" } })).status).to.equal(400);
  });

  it("responds with 400 to bad parameters and disallowed RPC calls and 404 to unknown IDs, and lists every route in OpenAPI", async () => {
    const statuses = {
      400: [
        "/messages/7",
        "/messages?limit=101",
        "/messages?offset=1",
        "/events?before=%00",
        `/events?address=${BOB}&chainId=0`,
        "/tokens?x=1",
        "/search",
      ],
      404: [
        `/messages/0x${"f".repeat(64)}`,
        `/messages/${ZeroHash}/evidence`,
        "/batches/99",
        "/batches/0/replay",
        "/leaves/99",
        "/chains/5/rotations/9",
        "/x",
      ],
    };
    for (const [status, paths] of Object.entries(statuses)) {
      for (const path of paths) expect((await indexer.request(path)).status, path).to.equal(Number(status));
    }
    for (const call of [
      { method: "evm_mine", params: [] },
      { method: "eth_getBlockByNumber", params: ["latest", true] },
    ]) {
      const init = { method: "POST", headers: { "content-type": "application/json" }, body: JSON.stringify(call) };
      expect((await indexer.request("/chains/31338/rpc", init)).status).to.equal(400);
    }
    const { paths } = (await (await fetch(`${indexer.url}/openapi.json`)).json()) as { paths: Record<string, object> };
    expect(Object.keys(paths)).to.have.length(ROUTES.length + 3);
    expect(paths["/api/messages/{id}"]).to.nested.include({
      "get.parameters[0].in": "path",
      "get.parameters[0].required": true,
    });
  });

  it("responds with 429 to a client that exceeds its request or stream limit, and still serves other clients [INDEXER-6]", async () => {
    const small = await kept(runIndexer(scene.chains, { follow: false, requestsPerSecond: 1, proxies: ["127.0.0.1"] }));
    const from = async (address: string, path: string) =>
      small.request(path, { headers: { "x-forwarded-for": address } });
    const flood = await Promise.all(Array.from({ length: 100 }, () => from("10.0.0.1", "/messages")));
    expect(new Set(flood.map(({ status }) => status))).to.deep.equal(new Set([200, 429]));
    const streams = await Promise.all(Array.from({ length: 5 }, () => from("10.0.0.2", "/stream")));
    expect(streams.map(({ status }) => status).sort()).to.deep.equal([200, 200, 200, 200, 429]);
    expect((await from("10.0.0.3", "/messages")).status).to.equal(200);
  });

  /** Compares all that two indexes have stored. */
  async function expectSame(other: RunningIndexer): Promise<void> {
    await scene.settle(other);
    const newest = "/events?chainId=0&limit=1";
    const [last] = (await indexer.get<api.Page<api.IndexedEvent>>(newest)).rows;
    await other.until<api.Page<api.IndexedEvent>>(
      "the other indexer has the latest event",
      newest,
      ({ rows }) => rows[0]?.key === last?.key,
    );
    await other.until<api.IndexedBatch>(
      "the other indexer has executed batch 3",
      "/batches/3",
      ({ execution }) => execution,
    );
    await supply({ verdict: "balanced", onTheWay: "0", early: "0" }, other);
    const owner = hexlify(player(1).address);
    for (const path of [
      "/events?limit=100",
      "/messages",
      `/messages?address=${BOB}`,
      `/events?address=${owner}`,
      "/tokens",
      "/search?q=2",
      `/addresses/${owner}/leaves`,
      `/addresses/${BOB}/balances`,
    ]) {
      const read = async (of: RunningIndexer) =>
        JSON.stringify(await of.get(path), (key, value: unknown) => (key === "finalAt" ? undefined : value));
      expect(await read(other), path).to.equal(await read(indexer));
    }
    for (const path of ["/operations", "/lanes", `/messages/${await scene.lastId(home)}/evidence`]) {
      await other.get(path);
    }
  }

  it("rebuilds an empty database from the chains, and rejects a database of other chains with STORE_INCOMPATIBLE [INDEXER-3]", async () => {
    const directory = temporaryFolder("index-");
    for (const name of ["first", "second"]) {
      const rebuilt = await kept(runIndexer(scene.chains, { directory, store: { sqlite: join(directory, name) } }));
      await expectSame(rebuilt);
      await rebuilt.stop();
    }
    const rejected = await runIndexer([scene.chains[1]], { store: { sqlite: join(directory, "first") } }).catch(
      (error: unknown) => error,
    );
    expect(rejected).to.have.property("code", "STORE_INCOMPATIBLE");
  });

  it("keeps its data when a chain is added, and then equals a fresh index [INDEXER-10]", async () => {
    const first = await kept(runIndexer([scene.chains[0]]));
    await first.reached((await home.provider.getBlockNumber()) - 1);
    await first.stop();
    const { store, directory } = first.config;
    await expectSame(await kept(runIndexer(scene.chains, { store, directory })));
  });

  it("stores each event once when several processes share a PostgreSQL database [INDEXER-2]", async () => {
    const store = { postgres: await (await kept(startPostgres())).createDatabase("shared") };
    const all = await Promise.all(
      [7, 11, 0].map((logRange) =>
        kept(
          runIndexer(
            scene.chains.map((chain) => ({ ...chain, logRange: logRange + 1 })),
            { store, follow: logRange > 0 },
          ),
        ),
      ),
    );
    await expectSame(all[2]!);
    expect(all.flatMap(({ warnings }) => warnings).filter((line) => !line.includes('"retriable":true'))).to.deep.equal(
      [],
    );
  });

  it("stores event logs only if a quorum of RPC endpoints confirms them, and reports no excess token supply while one chain lags [INDEXER-1]", async () => {
    const liar = await kept(FaultyEndpoint.before(scene.voted.url));
    const dead = await kept(FaultyEndpoint.before(scene.voted.url));
    liar.set({ kind: "partialLogs" });
    dead.set({ kind: "prunedLogs" });
    const careful = await kept(
      runIndexer([{ ...scene.chains[0], rpcUrls: [liar.url, dead.url, scene.voted.url] }, scene.chains[1]]),
    );
    await until("the indexer warns that too few operators agree", () =>
      careful.warnings.some((line) => line.includes("operators agree")),
    );
    await supply({ early: "70", excess: "0" }, careful);
    expect(await careful.get("/events?chainId=31337")).to.deep.equal({ rows: [] });
    expect((await careful.get<api.Condition[]>("/operations")).map(({ code }) => code)).to.include("INDEXER_BEHIND");
    dead.set({ kind: "logRangeLimit", blocks: 30 });
    await expectSame(careful);
  });

  it("reports SUPPLY_UNBALANCED if validators sign a forged message that mints tokens never sent from the source chain [INDEXER-5]", async () => {
    const forger = new RemoteChain(remote.target, 31_337n, addressOf(home.gateway));
    const { inSeq } = await remote.gateway.laneState(home.chainId);
    const message = {
      sender: addressOf(home.token),
      recipient: addressOf(remote.token),
      gasLimit: 500_000n,
      payload: concat([BOB, BOB, toBeHex(13, 12)]),
    };
    while (forger.messages.length <= inSeq) forger.send(message);
    const { blockNumber } = await mined(
      remote.gateway.deliver(encodeDelivery(forger.delivery(remote.wallets)), { gasLimit: 2_000_000 }),
    );
    await scene.settle();
    await supply({ excess: "13", verdict: "unbalanced" });
    expect((await condition("SUPPLY_UNBALANCED")).find(({ code }) => code === "SUPPLY_UNBALANCED")).to.include({
      since: (await remote.provider.getBlock(blockNumber))?.timestamp,
    });
  });

  it("reports EPOCH_BEHIND if the target chain's signer set is outdated, and EPOCH_OVER once it has expired", async () => {
    const validUntil = (await home.provider.getBlock("latest"))!.timestamp + 86_400;
    const rotation = { epoch: 2n, validUntil: BigInt(validUntil), signers: home.wallets.map(({ address }) => address) };
    const { signers, signatures } = signRotation(home.wallets, rotation, home.target);
    await mined(home.gateway.rotate(rotation, signers, signatures));
    const id = await scene.send(home);
    await scene.sign(home);
    await scene.settle();
    expect((await diagnosis(id)).waiting).to.include({ reason: "EPOCH_BEHIND", chainId: remote.chainId });
    await remote.node.rpc("evm_increaseTime", [7 * 86_400]);
    await remote.mine(1);
    await scene.settle();
    expect(await reason(id)).to.equal("EPOCH_OVER");
    await condition("EPOCH_OVER");
  });

  it("prunes L2 transactions after the retention period, and keeps state leaves and L1 events [INDEXER-8]", async () => {
    const { layer2 } = scene;
    await home.node.rpc("evm_increaseTime", [2 * 86_400]);
    await home.mine(1);
    const transfer = { kind: "Transfer", from: 2, to: 4, amount: 1n, signerSlot: 1 } as const;
    await layer2.post(await layer2.draft([bodyOf(layer2, 0, [player(7).key, transfer, 1n])]), layer2.fixture.other);
    const brief = await kept(runIndexer(scene.chains, { layer2Days: 1 }));
    await scene.settle(brief);
    await brief.until<api.IndexedBatch>(
      "the latest batch is executed",
      `/batches/${layer2.latest.hash}`,
      ({ execution }) => execution,
    );
    const names = async (of: RunningIndexer, query: string) =>
      (await of.get<Events>(`/events?${query}`)).rows.map(({ name }) => name);
    expect(await names(brief, "chainId=0")).to.deep.equal(["Transfer"]);
    expect(await names(indexer, "chainId=0")).to.include("Withdraw");
    expect(await names(brief, "subject=batch:3")).to.include("BatchPosted");
    expect(await brief.get("/leaves/8")).to.include({ kind: "Market" });
  });
});
