import { expect } from "chai";
import { Watchtower } from "../../../sdk/channel/watchtower";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";
import type { Fetch } from "../../../sdk/transport/fetch";
import { codeOf } from "../../support/failures";
import { VENUE, channelOf } from "../../support/games/channelPlayers";

const CHANNEL = channelOf(2);
const HASH = `0x${"11".repeat(32)}`;

/** Answers 404, and throws if called as a method, as a browser's `fetch` does. */
function browserFetch(this: unknown, ..._request: Parameters<Fetch>): ReturnType<Fetch> {
  if (this !== undefined && this !== globalThis) throw new TypeError("Illegal invocation");
  const body = JSON.stringify({ error: "STATE_NOT_FOUND", message: "nothing is known of it" });
  return Promise.resolve({ ok: false, status: 404, text: async () => body });
}

describe("SequencerApi and Watchtower: use of fetch", () => {
  it('calls fetch unbound in SequencerApi, which avoids a browser\'s "Illegal invocation" error', async () => {
    expect(await new SequencerApi("https://layer2.example", browserFetch).receipt(HASH)).to.equal(undefined);
  });

  it('calls fetch unbound in Watchtower, which avoids a browser\'s "Illegal invocation" error', async () => {
    const tower = new Watchtower("https://tower.example", browserFetch);
    expect(await tower.newest(CHANNEL, VENUE)).to.equal(undefined);
  });

  it("reports the service as unavailable if a reverse proxy responds with 502 or 504", async () => {
    for (const status of [502, 504]) {
      const proxy: Fetch = async () => ({ ok: false, status, text: async () => "<html>" });
      expect(await codeOf(new SequencerApi("https://layer2.example", proxy).info())).to.equal("SEQUENCER_UNAVAILABLE");
      const tower = new Watchtower("https://tower.example", proxy);
      expect(await codeOf(tower.newest(CHANNEL, VENUE))).to.equal("WATCHTOWER_UNAVAILABLE");
    }
  });
});
