import { expect } from "chai";
import { id } from "ethers";
import { setTimeout as delay } from "node:timers/promises";
import type { SenderLease } from "../../../runtime/txManager/senderLease";
import type { TransactionAttempt } from "../../../runtime/txManager/transactionStore";
import type { Store } from "../../../relayer/store/store";
import { testSigner } from "../../support/store/storeSamples";
import { codeOf } from "../../support/expectError";

const ACCOUNT = { chainId: 31338n, sender: testSigner("sender").address };
const LONG = { milliseconds: 60_000, overrule: false };
const claimant = (holder: string, roles = "deliverer") => ({ holder, roles });

const request = (key: string) => ({
  ...ACCOUNT,
  key,
  to: ACCOUNT.sender,
  data: "0x",
  gasLimit: 21_000n,
  createdAt: 1,
});

const attempt = (nonce: bigint): TransactionAttempt => ({
  hash: id(`attempt ${nonce}`),
  raw: "0x02",
  nonce,
  kind: "call",
  maxFeePerGas: 1n,
  maxPriorityFeePerGas: 1n,
  createdAt: 2,
});

function taken(response: SenderLease | { readonly heldBy: string }): SenderLease {
  if ("term" in response) return response;
  throw new Error(`held by ${response.heldBy}`);
}

