import { expect } from "chai";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import type { Transport } from "../../../../sdk/transport/transport";
import { atVersion, channelOf, join } from "../../../support/games/channelPlayers";
import { heapOf, take } from "../../../support/games/countdown";
import { memoryTransports } from "../../../support/games/memoryTransport";
import { until } from "../../../support/until";

/** A heap of 2, from which anyone may take. */
const SETUP = "0x0201";

/** A transport that can hold back its incoming messages, and then deliver them all in one turn of the event loop. */
function withInbox(end: Transport) {
  let held: string[] | undefined;
  let deliver: (text: string) => void;
  const transport: Transport = {
    send: (text) => end.send(text),
    onText: (listener) => {
      deliver = listener;
      return end.onText((text) => (held === undefined ? listener(text) : void held.push(text)));
    },
    onOpen: (listener) => end.onOpen(listener),
    close: () => end.close(),
  };
  return {
    transport,
    hold: () => {
      held = [];
    },
    holds: (type: string) => held?.some((text) => JSON.parse(text).body?.type === type) === true,
    release() {
      const texts = held ?? [];
      held = undefined;
      for (const text of texts) deliver(text);
    },
  };
}

describe("ChannelClient: aborting a call after the peer's rejection has arrived but before it is processed", () => {
  let inbox: ReturnType<typeof withInbox>;
  let first: ChannelClient;
  let second: ChannelClient;

  beforeEach(async () => {
    const [firstEnd, secondEnd] = memoryTransports();
    inbox = withInbox(secondEnd);
    first = (await join(channelOf(2), 0, new Map([[1, new PeerLink(firstEnd)]]))).client;
    second = (await join(channelOf(2), 1, new Map([[0, new PeerLink(inbox.transport)]]))).client;
    await Promise.all([first, second].map((client) => client.begin({ stake: 1n, setup: SETUP })));
    await atVersion([first, second], 1n);
    inbox.hold();
  });

  afterEach(() => Promise.all([first.leaveChannel(), second.leaveChannel()]));

  const rejected = [
    { step: "an illegal move", code: "ILLEGAL_MOVE", call: (signal: AbortSignal) => second.play(take(3), signal) },
    { step: "a malformed move", code: "ILLEGAL_MOVE", call: (signal: AbortSignal) => second.play("0x0101", signal) },
    { step: "an early settlement", code: "NOT_OVER", call: (signal: AbortSignal) => second.settle(signal) },
  ];
  for (const { step, code, call } of rejected) {
    it(`throws ${code} for ${step}, even if the peer's next move is agreed before the call returns`, async () => {
      const abort = new AbortController();
      const outcome = call(abort.signal).catch((error: unknown) => error);
      await until("the step is rejected", () => inbox.holds("refuse"));
      const played = first.play(take(1));
      await until("another move is proposed", () => inbox.holds("propose"));
      inbox.release();
      abort.abort();
      await played;
      expect(await outcome).to.include({ code });
      expect(heapOf(second.state.gameState)).to.equal(1);
    });
  }
});
