import { expect } from "chai";
import { parseMessage } from "../../../sdk/channel/messages/channelMessages";
import { sendingBy } from "../../support/games/channelPlayers";
import { memoryTransports } from "../../support/games/memoryTransport";
import { MAX_MESSAGE_CHARACTERS } from "../../../sdk/transport/messageText";
import { PeerLink, type ChannelEnd } from "../../../sdk/transport/peerLink";
import type { Transport } from "../../../sdk/transport/transport";

const REJECTION = { type: "refuse", of: "", version: 0n, code: "GARBAGE", signature: null } as const;

/** Records all calls to one channel's receiver. */
class End implements ChannelEnd {
  readonly heard: unknown[] = [];
  times = 0;

  receive(body: unknown): void {
    this.heard.push(body);
  }

  opened(): void {
    this.times += 1;
  }
}

/** Resolves when all sent texts have arrived. */
async function arrived(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

describe("PeerLink", () => {
  let raw: Transport;
  let link: PeerLink;
  let responses: { readonly channel: string; readonly body: { readonly code: string } }[];

  beforeEach(() => {
    const [mine, theirs] = memoryTransports();
    link = new PeerLink(mine);
    raw = theirs;
    responses = [];
    raw.onText((text) => responses.push(JSON.parse(text)));
  });

  const say = (channel: unknown, body: unknown): void => raw.send(JSON.stringify({ channel, body }));

  it("routes each message to its channel, and responds with UNKNOWN_CHANNEL after that channel leaves", async () => {
    const one = new End();
    const two = new End();
    const leave = link.join("0x01", one);
    link.join("0x02", two);
    say("0x01", 1);
    say("0x02", [2]);
    await arrived();
    expect([one.heard, two.heard]).to.deep.equal([[1], [[2]]]);
    leave();
    say("0x01", 3);
    await arrived();
    expect(one.heard).to.deep.equal([1]);
    expect(responses).to.have.length(1);
    expect(responses[0]).to.deep.include({ channel: "0x01" });
    expect(responses[0]?.body.code).to.equal("UNKNOWN_CHANNEL");
  });

  it("delivers messages only to the newer receiver if a channel joins twice, even after the older receiver leaves", async () => {
    const before = new End();
    const after = new End();
    const leave = link.join("0x01", before);
    link.join("0x01", after);
    leave();
    say("0x01", 1);
    await arrived();
    expect([before.heard, after.heard]).to.deep.equal([[], [1]]);
  });

  it("notifies each channel of an open connection, whether it joined before or after the connection opened", async () => {
    const early = new End();
    const late = new End();
    link.join("0x01", early);
    await arrived();
    link.join("0x02", late);
    expect([early.times, late.times]).to.deep.equal([1, 1]);
  });

  it("responds with GARBAGE to a malformed or oversized message", async () => {
    const longest = MAX_MESSAGE_CHARACTERS - JSON.stringify({ channel: "0x01", body: "" }).length;
    const end = new End();
    link.join("0x01", end);
    for (const text of ["", "{", "null", "7", "[]", "{}", '{"channel":7}']) raw.send(text);
    say("0x01", "x".repeat(longest + 1));
    await arrived();
    expect(responses.map(({ body }) => body.code)).to.deep.equal(new Array<string>(8).fill("GARBAGE"));
    for (const { body } of responses) expect(parseMessage(body)).to.include({ type: "refuse", code: "GARBAGE" });
    expect(end.heard).to.deep.equal([]);
    say("0x01", "x".repeat(longest));
    await arrived();
    expect(end.heard).to.have.length(1);
  });

  it("never responds to a rejection message, so that two links cannot reject each other in a loop", async () => {
    const [one, two] = memoryTransports();
    let texts = 0;
    const counting = sendingBy(one, (text) => {
      texts += 1;
      one.send(text);
    });
    new PeerLink(two);
    new PeerLink(counting).send("0x01", { ...REJECTION, type: "signed", signature: `0x${"00".repeat(64)}` });
    await arrived();
    expect(texts).to.equal(1);
    say("0x01", { ...REJECTION, version: "0" });
    await arrived();
    expect(responses).to.deep.equal([]);
  });
});