/** @param open Opens the same store once more, as another process does. */
export function shouldLeaseAccounts(first: () => Store, open: () => Promise<Store>): void {
  describe("leases on sender accounts", () => {
    it("grants an account to one process, and returns that process's roles to any other claimant", async () => {
      const other = await open();
      const lease = taken(await first().leases.take(ACCOUNT, claimant("one", "deliverer watchtower"), LONG));
      expect(lease).to.deep.equal({ ...ACCOUNT, holder: "one", term: 1n });
      expect(await other.leases.take(ACCOUNT, claimant("two"), LONG)).to.deep.equal({ heldBy: "deliverer watchtower" });
      taken(await other.leases.take({ ...ACCOUNT, chainId: 1n }, claimant("two"), LONG));
    });

    it("grants an account to exactly one of twelve concurrent claimants", async () => {
      const stores = [first(), await open(), await open()];
      const responses = await Promise.all(
        Array.from({ length: 12 }, (_, index) =>
          (stores[index % 3] as Store).leases.take(ACCOUNT, claimant(`process ${index}`), LONG),
        ),
      );
      expect(responses.filter((response) => "term" in response)).to.have.length(1);
    });

    it("passes a lease to another process once it expires without renewal", async () => {
      const other = await open();
      const lease = taken(await first().leases.take(ACCOUNT, claimant("one"), { ...LONG, milliseconds: 1 }));
      expect(await first().leases.renew(lease, 60_000)).to.equal(true);
      await delay(5);
      expect(await other.leases.take(ACCOUNT, claimant("two"), LONG)).to.deep.equal({ heldBy: "deliverer" });
      expect(await first().leases.renew(lease, 1)).to.equal(true);
      await delay(5);
      expect(taken(await other.leases.take(ACCOUNT, claimant("two"), LONG)).term).to.equal(2n);
      expect(await first().leases.renew(lease, 60_000)).to.equal(false);
    });

    it("grants a lease to another process immediately if its holder releases it or the other process forces a takeover", async () => {
      const lease = taken(await first().leases.take(ACCOUNT, claimant("one"), LONG));
      await first().leases.release(lease);
      const second = taken(await first().leases.take(ACCOUNT, claimant("two"), LONG));
      // Later calls of the first one belong to a term that is over.
      await first().leases.release(lease);
      expect(await first().leases.take(ACCOUNT, claimant("three"), LONG)).to.deep.equal({ heldBy: "deliverer" });
      const third = taken(await first().leases.take(ACCOUNT, claimant("three"), { ...LONG, overrule: true }));
      expect([second.term, third.term]).to.deep.equal([2n, 3n]);
    });

    it("passes a lease on if its expiry is implausibly far ahead, as after the database's clock was set back", async () => {
      taken(await first().leases.take(ACCOUNT, claimant("one"), { ...LONG, milliseconds: 3_600_000 }));
      expect(taken(await first().leases.take(ACCOUNT, claimant("two"), LONG)).term).to.equal(2n);
    });

    it("reserves a handed-over lease for the successor, fences the former holder, and refuses to hand it straight back [CHAIN-6]", async () => {
      const { leases } = first();
      const lease = taken(await leases.take(ACCOUNT, claimant("one"), LONG));
      expect(await leases.handOver(lease, "two", 60_000)).to.equal(true);
      expect(await codeOf(leases.transactions(lease).reserve(request("a"), 0n))).to.equal("SENDING_ELSEWHERE");
      expect(await codeOf(leases.handOver(lease, "three", 60_000))).to.equal("SENDING_ELSEWHERE");
      expect(await leases.renew(lease, 60_000)).to.equal(false);
      for (const other of ["one", "three"]) {
        expect(await leases.take(ACCOUNT, claimant(other), LONG)).to.deep.equal({ heldBy: "deliverer" });
      }
      const second = taken(await leases.take(ACCOUNT, claimant("two"), LONG));
      expect(await leases.handOver(second, "one", 60_000)).to.equal(false);
      expect(await leases.renew(second, 60_000)).to.equal(true);
    });

    it("returns a handed-over lease to its former holder if the successor does not take it in time", async () => {
      const { leases } = first();
      await leases.handOver(taken(await leases.take(ACCOUNT, claimant("one"), LONG)), "two", 0);
      expect(taken(await leases.take(ACCOUNT, claimant("one"), LONG)).term).to.equal(2n);
    });

    it("returns the unexpired statuses of the other processes with the same account and roles", async () => {
      const { leases } = first();
      const status = (holder: string, roles?: string) => ({
        ...claimant(holder, roles),
        failing: holder === "two" ? ["read", "sign"] : [],
        block: holder === "two" ? 7n : undefined,
        handOvers: 1,
      });
      await leases.announce(ACCOUNT, status("one"), 60_000);
      await leases.announce(ACCOUNT, status("stopped"), 0);
      await leases.announce(ACCOUNT, status("other roles", "challenger"), 60_000);
      await leases.announce({ ...ACCOUNT, chainId: 1n }, status("other chain"), 60_000);
      expect(await leases.announce(ACCOUNT, status("two"), 60_000)).to.deep.equal([status("one")]);
      expect(await leases.announce(ACCOUNT, status("one"), 60_000)).to.deep.equal([status("two")]);
    });

    it("reports whether any process holds a lease for a given role on a chain", async () => {
      const { leases } = first();
      expect(await leases.isHeld(ACCOUNT.chainId, "watchtower", 0)).to.equal(false);
      const roles = "deliverer watchtower";
      const lease = taken(await leases.take(ACCOUNT, claimant("one", roles), { ...LONG, milliseconds: 1 }));
      await delay(5);
      expect(await leases.isHeld(ACCOUNT.chainId, "watchtower", 0)).to.equal(false);
      expect(await leases.isHeld(ACCOUNT.chainId, "watchtower", 60_000)).to.equal(true);
      await leases.renew(lease, 60_000);
      expect(await leases.isHeld(ACCOUNT.chainId, "watchtower", 0)).to.equal(true);
      expect(await leases.isHeld(ACCOUNT.chainId, "watch", 0)).to.equal(false);
      expect(await leases.isHeld(1n, "watchtower", 60_000)).to.equal(false);
    });

    it("throws SENDING_ELSEWHERE if a process without the current lease changes a transaction [CHAIN-6, STORE-4]", async () => {
      const other = await open();
      const outcome = { hash: id("mined"), succeeded: true, blockNumber: 1n, gasUsed: 1n };
      const before = first().leases.transactions(taken(await first().leases.take(ACCOUNT, claimant("one"), LONG)));
      const row = await before.reserve(request("a"), 7n);
      expect(await before.addAttempt(row, attempt(7n))).to.equal(true);
      const lease = taken(await other.leases.take(ACCOUNT, claimant("two"), { ...LONG, overrule: true }));
      for (const [name, step] of Object.entries({
        reserve: () => before.reserve(request("b"), 7n),
        reserveAt: () => before.reserveAt(request("b"), 9n),
        reassign: () => before.reassign(row, 7n, 0n),
        addAttempt: () => before.addAttempt(row, attempt(7n)),
        keepBlobs: () => before.keepBlobs(row, []),
        settleMined: () => before.settleMined(row, outcome),
        settleAbandoned: () => before.settleAbandoned(row),
        reopen: () => before.reopen(row),
      })) {
        expect(await codeOf(step()), name).to.equal("SENDING_ELSEWHERE");
      }
      const now = other.leases.transactions(lease);
      expect(await now.open(ACCOUNT)).to.deep.equal([{ ...row, status: "pending", attempts: [attempt(7n)] }]);
      expect((await now.reserve(request("b"), 7n)).nonce).to.equal(8n);
      await now.settleMined(row, outcome);
      expect((await before.find(row))?.status).to.equal("mined");
      await other.leases.release(lease);
      expect(await codeOf(now.reserve(request("c"), 7n))).to.equal("SENDING_ELSEWHERE");
    });
  });
}
