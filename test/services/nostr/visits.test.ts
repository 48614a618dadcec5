import { once } from "node:events";
import { readFileSync } from "node:fs";
import { expect } from "chai";
import { Wallet } from "ethers";
import { WebSocket } from "ws";
import { GAME_ASSETS } from "../../../protocol/abi/gameAssets";
import { MAX_CHAT_LENGTH, VOUCHER_SECONDS, visitData } from "../../../protocol/nostr/nostr";
import { createHttpApi } from "../../../runtime/http/httpApi";
import { LOCK_BYTES, lockFile, unlockFile } from "../../../sdk/nostr/lock";
import { relayInfo, wornUri } from "../../../sdk/nostr/relayInfo";
import type { Visit } from "../../../sdk/nostr/visit";
import { vouchesFor } from "../../../sdk/nostr/voucher";
import { holdingsAt } from "../../../services/nostr/holdings";
import { loadKeyServerKey } from "../../../services/nostr/keyServer";
import { REALM, recordedVisit, startTestRelay, startWebBefore } from "../../support/scenes/nostrScene";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const [holder, stranger] = ["11", "22"].map((byte) => new Wallet(`0x${byte.repeat(32)}`)) as [Wallet, Wallet];
const CONTENT = new TextEncoder().encode("a model");
const holdings = {
  holds: async (account: string, item: bigint) => account.toLowerCase() === holder.address.toLowerCase() && item === 7n,
  uriOf: async (item: bigint) => `ipfs://${item}`,
};

const vouch = (visit: Visit, wallet: Wallet) =>
  visit.vouch(wallet.address, ({ domain, types, message }) => wallet.signTypedData(domain, types, message));
const codeOf = (failing: Promise<unknown>) => failing.then(String, ({ code }: { code: string }) => code);

