import { expect } from "chai";
import { SigningKey, getBytes, hexlify, id, keccak256, toBeHex } from "ethers";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { Ledger } from "../../../../protocol/layer2/ledger/ledger";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { KnownSigners } from "../../../../relayer/layer2/signatures/knownSigners";
import { createLedgerCrypto } from "../../../../relayer/layer2/signatures/ledgerCrypto";
import { sharedRecovery } from "../../../../relayer/layer2/signatures/sharedRecovery";
import type { SignatureItem, SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { SignatureWorkers } from "../../../../relayer/layer2/signatures/signatureWorkers";
import { SignersAhead } from "../../../../relayer/layer2/signatures/signersAhead";
import { crypto as slow, digests, player, run, segmentOf, sign } from "../../../support/layer2/ledger";

const ORDER = 0xfffffffffffffffffffffffffffffffebaaedce6af48a03bbfd25e8cd0364141n;

function itemOf(number: number, key: SigningKey = player(number % 6).key): SignatureItem {
  const digest = getBytes(id(`message ${number}`));
  return { digest, signature: getBytes(key.sign(digest).compactSerialized) };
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
    const { ofSequencer, ofFollower } = sharedRecovery({ recover }, new KnownSigners(crypto));
    const own = [itemOf(0), itemOf(1), broken()[0] as SignatureItem].map((item, i) =>
      i < 2 ? item : { ...item, digest: itemOf(2).digest },
    );
    await ofSequencer.recover(own);
    const [foreign, otherKey] = [itemOf(3), itemOf(1, player(4).key)];
    const found = await ofFollower.recover([foreign, own[0]!, otherKey, own[2]!]);
    expect(readable(found)).to.deep.equal([...[3, 0, 4].map((number) => hexlify(player(number).address)), undefined]);
    expect(asked).to.deep.equal([...own, foreign, otherKey]);
  });

  it("recovers a segment's signers ahead, each by its own nonces", async () => {
    const ledger = new Ledger(slow);
    const deposit = (to: Uint8Array) =>
      ({ kind: "Deposit", queuedAt: 0n, to, balance: 0, asset: 0, amount: 9n }) as const;
    run(ledger, segmentOf(2), [deposit(player(0).address), deposit(player(1).address)]);
    const byOwner = { kind: "Transfer", from: 2, to: 4, amount: 1n } as const;
    const byKey = { ...byOwner, signerSlot: 1 };
    const signed = (transaction: Transaction, who: number, nonce: bigint) =>
      [transaction, sign(player(who).key, transaction, nonce, ledger)] as const;
    const body = segmentOf(0, ...[0n, 1n].flatMap((nonce) => [signed(byOwner, 0, nonce), signed(byKey, 7, nonce)]));
    const found: (Uint8Array | undefined)[] = [];
    const recover: SignatureRecovery["recover"] = async (items) => {
      found.push(...items.map(({ digest, signature }) => slow.recover(digest, signature)));
      return found;
    };
    await new SignersAhead(ledger, digests, { recover }, new KnownSigners(slow)).ask([body]);
    expect(readable(found)).to.deep.equal([0, 7, 0, 7].map((who) => hexlify(player(who).address)));
  });

  it("recovers no signers ahead beyond a segment's sixteenth transaction", async () => {
    const ledger = new Ledger(slow);
    const to = player(0).address;
    run(ledger, segmentOf(1), [{ kind: "Deposit", queuedAt: 0n, to, balance: 0, asset: 0, amount: 9n }]);
    const signed = [{ kind: "RevokeKey", account: 1, slot: 1 }, itemOf(0).signature] as const;
    // The longest body that layer 1 accepts holds 85 of them.
    const body = segmentOf(0, ...Array.from({ length: 85 }, () => signed));
    const signers = new KnownSigners(slow);
    await new SignersAhead(ledger, digests, { recover: async (items) => items.map(() => to) }, signers).ask([body]);
    expect(signers.size).to.equal(16);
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
