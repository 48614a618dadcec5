import { expect } from "chai";
import { channelId } from "../../../../protocol/game/channel";
import { messageDigest, toWire } from "../../../../sdk/channel/messages/channelMessages";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import { CountdownRules } from "../../../support/games/countdown";
import { VENUE, channelOf, join, keyOf, stranger } from "../../../support/games/channelPlayers";

const MESSAGES = 12;
/** Time that the thread spends on each message. */
const COST_MS = 30;

/** Rules that a peer can make expensive. */
class SlowRules extends CountdownRules {
  calls = 0;

  override async start(): Promise<undefined> {
    this.calls += 1;
    const began = performance.now();
    while (performance.now() - began < COST_MS);
    return undefined;
  }
}

describe("ChannelClient: message floods", () => {
  it("lets timers run between a peer's expensive messages instead of blocking the event loop", async () => {
    const channel = channelOf(2);
    const id = channelId(channel, VENUE);
    const [one, two] = memoryTransports();
    const peer = stranger(one, channel);
    const rules = new SlowRules();
    const { client } = await join(channel, 1, new Map([[0, new PeerLink(two)]]), { rules });
    peer.say(toWire({ type: "hello", agreed: client.agreed, pending: null, closing: null, reply: false }));
    await client.ready();
    const invitations = Array.from({ length: MESSAGES }, async (_, index) => {
      const invitation = { type: "invite", version: 0n, stake: BigInt(index), setup: "0x09" } as const;
      return toWire({ ...invitation, signature: await keyOf(0).sign(messageDigest(id, invitation)) });
    });
    for (const invitation of await Promise.all(invitations)) peer.say(invitation);
    // As the guard's poll, which also has to be answered in time.
    for (let timer = 0; timer < 3; timer++) await new Promise((resolve) => setTimeout(resolve, 0));
    expect(rules.calls).to.be.lessThan(MESSAGES);
    for (let response = 0; response < MESSAGES; response++) {
      expect((await peer.next("refuse")).code).to.equal("BAD_SETUP");
    }
  });
});
