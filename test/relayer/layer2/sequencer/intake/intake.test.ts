import { expect } from "chai";
import type { LeafOf } from "../../../../../protocol/layer2/ledger/leaves";
import { KnownSigners } from "../../../../../relayer/layer2/signatures/knownSigners";
import { Intake, type Candidate, type IntakeDeps } from "../../../../../relayer/layer2/sequencer/intake/intake";
import { Mempool } from "../../../../../relayer/layer2/sequencer/intake/mempool";
import { Quotas } from "../../../../../relayer/layer2/sequencer/quotas/quotas";
import { Reservations } from "../../../../../relayer/layer2/sequencer/quotas/reservations";
import { crypto, digests, player } from "../../../../support/layer2/ledger";
import { OPTIONS, signed } from "../../../../support/layer2/sequencer";
import { until } from "../../../../support/until";

/** Returns an intake whose state has one account, at leaf 1. */
function intakeOf(account: () => LeafOf<"Account">, recover: IntakeDeps["recovery"]["recover"]) {
  const mempool = new Mempool<Candidate>(OPTIONS.mempool);
  const allows = { allows: () => true };
  const leaf = (index: number) => (index === 1 ? account() : undefined);
  const { rates } = OPTIONS.work;
  const state = { leaf, reservations: new Reservations(leaf, rates) };
  const intake = new Intake({
    inFlight: { track: (result) => result },
    crypto,
    digests,
    mempool,
    rates,
    searches: allows,
    recoveries: allows,
    signers: new KnownSigners(crypto),
    recovery: { recover },
    quotas: new Quotas(OPTIONS.quotas, { monotonic: () => 0 }, { isOnReserve: () => false }),
    shares: { ofOwner: () => [], ofGame: () => [] },
    sponsored: new Set(),
    pending: () => state,
    receiptOf: () => undefined,
    closed: () => undefined,
    drop: () => undefined,
    onWaiting: () => undefined,
  });
  return { intake, mempool };
}

describe("Sequencer Intake: transaction admission", () => {
  it("computes an account's next nonce correctly while a transaction is executed but its result is not yet reported", async () => {
    let account: LeafOf<"Account"> = { kind: "Account", owner: player(0).address, nonce: 0n, keys: [] };
    const { intake, mempool } = intakeOf(
      () => account,
      async (items) => items.map((item) => crypto.recover(item.digest, item.signature)),
    );
    const submit = (nonce: bigint) =>
      intake.submit(`client ${nonce}`, [signed({ kind: "OpenBalance", account: 1, asset: 0 }, 0, nonce)]);
    /** Lets a submission come to the mempool, or be rejected. */
    const admitted = async (nonce: bigint): Promise<Candidate | undefined> => {
      let isAnswered = false;
      const answered = submit(nonce).then(() => {
        isAnswered = true;
      });
      await Promise.race([
        answered,
        until("the submission is admitted or rejected", () => isAnswered || mempool.length > 0),
      ]);
      return isAnswered ? undefined : mempool.next();
    };
    const first = await admitted(0n);
    account = { ...account, nonce: 1n };
    expect(intake.nextNonce("1/0", account.nonce)).to.equal(1n);
    const second = await admitted(1n);
    expect(second).to.not.equal(undefined);
    first?.executed(true);
    expect(intake.nextNonce("1/0", account.nonce)).to.equal(2n);
    second?.executed(false);
    expect(intake.nextNonce("1/0", account.nonce)).to.equal(1n);
  });

  it("admits a seated player's transaction while the signature workers are busy with another client at the same IP address [SEAT-2]", () => {
    const account: LeafOf<"Account"> = { kind: "Account", owner: player(0).address, nonce: 0n, keys: [] };
    const { intake, mempool } = intakeOf(
      () => account,
      () => new Promise(() => undefined),
    );
    const bytes = signed({ kind: "OpenBalance", account: 1, asset: 0 }, 0, 0n);
    for (const id of ["school", "seat:1/a"]) void intake.submit("school", [bytes], id);
    expect([mempool.length, mempool.next()?.line]).to.deep.equal([1, "seat:1/a"]);
  });
});