describe("Visit (virtual world client)", () => {
  const started: { close(): unknown }[] = [];
  const keep = <Part extends { close(): unknown }>(part: Part): Part => {
    started.unshift(part);
    return part;
  };
  let origin = "";
  let keyServer = "";

  async function pair() {
    const ann = keep(recordedVisit(origin));
    const bob = keep(recordedVisit(origin));
    ann.visit.move([1, 0, 2, 90]);
    bob.visit.move([3.004, 0, 4, 0]);
    await Promise.all(
      [ann, bob].map((each) => until("the visitor sees the other one", () => each.seen.near.length === 1)),
    );
    return [ann, bob] as const;
  }

  beforeEach(async () => {
    const relay = keep(await startTestRelay(temporaryFolder("relay-"), {}, holdings));
    keyServer = relay.keyServer;
    ({ origin } = keep(await startWebBefore(temporaryFolder("pages-"), relay.origin, ["127.0.0.1"])));
  });

  afterEach(async () => {
    for (const part of started.splice(0)) await part.close();
  });

  it("receives another visitor's position and encrypted chat through the relay, but never an IP address [NOSTR-2]", async () => {
    const [ann, bob] = await pair();
    expect(ann.seen.near).to.deep.equal([{ key: bob.visit.key, pose: [3, 0, 4, 0] }]);
    const longest = "界".repeat(MAX_CHAT_LENGTH);
    expect(await bob.visit.say(longest)).to.equal(1);
    expect(await codeOf(bob.visit.say(`${longest}!`))).to.equal("BAD_TEXT");
    await until("Ann hears Bob", () => ann.seen.chat.length > 0);
    expect(ann.seen.chat).to.deep.equal([[bob.visit.key, longest]]);
    expect(ann.got.join()).not.to.match(/127\.0\.0\.1|界/);
    bob.close();
    await until("Ann sees that Bob has left", () => ann.seen.near.length === 0);
  });

  it("ignores frames that are tampered with, replayed, reflected to their sender or malformed [NOSTR-3]", async () => {
    const [ann, bob] = await pair();
    await bob.visit.say("one");
    await until("Ann hears the first line", () => ann.seen.chat.length === 1);
    const [, event] = JSON.parse(bob.sent.find((text) => text.startsWith('["EVENT"')) as string) as [string, object];
    const readdressed = (to: string) => ({ ...event, tags: Object.entries({ p: to, n: "9" }) });
    for (const each of [event, readdressed(ann.visit.key), null]) ann.inject(["EVENT", "own", each]);
    for (const each of [event, { ...readdressed(bob.visit.key), pubkey: ann.visit.key }]) {
      bob.inject(["EVENT", "own", each]);
    }
    for (const frame of [null, [], ["NEAR", [[1, [1e9, 0, 0, 0]]], []], ["NEAR", 1, 2], ["OK"]]) ann.inject(frame);
    expect([ann.seen.chat.length, bob.seen.chat.length, ann.seen.near.length]).to.deep.equal([1, 0, 1]);
  });

  it("shows a visitor's account only while the visitor shares it, and not for another visitor who copies the account's signature [NOSTR-4]", async () => {
    const [ann, bob] = await pair();
    await vouch(bob.visit, holder);
    bob.visit.show({ wears: "7" });
    await until("Ann sees Bob's account", () => ann.seen.near[0]?.account !== undefined);
    expect(ann.seen.near[0]).to.include({ account: holder.address.toLowerCase(), wears: "7" });
    const [, card] = JSON.parse(bob.sent.find((text) => text.startsWith('["SHOW"')) as string) as unknown[];
    bob.visit.show(undefined);
    await until("Ann no longer sees Bob's account", () => ann.seen.near[0]?.account === undefined);

    // Cards are checked in their order, so the second one's name tells that the copy was judged.
    const thief = "ab".repeat(32);
    const other = "cd".repeat(32);
    const terms = { ...REALM, until: Math.floor(Date.now() / 1_000) + VOUCHER_SECONDS };
    const { domain, types, message } = visitData(other, terms);
    const signature = await stranger.signTypedData(domain, types, message);
    const voucher = { ...terms, account: stranger.address, signature };
    const poses = [8, 9].map((number) => [number, [0, 0, 0, 0]]);
    ann.inject([
      "NEAR",
      poses,
      [
        [8, thief, card],
        [9, other, { voucher }],
      ],
    ]);
    await until("Ann sees the second visitor's account", () => ann.seen.near[1]?.account !== undefined);
    expect(ann.seen.near[0]).to.have.keys("key", "pose");
    const holdsAt = (days: number) => vouchesFor(voucher, other, 1_000 * (terms.until + days * VOUCHER_SECONDS));
    expect([-3, -1, 0].map(holdsAt)).to.deep.equal([false, true, false]);
  });

  it("reconnects with the same public key after the connection is lost", async () => {
    const [ann, bob] = await pair();
    bob.sockets[0]?.terminate();
    bob.visit.move([5, 0, 5, 0]);
    await until("Bob has reconnected and sees Ann", () => bob.seen.states.length === 3 && bob.seen.near.length === 1);
    await until("Ann sees Bob's new position", () => ann.seen.near[0]?.pose[0] === 5);
    expect(ann.seen.near.map(({ key }) => key)).to.deep.equal([bob.visit.key]);
  });

  it("gets a file's decryption key only if the account holds the required item, and not with a copy of a holder's signature [NOSTR-5]", async () => {
    expect(await relayInfo(origin)).to.deep.equal({ keyServer, ...REALM });
    const file = await lockFile(CONTENT, { item: "7", keyServer });
    expect(file).to.have.length(CONTENT.length + LOCK_BYTES);
    const [ann, bob] = await pair();
    let copied = "";
    await ann.visit.vouch(holder.address, async ({ domain, types, message }) => {
      copied = await holder.signTypedData(domain, types, message);
      return copied;
    });
    const key = await ann.visit.keyOf({ item: "7", keyServer }, file);
    expect(await unlockFile(file, key)).to.deep.equal(CONTENT);
    const damaged = file.map((byte, at) => (at === file.length - 1 ? byte ^ 1 : byte));
    expect(await codeOf(unlockFile(damaged, key))).to.equal("BAD_LOCK");

    await bob.visit.vouch(holder.address, async () => copied);
    expect(await codeOf(bob.visit.keyOf({ item: "7", keyServer }, file))).to.equal("NOT_VOUCHED");
    await vouch(bob.visit, stranger);
    expect(await codeOf(bob.visit.keyOf({ item: "7", keyServer }, file))).to.equal("NOT_HELD");
    const moreExpensive = await lockFile(CONTENT, { item: "8", keyServer });
    expect(await codeOf(ann.visit.keyOf({ item: "8", keyServer }, moreExpensive))).to.equal("NOT_HELD");
    // A scene that names another ticket than the sealed one sells none.
    expect(await codeOf(bob.visit.keyOf({ item: "7", keyServer }, moreExpensive))).to.equal("BAD_LOCK");
    const foreign = await lockFile(CONTENT, { item: "7", keyServer: bob.visit.key });
    expect(await codeOf(ann.visit.keyOf({ item: "7", keyServer }, foreign))).to.equal("BAD_LOCK");
  });

  it("reaches a self-hosted server for file decryption keys once that server has restarted and connected to the relay", async () => {
    const folder = temporaryFolder("home-");
    const first = await startTestRelay(folder);
    await first.close();
    const { visit } = keep(recordedVisit(origin));
    await vouch(visit, stranger);
    const file = await lockFile(CONTENT, { item: "7", keyServer });
    const isUnavailable = async (keyServer: string) =>
      (await codeOf(visit.keyOf({ item: "7", keyServer }, file))) === "KEY_SERVER_UNAVAILABLE";
    expect([await isUnavailable(first.keyServer), await isUnavailable("no key")]).to.deep.equal([true, true]);
    keep(await startTestRelay(folder, { joins: [origin] }));
    await until("the key server joins the relay", async () => !(await isUnavailable(first.keyServer)));
    expect(readFileSync(`${folder}/key-server.key`, "utf8")).to.have.length(65);
    expect(() => loadKeyServerKey(__filename))
      .to.throw()
      .with.property("code", "CONFIG_INVALID");
  });

  it("looks up the URI of a wearable item only for its holder, through routes that allow any CORS origin", async () => {
    expect(await wornUri(origin, holder.address, "7")).to.equal("ipfs://7");
    expect(await wornUri(origin, stranger.address, "7")).to.equal(undefined);
    for (const path of ["", `/wearables/${holder.address}/7`, "/wearables/1/2"]) {
      expect((await fetch(`${origin}/nostr${path}`)).headers.get("access-control-allow-origin")).to.equal("*");
    }
  });

  it("is disconnected by the relay beyond 32 connections per client, or after a frame larger than 2 KiB", async () => {
    const open = async (address: string) => {
      const socket = keep(new WebSocket(`${origin}/nostr`, { headers: { "x-forwarded-for": address } }));
      const [first] = (await Promise.race([once(socket, "message"), once(socket, "close")])) as unknown[];
      return { socket, isTaken: typeof first !== "number" };
    };
    const all = await Promise.all(Array.from({ length: 33 }, () => open("192.0.2.1")));
    expect(all.filter(({ isTaken }) => isTaken)).to.have.length(32);
    const { socket, isTaken } = await open("192.0.2.2");
    expect(isTaken).to.equal(true);
    socket.send("x".repeat(2_049));
    await once(socket, "close");
  });

  it("detects a ticket item held on L1 or L2, and throws instead of returning false if the RPC call fails", async () => {
    const app = keep(createHttpApi([], console));
    const owner = holder.address.toLowerCase();
    app.post<{ Body: { id: number; params: [{ data: string }] } }>("/rpc", async ({ body }) => {
      const [, id] = GAME_ASSETS.decodeFunctionData("balanceOf", body.params[0].data);
      return id === 9n
        ? { id: body.id, error: {} }
        : { id: body.id, result: GAME_ASSETS.dynamic.encodeFunctionResult("balanceOf", [id === 1n ? 1 : 0]) };
    });
    const account = { index: 5, kind: "Account", owner, nonce: "0", keys: [], balances: [] };
    app.get(`/rollup/owners/${owner}/accounts`, async () => ({ accounts: [account] }));
    app.get<{ Querystring: { after: string } }>("/rollup/accounts/5/items", async ({ query }) => {
      const next = Number(query.after) + 1;
      return { leaves: [{ index: next, kind: "Item", account: 5, id: `${next}`, amount: `${next % 2}` }], next };
    });
    const sequencer = await app.listen({ host: "127.0.0.1", port: 0 });
    const visitorRpc = { url: `${sequencer}/rpc`, totalCallsPerSecond: 200 };
    const { holds } = holdingsAt({ ...REALM, sequencer, visitorRpc }, { monotonic: () => 0 });
    const responses = [1n, 2n, 3n, 99n, 9n].map((item) => holds(holder.address, item, undefined).catch(() => "silent"));
    expect(await Promise.all(responses)).to.deep.equal([true, false, true, false, "silent"]);
  });
});
