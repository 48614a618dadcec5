import { expect } from "chai";
import { SigningKey, getBytes, hexlify, id, keccak256, toBeHex } from "ethers";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { KnownSigners } from "../../../../relayer/layer2/signatures/knownSigners";
import { createLedgerCrypto } from "../../../../relayer/layer2/signatures/ledgerCrypto";
import { RecoveryThread } from "../../../../relayer/layer2/signatures/recoveryThread";
import { sharedRecovery } from "../../../../relayer/layer2/signatures/sharedRecovery";
import type { SignatureItem, SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { SignatureWorkers } from "../../../../relayer/layer2/signatures/signatureWorkers";
import { player, referenceCrypto as slow } from "../../../support/layer2/ledger";
import { signCompact } from "../../../support/signCompact";

const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

function itemOf(number: number, key: SigningKey = player(number % 6).key): SignatureItem {
  const digest = getBytes(id(`message ${number}`));
  return { digest, signature: getBytes(signCompact(key, digest)) };
}

/** Signatures from which no signer, or another signer, can be recovered. */
function broken(): readonly SignatureItem[] {
  const { digest, signature } = itemOf(0);
  const withWords = (r: bigint, s: bigint): SignatureItem => {
    return { digest, signature: getBytes(`0x${toBeHex(r, 32).slice(2)}${toBeHex(s, 32).slice(2)}`) };
  };
  const r = BigInt(hexlify(signature.slice(0, 32)));
  const s = BigInt(hexlify(signature.slice(32))) & ((1n << 255n) - 1n);
  const half = ORDER / 2n;
  return [
    withWords(0n, s),
    withWords(r, 0n),
    withWords(ORDER, s),
    withWords(ORDER + 5n, s),
    withWords(5n, s),
    withWords(r, half),
    withWords(r, half + 1n),
    withWords(r, ORDER - s),
    withWords(r, (1n << 255n) - 1n),
    withWords((1n << 256n) - 1n, (1n << 256n) - 1n),
  ];
}

const readable = (addresses: readonly (Uint8Array | undefined)[]): (string | undefined)[] =>
  addresses.map((address) => address && hexlify(address));

describe("signatures of the ledger", () => {
  for (const native of [true, false]) {
    it(`recovers what ethers recovers, ${native ? "natively" : "in JavaScript"}`, async () => {
      const { recover } = await createLedgerCrypto(native);
      const items = [...Array.from({ length: 12 }, (_, number) => itemOf(number)), ...broken()];
      const expected = items.map(({ digest, signature }) => slow.recover(digest, signature));
      expect(readable(items.map(({ digest, signature }) => recover(digest, signature)))).to.deep.equal(
        readable(expected),
      );
      // Only two of the broken signatures recover to a signer, and to a wrong one.
      const known = broken().map(({ digest, signature }) => recover(digest, signature) !== undefined);
      expect(known).to.deep.equal([false, false, false, false, false, true, false, true, false, false]);
      expect(hexlify(recover(items[3]!.digest, items[3]!.signature)!)).to.equal(hexlify(player(3).address));
      expect(recover(items[0]!.digest, items[0]!.signature.subarray(1))).to.equal(undefined);
    });
  }

  it("recovers for a follower only what its sequencer has not, and reuses no answer for another signature", async () => {
    const crypto = await createLedgerCrypto();
    const asked: SignatureItem[] = [];
    const recover: SignatureRecovery["recover"] = async (items) => {
      asked.push(...items);
      return items.map(({ digest, signature }) => crypto.recover(digest, signature));
    };
    const recoverOne: LedgerCrypto["recover"] = (digest, signature) => {
      asked.push({ digest, signature });
      return crypto.recover(digest, signature);
    };
    const { ofSequencer, ofFollower } = sharedRecovery({ recover }, { recover: recoverOne }, new KnownSigners(crypto));
    const own = [itemOf(0), itemOf(1), broken()[0] as SignatureItem].map((item, i) =>
      i < 2 ? item : { ...item, digest: itemOf(2).digest },
    );
    await ofSequencer.recover(own);
    const [foreign, otherKey] = [itemOf(3), itemOf(1, player(4).key)];
    const found = [foreign, own[0]!, otherKey, own[2]!].map(({ digest, signature }) =>
      ofFollower.recover(digest, signature, () => false),
    );
    expect(readable(found)).to.deep.equal([...[3, 0, 4].map((number) => hexlify(player(number).address)), undefined]);
    expect(asked).to.deep.equal([...own, foreign, otherKey]);
  });

  describe("a recovery thread", () => {
    const items = [...Array.from({ length: 6 }, (_, number) => itemOf(number)), ...broken()];
    const expected = readable(items.map(({ digest, signature }) => slow.recover(digest, signature)));
    let thread: RecoveryThread;
    let ownRecoveries: number;

    before(async () => {
      const { recover } = await createLedgerCrypto();
      thread = new RecoveryThread({ recover: (...given) => (ownRecoveries++, recover(...given)) });
    });
    beforeEach(() => (ownRecoveries = 0));
    after(() => thread.close());

    /** Recovers all items, each while the caller has this many steps of other work. */
    function recoverAll(steps: number): (string | undefined)[] {
      const recover = ({ digest, signature }: SignatureItem, left = steps) =>
        thread.recover(digest, signature, () => left-- > 0);
      return readable(items.map((item) => recover(item)));
    }

    it("does every recovery while the caller has other work", () => {
      expect(recoverAll(5e9)).to.deep.equal(expected);
      expect(ownRecoveries).to.equal(0);
    });

    it("gives the same signers whenever the caller's other work runs out", () => {
      for (let steps = 0; steps < 100_000; steps = 2 * steps + 1) expect(recoverAll(steps)).to.deep.equal(expected);
    });

    it("gives the right signers after the caller's other work has thrown", () => {
      let steps = 0;
      const { digest, signature } = itemOf(9);
      const failing = (): boolean => steps++ === 0 || expect.fail("damaged");
      for (let attempt = 0; attempt < 20; attempt++, steps = 0) {
        try {
          thread.recover(digest, signature, failing);
        } catch {
          // The signature may still be in the mailbox.
        }
        expect(recoverAll(100)).to.deep.equal(expected);
      }
    });

    it("leaves every recovery to the caller once it has ended", async () => {
      await thread.close();
      expect(recoverAll(100)).to.deep.equal(expected);
      expect(ownRecoveries).to.equal(items.length);
    });
  });

  it("hashes what ethers hashes", async () => {
    const { keccak256: fast } = await createLedgerCrypto();
    for (const length of [0, 1, 64, 135, 136, 137, 1_000]) {
      const bytes = Uint8Array.from({ length }, (_, i) => i & 255);
      expect(hexlify(fast(bytes))).to.equal(keccak256(bytes));
    }
  });

  it("recovers in threads, in the order of what was asked, the malformed among it", async () => {
    const workers = SignatureWorkers.start(2);
    try {
      const items = Array.from({ length: 400 }, (_, number) => (number % 50 === 7 ? broken()[6]! : itemOf(number)));
      const { recover } = await createLedgerCrypto();
      const expected = items.map(({ digest, signature }) => recover(digest, signature));
      expect(readable(await workers.recover(items))).to.deep.equal(readable(expected));
      expect(expected[7]).to.equal(undefined);
      expect(await workers.recover([])).to.deep.equal([]);
    } finally {
      await workers.close();
    }
  });

  it("rejects what is asked of threads that have ended", async () => {
    const workers = SignatureWorkers.start(1);
    const asked = workers.recover([itemOf(1)]).then(
      () => "answered",
      () => "rejected",
    );
    await workers.close();
    expect(await asked).to.equal("rejected");
    const again = await workers.recover([itemOf(1)]).then(
      () => "answered",
      () => "rejected",
    );
    expect(again).to.equal("rejected");
  });

  it("answers from what is known once, and recovers itself where the signature is another", () => {
    let asked = 0;
    const counting: LedgerCrypto = { ...slow, recover: (...given) => (asked++, slow.recover(...given)) };
    const signers = new KnownSigners(counting, 2);
    const [first, second, third] = [itemOf(0), itemOf(1), itemOf(2)] as const;
    const stranger = player(5).address;
    signers.learn([first, second], [stranger, undefined]);
    expect(signers.recover(first.digest, second.signature)).not.to.equal(stranger);
    expect([asked, signers.size]).to.deep.equal([1, 2]);
    expect(signers.recover(first.digest, first.signature)).to.equal(stranger);
    expect(signers.recover(second.digest, second.signature)).to.equal(undefined);
    expect([asked, signers.size]).to.deep.equal([1, 0]);
    expect(hexlify(signers.recover(first.digest, first.signature)!)).to.equal(hexlify(player(0).address));
    expect(asked).to.equal(2);

    signers.learn([first, second, third], [stranger, stranger, stranger]);
    expect(signers.size).to.equal(2);
    expect(hexlify(signers.recover(first.digest, first.signature)!)).to.equal(hexlify(player(0).address));
  });
});
