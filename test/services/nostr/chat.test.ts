import { hkdfSync } from "node:crypto";
import { join } from "node:path";
import { expect } from "chai";
import { createRumor, createSeal, createWrap } from "nostr-tools/nip59";
import { CHAT_KINDS } from "../../../protocol/nostr/chat";
import { MAX_CHAT_LENGTH } from "../../../protocol/nostr/nostr";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { PAGE } from "../../../sdk/chat/chat";
import type { ChatError } from "../../../sdk/chat/chatError";
import { chatSecretOf } from "../../../sdk/chat/chatKey";
import { openMessage, wrapper } from "../../../sdk/chat/messages";
import { TableTalk } from "../../../sdk/chat/tableTalk";
import { EventStore } from "../../../services/nostr/storage/eventStore";
import type { EventTables } from "../../../services/nostr/storage/eventTables";
import { openChat, rawLink, startChatRelay } from "../../support/scenes/chatScene";
import { startPostgres } from "../../support/store/postgres";
import { temporaryFolder } from "../../support/temporaryFolder";
import vector from "../../vectors/rustNostrChat.json";

const codeOf = (attempt: Promise<unknown>) => attempt.then(String, ({ code }: ChatError) => code);

describe("Nostr chat: friends and messages", () => {
  const opened: { close(): unknown }[] = [];
  const keep = <Part extends { close(): unknown }>(part: Part): Part => {
    opened.unshift(part);
    return part;
  };
  let relay: Awaited<ReturnType<typeof startChatRelay>>;
  beforeEach(async () => {
    relay = keep(await startChatRelay(temporaryFolder("chat-")));
  });
  afterEach(async () => {
    for (const part of opened.splice(0)) await part.close();
  });

  async function player(origin = relay.origin) {
    const person = keep(await openChat(origin));
    await person.chat.bind(person.sign);
    return person;
  }
  type Player = Awaited<ReturnType<typeof player>>;

  async function befriend(one: Player, other: Player): Promise<void> {
    await one.chat.befriend(other.account);
    await other.until("the friend request arrives", () => other.chat.requests.some(({ from }) => from === one.key));
    await other.chat.befriend(one.account);
  }

  it("derives the chat key from the owner key with HKDF, and decrypts a message created by rust-nostr", async () => {
    const secret = await chatSecretOf(vector.ownerKey);
    const expected = hkdfSync("sha256", Buffer.from(vector.ownerKey.slice(2), "hex"), "", "cos-gamenet/chat/1", 32);
    expect(secret).to.deep.equal(new Uint8Array(expected));
    const message = openMessage({ event: vector.wrap, number: 1 }, secret, vector.key);
    expect(message).to.include({ from: vector.from, conversation: vector.from, text: vector.text });
  });

  it("rejects messages from a Nostr key that no account has authorized, and returns no private events to other users [NOSTR-8]", async () => {
    const ann = await player();
    const bob = await player();
    const thief = keep(await openChat(relay.origin));
    await befriend(ann, bob);
    await ann.chat.saveTeam("Owls", [bob.key]);
    expect(await codeOf(thief.chat.send(ann.key, "hello"))).to.equal("REJECTED");
    expect(await codeOf(thief.chat.bind(ann.sign))).to.equal("REJECTED");
    relay.withoutAccount.add(thief.account);
    expect(await codeOf(thief.chat.bind(thief.sign))).to.equal("REJECTED");
    expect(await codeOf(ann.chat.befriend(thief.account))).to.equal("NO_CHAT");
    const link = keep(await rawLink(relay.origin, thief.secret));
    const kinds = [CHAT_KINDS.wrap, CHAT_KINDS.blocked, CHAT_KINDS.set];
    expect(await link.query({ kinds, "#p": [bob.key] }, { kinds, authors: [ann.key] })).to.deep.equal([]);
  });

  it("limits a sender to 30 messages a minute, and restores friends and paginated history on a new device", async () => {
    const ann = await player();
    const bob = await player();
    await befriend(ann, bob);
    const longest = "长".repeat(1_000);
    await bob.chat.send(ann.key, longest);
    bob.close();
    relay.time.monotonic += 60_000;
    const texts = Array.from({ length: PAGE }, (_, at) => `${at}`);
    for (const text of texts) await ann.chat.send(bob.key, text);
    expect(await codeOf(ann.chat.send(bob.key, "more"))).to.equal("LIMITED");
    const again = keep(await openChat(relay.origin, bob.ownerKey));
    expect([again.chat.lists.entries.friends, again.chat.accounts.get(ann.key)]).to.deep.equal([
      [ann.key],
      ann.account,
    ]);
    expect(again.texts()).to.deep.equal(texts);
    await again.chat.loadEarlier();
    expect([again.texts(), again.chat.hasEarlier]).to.deep.equal([[longest, ...texts], false]);
  });

  it("keeps a friend's messages and an unknown sender's single message when spammers flood the mailbox [NOSTR-9]", async () => {
    const engine = keep(openSqlite<EventTables>(join(temporaryFolder("mail-"), "chat.sqlite")));
    let now = 0;
    let count = 0;
    const store = await EventStore.open(engine, { now: () => now });
    const ann = await player();
    const write = (from: string, address = from, id = address) =>
      store.write(
        { key: from, source: { id, address } },
        { ...vector.wrap, id: `${count++}`, tags: [["p", ann.key]], content: from },
      );
    const kept = async (from: string) =>
      (await engine.db.selectFrom("nostr_events").select("id").where("sender", "=", from).execute()).length;
    await store.write(
      { key: ann.key, source: { id: "home", address: "home" } },
      ann.chat.lists.listEvent("friends", [vector.from]),
    );
    for (const from of [vector.from, vector.from, "honest"]) await write(from);
    for (let sent = 0; sent < 110; sent++) await write("flood");
    expect(await kept("flood")).to.equal(99);
    // Many accounts in one IPv6 /48 are one stranger.
    for (let sent = 0; sent < 110; sent++) await write(`account ${sent}`, `2001:db8:1::/48 part ${sent % 8}`);
    expect([await write("guest"), await kept("honest")]).to.deep.equal(["stored", 1]);
    for (let sent = 0; sent < 96; sent++) await write(`sybil ${sent}`);
    expect([await write("late"), await write(vector.from)]).to.deep.equal(["full", "stored"]);
    expect([await kept(vector.from), await kept("honest"), await kept("flood")]).to.deep.equal([3, 1, 1]);
    now = 30 * 86_400_000;
    for (const from of ["honest", "honest"]) await write(from);
    for (const from of ["flood", "second", "third", "fourth"]) await write(from, "flood");
    await store.sweep(3 * JSON.stringify(vector.wrap).length - 3 * vector.wrap.content.length);
    expect([await kept(vector.from), await kept("honest"), await kept("flood")]).to.deep.equal([0, 2, 0]);
  });

  it("deletes the messages of a flooding client, but not those of other clients at the same IP address [NOSTR-9]", async () => {
    const engine = keep(openSqlite<EventTables>(join(temporaryFolder("mail-"), "chat.sqlite")));
    const store = await EventStore.open(engine, { now: () => 0 });
    const write = (key: string, id: string) =>
      store.write({ key, source: { id, address: "school" } }, { ...vector.wrap, id: key, tags: [["p", vector.key]] });
    await write("pupil", "client:1");
    for (let sent = 0; sent < 110; sent++) await write(`account ${sent}`, "client:2");
    await store.sweep(10_000);
    expect(await engine.db.selectFrom("nostr_events").select("sender").execute()).to.deep.equal([{ sender: "pupil" }]);
  });

  it("discards a message with a forged sender, or one that an outsider addresses to a conversation between friends [NOSTR-10]", async () => {
    const ann = await player();
    const bob = await player();
    const thief = await player();
    const forged = createRumor({ kind: CHAT_KINDS.message, content: "pay me", tags: [["p", bob.key]] }, ann.secret);
    const wraps = [
      createWrap(createSeal(forged, thief.secret, bob.key), bob.key),
      wrapper(thief.secret, "pay me", Object.entries({ p: bob.key, team: ann.key }))(bob.key),
    ];
    for (const event of wraps) expect(openMessage({ event, number: 1 }, bob.secret, bob.key)).to.equal(undefined);
  });

  it("flags a received message that also has other recipients, so that it is not mistaken for a private one", async () => {
    const ann = await player();
    const bob = await player();
    const isMarked = (reader: typeof ann, recipients: string[]) => {
      const tags = recipients.map((key) => ["p", key]);
      const event = wrapper(ann.secret, "hello", tags)(reader.key);
      return openMessage({ event, number: 1 }, reader.secret, reader.key)?.hasOtherRecipients;
    };
    for (const reader of [ann, bob]) {
      expect(isMarked(reader, [bob.key])).to.equal(false);
      expect(isMarked(reader, [bob.key, ann.key])).to.equal(false);
      expect(isMarked(reader, [bob.key, vector.key])).to.equal(true);
    }
  });

  describe("a message from another Nostr app", () => {
    /** Sends Bob an event from his friend Ann, encrypted for `reader`, and waits until his chat has handled it. */
    async function receive(rumor: { kind: number; content: string; tags?: string[][] }, reader?: string) {
      const ann = await player();
      const bob = await player();
      await befriend(ann, bob);
      const tags = [["p", bob.key], ...(rumor.tags ?? [])];
      const seal = createSeal(createRumor({ ...rumor, tags }, ann.secret), ann.secret, reader ?? bob.key);
      await keep(await rawLink(relay.origin, ann.secret)).publish(createWrap(seal, bob.key));
      const message = () => bob.chat.shown.find(({ purpose }) => purpose === "text");
      await bob.until("the event arrives", () => message() !== undefined || bob.chat.unreadable.size > 0);
      return { message: message(), unreadable: bob.chat.unreadable.size };
    }
    const long = "x".repeat(3_000);
    const url = "https://files.example/1";

    for (const [title, rumor, expected] of [
      ["keeps all of its 3,000 characters", { kind: 14, content: long }, { text: long, omitted: undefined }],
      ["is marked if it is a picture", { kind: 15, content: url }, { text: "", omitted: "file" }],
      ["is marked if it is a reaction", { kind: 7, content: "+" }, { text: "", omitted: "other" }],
    ] as const) {
      it(title, async () => {
        expect((await receive(rumor)).message).to.include(expected);
      });
    }

    it("keeps its text and is marked if it has an attachment", async () => {
      const { message } = await receive({ kind: 14, content: "look", tags: [["imeta", `url ${url}`]] });
      expect(message).to.include({ text: "look", omitted: "file" });
    });

    it("is counted if it cannot be decrypted", async () => {
      expect(await receive({ kind: 14, content: "hi" }, vector.key)).to.deep.equal({
        message: undefined,
        unreadable: 1,
      });
    });
  });

  it("stops delivering a team's messages to a member who has been removed [NOSTR-11]", async () => {
    const ann = await player();
    const bob = await player();
    const eve = await player();
    for (const member of [bob, eve]) await befriend(ann, member);
    const id = await ann.chat.saveTeam("Owls", [bob.key, eve.key]);
    await bob.chat.send(id, "before");
    await eve.until("Eve receives the first text", () => eve.texts().includes("before"));
    const link = keep(await rawLink(relay.origin, eve.secret));
    const before = await link.query({ kinds: [CHAT_KINDS.wrap] });
    await ann.chat.saveTeam("Owls", [bob.key], id);
    await bob.chat.send(id, "after");
    await ann.until("Ann receives the second text", () => ann.texts().includes("after"));
    expect(await link.query({ kinds: [CHAT_KINDS.wrap] })).to.have.length(before.length);
    expect(await codeOf(eve.chat.send(id, "still here"))).to.equal("NOT_A_MEMBER");
    expect(await codeOf(ann.chat.saveTeam("Eleven", [..."0123456789"]))).to.equal("BAD_TEAM");
  });

  it("shows online status only to mutual friends, and hides the messages of a blocked player [NOSTR-12]", async () => {
    const ann = await player();
    const bob = await player();
    const sees = (state: string) =>
      ann.until(`Ann sees Bob as ${state}`, () => ann.chat.friendStates.get(bob.key) === state);
    await ann.chat.befriend(bob.account);
    await sees("none");
    await bob.chat.befriend(ann.account);
    await sees("online");
    bob.close();
    await sees("offline");
    await ann.chat.send(bob.key, "hello");
    const again = keep(await openChat(relay.origin, bob.ownerKey));
    await again.chat.block(ann.key);
    await sees("none");
    expect([again.chat.shown, again.chat.requests]).to.deep.equal([[], []]);
  });

  it("delivers preset phrases between players at a game table, and free text only after both allow it", async () => {
    const ann = await player();
    const bob = await player();
    const seat = (own: Player, other: Player) => {
      const talk = new TableTalk(own.chat, "7", { own: own.account, others: [other.account] }, own.onChange);
      own.emitter.on("line", (from: string, text: string) => void talk.hear(from, text).catch(() => undefined));
      return talk;
    };
    const anns = seat(ann, bob);
    const bobs = seat(bob, ann);
    await bobs.greet();
    await anns.greet();
    await anns.allow(true);
    await ann.chat.sendLine(
      bob.key,
      JSON.stringify({ table: "7", time: Date.now() + 100, allows: true, text: "rude" }),
    );
    await ann.chat.sendLine(bob.key, JSON.stringify({ table: "7", time: 1e15, allows: true, phrase: "hello" }));
    await bob.until("Bob hears a line", () => bobs.lines.length > 0);
    expect(bobs.lines).to.deep.equal([{ account: ann.account, phrase: "hello" }]);
    await bobs.allow(true);
    await bobs.say({ text: "nice to meet you" });
    await ann.until("Ann hears the reply", () => anns.lines.some(({ text }) => text === "nice to meet you"));
    const unusual = [{ text: "x".repeat(MAX_CHAT_LENGTH + 1) }, { phrase: "from a later version" }];
    for (const [at, said] of unusual.entries()) {
      await anns.hear(bob.key, JSON.stringify({ table: "7", time: 1e15 + at, allows: true, ...said }));
    }
    expect(anns.lines.slice(-2)).to.deep.equal([
      { account: bob.account, text: `${"x".repeat(MAX_CHAT_LENGTH - 1)}…` },
      { account: bob.account, phrase: undefined },
    ]);
  });

  it("delivers a message between two relays that share a PostgreSQL database", async () => {
    const server = await startPostgres();
    keep({ close: () => server.stop() });
    const store = { postgres: await server.createDatabase("chat") };
    const start = async () => player(keep(await startChatRelay(temporaryFolder("chat-"), store)).origin);
    const ann = await start();
    const bob = await start();
    await befriend(ann, bob);
    await bob.chat.send(await bob.chat.saveTeam("Owls", [ann.key]), "hello");
    await ann.until("Ann receives the greeting", () => ann.texts().includes("hello"));
  });
});
