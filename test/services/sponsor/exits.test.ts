import { expect } from "chai";
import { Exits } from "../../../services/sponsor/exits";
import type { SponsorDeps } from "../../../services/sponsor/sponsorDeps";

const OPEN_SECONDS = 86_400n;
const POSTED_AT = 1_000_000n;

describe("The sponsor's advances", () => {
  /** Largest advance if the first waiting entry was this old when the latest batch was posted. */
  function maxWith(age: bigint, { frozen = false, isCurrent = true } = {}): Promise<bigint> {
    const head = { number: 9n, postedAt: POSTED_AT, queue: 128n, queueLength: 200n, frozen };
    const readers = {
      domain: async () => ({ openSeconds: OPEN_SECONDS }),
      view: { entry: async () => ({ queuedAt: POSTED_AT - age }), delay: async () => 0n },
    };
    const between = async (read: (node: object) => unknown) => read({ isCurrent, at: { head, headHash: "0x09" } });
    const deps = {
      runner: { readers, between },
      account: { spare: async () => 7n },
      config: { maxFastWithdrawal: 9n },
    };
    return new Exits(deps as unknown as SponsorDeps).max(new AbortController().signal);
  }

  it("stop if an old entry lets anyone freeze the rollup before the latest batch is final [SPONSOR-1]", async () => {
    expect([await maxWith(OPEN_SECONDS - 1n), await maxWith(OPEN_SECONDS)]).to.deep.equal([7n, 0n]);
  });

  it("stop on a frozen rollup, and behind a batch that the follower has not found true", async () => {
    expect([await maxWith(0n, { frozen: true }), await maxWith(0n, { isCurrent: false })]).to.deep.equal([0n, 0n]);
  });
});
