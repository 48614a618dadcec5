import { expect } from "chai";
import { ZeroAddress, ZeroHash } from "ethers";
import { PROPOSAL_STATES } from "../../../protocol/apps/governance/proposal";
import { ProposalKeeper, type ProposalDeps } from "../../../services/keeper/apps/governance/proposals";

describe("ProposalKeeper", () => {
  it("queues a governance proposal again after ten minutes if a reorg undid the first transaction", async () => {
    const rows = [{ id: "7", deadline: 1, eta: 0 }];
    let now = 0;
    const keys: string[] = [];
    const keeper = new ProposalKeeper({
      governor: ZeroAddress,
      clock: { monotonic: () => now },
      log: { info() {} },
      ask: async () => ({ rows, now: 2, calls: [], descriptionHash: ZeroHash }),
      request: async (method: string) => (method === "eth_call" ? PROPOSAL_STATES.indexOf("succeeded") : 100_000),
      txManager: {
        prices: async () => ({ gas: 0n }),
        submit: async ({ key }: { key: string }) => {
          keys.push(key);
          return { succeeded: true };
        },
      },
    } as unknown as ProposalDeps);
    for (now of [0, 599_999, 600_000]) await keeper.round(new AbortController().signal);
    expect(keys).to.deep.equal(["queue 7", "queue 7"]);
  });
});
