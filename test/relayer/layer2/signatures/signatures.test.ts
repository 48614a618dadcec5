import { expect } from "chai";
import { SigningKey, getBytes, hexlify, id, keccak256, toBeHex } from "ethers";
import type { LedgerCrypto } from "../../../../protocol/layer2/crypto";
import { AssumedSignatures } from "../../../../relayer/layer2/signatures/assumedSignatures";
import { KnownSigners } from "../../../../relayer/layer2/signatures/knownSigners";
import { createLedgerCrypto } from "../../../../relayer/layer2/signatures/ledgerCrypto";
import { sharedRecovery } from "../../../../relayer/layer2/signatures/sharedRecovery";
import type { SignatureItem, SignatureRecovery } from "../../../../relayer/layer2/signatures/signatureBatch";
import { SignatureWorkers } from "../../../../relayer/layer2/signatures/signatureWorkers";
import { warnOfSlowRecovery } from "../../../../relayer/layer2/speed/slowRecoveryWarning";
import { createLog } from "../../../../runtime/log/log";
import { errorOf } from "../../../support/expectError";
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

describe("L2 signature recovery", () => {
  for (const native of [true, false]) {
    it(`recovers the same signers as ethers from valid and malformed signatures, ${native ? "natively" : "in JavaScript"}`, async () => {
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

  it("lets the follower reuse a signer that the sequencer has recovered, but only for the same digest and signature", async () => {
    const crypto = await createLedgerCrypto();
    const asked: SignatureItem[] = [];
    const recover: SignatureRecovery["recover"] = async (items) => {
      asked.push(...items);
      return items.map(({ digest, signature }) => crypto.recover(digest, signature));
    };
    const { ofSequencer, ofFollower } = sharedRecovery({ recover }, { recover }, new KnownSigners(crypto));
    const own = [itemOf(0), itemOf(1), broken()[0] as SignatureItem].map((item, i) =>
      i < 2 ? item : { ...item, digest: itemOf(2).digest },
    );
    await ofSequencer.recover(own);
    const move = itemOf(5);
    ofSequencer.remember?.(move, crypto.recover(move.digest, move.signature));
    const foreign = itemOf(3);
    const otherKey = itemOf(1, player(4).key);
    const found = await ofFollower.recover([foreign, own[0]!, otherKey, move, own[2]!]);
    expect(readable(found)).to.deep.equal([
      ...[3, 0, 4, 5].map((number) => hexlify(player(number).address)),
      undefined,
    ]);
    expect(asked).to.deep.equal([...own, foreign, otherKey]);
  });

  describe("AssumedSignatures, which verifies signatures in background jobs while execution assumes they are valid", () => {
    /** Enough signatures for two full jobs and a partial one. */
    const COUNT = 70;
    let items: readonly SignatureItem[];
    let recovery: SignatureRecovery;

    before(async () => {
      items = Array.from({ length: COUNT }, (_, number) => itemOf(number));
      const { recover } = await createLedgerCrypto();
      recovery = { recover: async (some) => some.map(({ digest, signature }) => recover(digest, signature)) };
    });

    function assuming(some: readonly SignatureItem[], verifier = recovery): AssumedSignatures {
      const assumed = new AssumedSignatures(verifier);
      const signers = Array.from({ length: 6 }, (_, number) => player(number).address);
      for (const [number, { digest, signature }] of some.entries()) {
        assumed.assume(digest, signature, signers[number % 6]!);
      }
      return assumed;
    }

    it("resolves to true if every signature belongs to its assumed signer", async () => {
      for (const count of [0, 1, 32, 33, COUNT]) {
        expect(await assuming(items.slice(0, count)).areValid(), `${count}`).to.equal(true);
      }
    });

    it("resolves to false if a signature in any job is by another signer or is malformed [WORK-5]", async () => {
      for (const at of [0, 31, 32, 63, 64, COUNT - 1]) {
        for (const wrong of [itemOf(at + 1), broken()[0]!]) {
          expect(await assuming(items.with(at, wrong)).areValid(), `${at}`).to.equal(false);
        }
      }
    });

    it("resolves to false if a job returns too few signers [WORK-5]", async () => {
      const short: SignatureRecovery = { recover: (some) => recovery.recover(some.slice(0, -1)) };
      expect(await assuming(items, short).areValid()).to.equal(false);
    });

    it("rejects if a job has failed before it is awaited [WORK-5]", async () => {
      const failure = new Error("the thread has ended");
      const assumed = assuming(items.slice(0, 32), { recover: () => Promise.reject(failure) });
      await new Promise((resolve) => setImmediate(resolve));
      expect(await errorOf(assumed.areValid(), Error)).to.equal(failure);
    });
  });

  it("logs a warning only if the native secp256k1 library is missing", () => {
    const lines: string[] = [];
    const log = createLog({ operator: "test", level: "warn" }, { write: (line: string) => void lines.push(line) });
    warnOfSlowRecovery(log, true);
    expect(lines).to.deep.equal([]);
    warnOfSlowRecovery(log, false);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.contain("secp256k1");
  });

  it("computes the same keccak256 hashes as ethers", async () => {
    const { keccak256: fast } = await createLedgerCrypto();
    for (const length of [0, 1, 64, 135, 136, 137, 1_000]) {
      const bytes = Uint8Array.from({ length }, (_, i) => i & 255);
      expect(hexlify(fast(bytes))).to.equal(keccak256(bytes));
    }
  });

  it("returns signers from worker threads in request order, with undefined for a malformed signature", async () => {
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

  it("rejects pending and new requests once the worker threads are closed", async () => {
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

  it("removes a signer from the cache once it is used, and runs ecrecover if a signature is not in the cache", () => {
    let asked = 0;
    const counting: LedgerCrypto = {
      ...slow,
      recover: (...given) => {
        asked++;
        return slow.recover(...given);
      },
    };
    const signers = new KnownSigners(counting, 2);
    const first = itemOf(0);
    const second = itemOf(1);
    const third = itemOf(2);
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
