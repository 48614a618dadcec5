import { EventEmitter, once } from "node:events";
import { expect } from "chai";
import { matchFilter, type Filter } from "nostr-tools/filter";
import { decrypt, getConversationKey } from "nostr-tools/nip44";
import { finalizeEvent, generateSecretKey, getPublicKey } from "nostr-tools/pure";
import { CHAT_KINDS } from "../../../protocol/nostr/chat";
import { KINDS } from "../../../protocol/nostr/nostr";
import { anonymousClient } from "../../../runtime/http/client";
import { matcherOf } from "../../../services/nostr/filters";
import { nostrSettings } from "../../../services/nostr/nostrConfig";
import { Avatar, Presence } from "../../../services/nostr/presence";
import { NostrRelay, type RelaySettings } from "../../../services/nostr/relay";
import vector from "../../vectors/rustNostr.json";

describe("NostrRelay", () => {
  let relay: NostrRelay;
  const start = (settings: Partial<RelaySettings> = {}) => {
    relay = new NostrRelay({ ...nostrSettings.parse({}), requiresToken: false, ...settings }, { monotonic: () => 0 });
    return relay;
  };
  beforeEach(() => start());

  function connect(ip = "one", token?: string) {
    const source = { ...anonymousClient(ip), ...(token && { id: token, token }) };
    const names = ["play.example"];
    const secret = generateSecretKey();
    const got: unknown[][] = [];
    const state = { isDropped: false };
    const send = (text: string) => void got.push(JSON.parse(text) as unknown[]);
    const connection = relay.accept({
      source,
      names,
      send,
      drop: () => {
        state.isDropped = true;
      },
    });
    const ask = (...frame: unknown[]) => {
      connection.receive(JSON.stringify(frame));
      return got.at(-1) as unknown[];
    };
    const sign = (kind: number, tags: object) =>
      finalizeEvent({ kind, tags: Object.entries(tags), content: "", created_at: 1 }, secret);
    const proof = (tags = {}) =>
      sign(KINDS.auth, { relay: "wss://play.example/nostr", challenge: got[0]?.[1], ...tags });
    return { key: getPublicKey(secret), got, state, ask, sign, proof };
  }

  function join(ip?: string, token?: string) {
    const client = connect(ip, token);
    client.ask("AUTH", client.proof());
    client.ask("REQ", "all", {});
    return client;
  }

  const verdict = ([, , isTaken, reason]: unknown[]) => isTaken === true || `${reason}`.split(":")[0];

  it("rejects attempts to authenticate or publish with another user's public key [NOSTR-1]", () => {
    const victim = join();
    const proofs = [
      (thief: typeof victim) => ({ ...thief.proof(), pubkey: victim.key }),
      () => victim.proof(),
      // The victim has signed this challenge for a relay that passed it on.
      ({ got }: typeof victim) => victim.proof({ challenge: got[0]?.[1], relay: "wss://hostile.example/nostr" }),
    ];
    for (const proof of proofs) {
      const thief = connect();
      expect(verdict(thief.ask("AUTH", proof(thief)))).to.equal("invalid");
      expect(thief.ask("REQ", "all", {})[0]).to.equal("CLOSED");
      expect(verdict(thief.ask("EVENT", thief.sign(KINDS.chat, { p: victim.key })))).to.equal("auth-required");
    }
    expect(verdict(join().ask("EVENT", victim.sign(KINDS.chat, { p: victim.key })))).to.equal("restricted");
  });

  it("accepts a second authentication with the same key, and rejects one with another key", () => {
    const ann = join();
    expect(verdict(ann.ask("AUTH", ann.proof()))).to.equal(true);
    expect(verdict(ann.ask("AUTH", connect().proof({ challenge: ann.got[0]?.[1] })))).to.equal("restricted");
  });

  it("delivers an ephemeral event only to its recipient, and rejects unsupported kinds and missing or unknown recipients [NOSTR-2]", () => {
    const ann = join();
    const bob = join();
    const spy = join();
    spy.ask("REQ", "bob", { "#p": [bob.key] });
    const event = ann.sign(20_000, { p: bob.key });
    const others = [ann.sign(1, { p: bob.key }), ann.sign(20_000, {}), ann.sign(20_000, { p: "nobody" })];
    const verdicts = [event, ...others].map((each) => verdict(ann.ask("EVENT", each)));
    expect(verdicts).to.deep.equal([true, "restricted", "invalid", "mute"]);
    const events = [bob, spy].map(({ got }) => got.filter(([type]) => type === "EVENT"));
    expect(events).to.deep.equal([[["EVENT", "all", JSON.parse(JSON.stringify(event))]], []]);
  });

  it("rate-limits one client's requests to a server that hands out file decryption keys, but not that server's responses [NOSTR-6]", () => {
    const host = join("home");
    for (const source of ["a", "b", "c", "d", "e", "f", "g"]) {
      const asker = join(source);
      const question = asker.sign(KINDS.question, { p: host.key });
      const response = host.sign(KINDS.response, { p: asker.key });
      for (let count = 0; count < 64; count++) {
        expect([asker.ask("EVENT", question), host.ask("EVENT", response)].map(verdict)).to.deep.equal([true, true]);
      }
      const again = join(source);
      expect(verdict(again.ask("EVENT", again.sign(KINDS.question, { p: host.key })))).to.equal("rate-limited");
    }
    expect(host.state.isDropped).to.equal(false);
  });

  it("requires a proof-of-work token to send chat, but not to receive it or to request and return file decryption keys [NOSTR-13]", () => {
    start({ requiresToken: true });
    const anonymous = join();
    const holder = join("one", "client:1");
    const verdictOf = (from: typeof holder, to: typeof holder, kind: number) =>
      verdict(from.ask("EVENT", from.sign(kind, { p: to.key })));
    expect(verdictOf(holder, anonymous, KINDS.chat)).to.equal(true);
    for (const kind of [KINDS.chat, CHAT_KINDS.table, CHAT_KINDS.wrap, CHAT_KINDS.profile]) {
      expect(verdictOf(anonymous, holder, kind)).to.equal("restricted");
      expect(anonymous.got.at(-1)?.[3]).to.contain("client token");
    }
    for (const kind of [KINDS.question, KINDS.response]) expect(verdictOf(anonymous, holder, kind)).to.equal(true);
  });

  it("delivers a client's message even if another client at the same IP address has flooded the recipient", () => {
    const teacher = join("home");
    const flooder = join("school", "client:1");
    const pupil = join("school", "client:2");
    const line = flooder.sign(KINDS.chat, { p: teacher.key });
    for (let count = 0; count < 100; count++) flooder.ask("EVENT", line);
    const verdicts = [flooder.ask("EVENT", line), pupil.ask("EVENT", pupil.sign(KINDS.chat, { p: teacher.key }))];
    expect(verdicts.map(verdict)).to.deep.equal(["rate-limited", true]);
  });

  it("disconnects a visitor from the busiest IP address to admit one from another address when the virtual world is full", () => {
    start({ visitors: 3 });
    const visitors = ["a", "a", "a", "a", "b"].map((ip) => join(ip));
    for (const { ask } of visitors) ask("POSE", [0, 0, 0, 0]);
    expect(visitors.map(({ state }) => state.isDropped)).to.deep.equal([false, false, true, true, false]);
  });

  it("closes a subscription whose filters it does not support, or that would take long to match [NOSTR-14]", () => {
    const { ask } = join();
    const reasonOf = (...filters: object[]) => {
      const [type, name, reason] = ask("REQ", "x", ...filters);
      return `${type} ${name} ${`${reason}`.split(":")[0]}`;
    };
    for (const filter of [{ kinds: [1], search: "dice" }, { "#p": 1 }]) {
      expect(reasonOf(filter)).to.equal("CLOSED x unsupported");
    }
    const emptyLists = Object.fromEntries(Array.from({ length: 401 }, (_, at) => [`#${at}`, []]));
    for (const filters of [Array<object>(11).fill({}), [{ "#x": Array(401).fill("") }], [emptyLists]]) {
      expect(reasonOf(...filters)).to.equal("CLOSED x restricted");
    }
  });

  it("matches filters as nostr-tools does", () => {
    const event = connect().sign(20_000, { p: "a", e: "b" });
    const fields: Filter[] = [{}, { "#p": ["a", "c"] }, { "#p": ["b"] }, { "#e": [] }, { "#x": ["a"] }, { kinds: [1] }];
    for (const filter of fields.flatMap((one) => [...fields, { since: 2 }].map((other) => ({ ...one, ...other })))) {
      expect(matcherOf(event)(filter), JSON.stringify(filter)).to.equal(matchFilter(filter, event));
    }
  });

  it("responds to malformed frames with NOTICE, and disconnects a client that floods it", () => {
    const { ask, state } = join();
    for (const frame of [["POSE", [3_021, 0, 0, 0]], ["SHOW", {}], ["REQ", 1], []]) {
      expect(ask(...frame)[0]).to.equal("NOTICE");
    }
    for (let count = 0; count < 400; count++) ask("POSE", [0, 0, 0, 0]);
    expect(state.isDropped).to.equal(true);
  });

  it("sends each visitor the positions of the 24 nearest visitors within 48 m, and no updates while nobody moves [NOSTR-7]", async () => {
    const presence = new Presence();
    const ticks = new EventEmitter();
    const told = new Map<number, string[]>();
    const place = (number: number, x: number): Avatar => {
      const send = (text: string) => ticks.emit("tick", told.set(number, [...(told.get(number) ?? []), text]));
      const avatar = new Avatar(number, `${number}`, send);
      presence.move(avatar, [x, 0, 0, 0]);
      return avatar;
    };
    const inSight = (number: number) =>
      (JSON.parse(told.get(number)?.at(-1) ?? "") as number[][][])[1]?.map(([n]) => n);
    for (let number = 29; number >= 0; number--) place(number, number);
    const far = place(100, 1_000);
    place(101, 1_048);
    place(102, 951.9);
    await once(ticks, "tick");
    expect(inSight(0)).to.have.members(Array.from({ length: 24 }, (_, at) => at + 1));
    expect([inSight(100), told.has(102)]).to.deep.equal([[101], false]);
    told.clear();
    presence.move(far, [1_001, 0, 0, 0]);
    await once(ticks, "tick");
    expect([...told]).to.deep.equal([[101, ['["NEAR",[[100,[1001,0,0,0]]],[]]']]]);
  });

  it("relays an event created by rust-nostr, and the recipient can decrypt it", () => {
    const secret = Buffer.from(vector.own, "hex");
    const [sender, recipient] = [vector.theirs, vector.own].map((own) => {
      const client = connect();
      const tags = Object.entries({ relay: "wss://play.example", challenge: client.got[0]?.[1] as string });
      const proof = { kind: KINDS.auth, tags, content: "", created_at: 1 };
      client.ask("AUTH", finalizeEvent(proof, Buffer.from(own, "hex")));
      return client;
    });
    recipient?.ask(...vector.subscription);
    sender?.ask("EVENT", vector.event);
    expect(recipient?.got.at(-1)?.[2]).to.deep.equal(vector.event);
    expect(decrypt(vector.event.content, getConversationKey(secret, vector.event.pubkey))).to.equal(vector.text);
  });
});
