import { join } from "node:path";
import { expect } from "chai";
import { id } from "ethers";
import { targetOf } from "../../../relayer/cassini/lane";
import { Store } from "../../../relayer/store/store";
import { RemoteKey } from "../../../runtime/signers/remoteKey";
import { codeOf } from "../../support/failures";
import { epochOf, walletOf } from "../../support/scenes/operators";
import { startRemoteSigner, type RemoteSigner } from "../../support/scenes/signerStub";
import { LANE, headerAt } from "../../support/store/storeSamples";
import { temporaryFolder } from "../../support/temporaryFolder";
import { until } from "../../support/until";

const ROLLUP = { chainId: 31_337n, rollup: LANE.sourceGateway };
const OWN = { own: true, limit: 9 };

/** How to sign each kind of statement, always for the same position, and how to list the signatures that are served. */
const STATEMENTS = {
  "lane header [STORE-2]": {
    sign: (store: Store, key: RemoteKey, content: string) =>
      store.attestations.sign(LANE, headerAt(10n, 3n, id(content)), key),
    served: (store: Store) => store.attestations.bySigner(LANE, undefined, 0n, 9),
  },
  "signer set rotation [STORE-2]": {
    sign: (store: Store, key: RemoteKey, content: string) =>
      store.attestations.signRotation(targetOf(LANE), epochOf(2n, [content]), key),
    served: (store: Store) => store.attestations.rotations(targetOf(LANE), 0n, OWN),
  },
  "batch certificate [STORE-5]": {
    sign: (store: Store, key: RemoteKey, content: string) =>
      store.rollup.sign(ROLLUP, { batchHash: id(content), number: 5n, epoch: 1n }, key),
    served: (store: Store) => store.rollup.certificates(ROLLUP, 0n, OWN),
  },
};

for (const [kind, { sign, served }] of Object.entries(STATEMENTS)) {
  describe(`Slashing protection with a remote signer, for a ${kind}`, () => {
    let signer: RemoteSigner;
    let store: Store;
    let sqlite: string;

    beforeEach(async () => {
      sqlite = join(temporaryFolder("sign-once-"), "relayer.sqlite");
      signer = await startRemoteSigner(walletOf("alice"));
      store = await Store.open({ sqlite });
    });
    afterEach(() => Promise.all([signer.stop(), store.close()]));

    const untilRequests = (count: number) =>
      until(`the signer has received ${count} requests`, () => signer.requests === count);

    /** Checks that other content is rejected without a request, and that the first content is signed and served once. */
    async function expectOnlyFirstContent(): Promise<void> {
      const { requests } = signer;
      expect([await codeOf(sign(store, signer.key, "second")), signer.requests]).to.deep.equal([
        "SIGNING_CONFLICT",
        requests,
      ]);
      expect(await served(store)).to.deep.equal([]);
      const { signature } = await sign(store, signer.key, "first");
      expect((await sign(store, signer.key, "first")).signature).to.equal(signature);
      expect([(await served(store)).length, signer.requests]).to.deep.equal([1, requests + 1]);
    }

    it("rejects conflicting content after a signing request timed out and its response arrived late", async () => {
      const impatient = new RemoteKey({ ...signer.source, timeoutMs: 100 });
      const release = signer.hold();
      // On a busy machine, a request can time out before it has reached the signer.
      await until("a request reaches the signer", async () => {
        expect(await codeOf(sign(store, impatient, "first"))).to.equal("SIGNER_UNAVAILABLE");
        return signer.requests > 0;
      });
      release();
      await signer.key.requireListed(new AbortController().signal);
      await expectOnlyFirstContent();
    });

    it("rejects conflicting content after a restart between the signing request and its response", async () => {
      const release = signer.hold();
      const lost = sign(store, signer.key, "first").catch(() => "lost");
      await untilRequests(1);
      await store.close();
      release();
      expect(await lost).to.equal("lost");
      store = await Store.open({ sqlite });
      await expectOnlyFirstContent();
    });

    it("does not lock the database while the signer works, and stores one signature for two identical requests", async () => {
      const release = signer.hold();
      const both = [sign(store, signer.key, "first"), sign(store, signer.key, "first")];
      await untilRequests(2);
      await store.check();
      expect(await codeOf(sign(store, signer.key, "second"))).to.equal("SIGNING_CONFLICT");
      release();
      await Promise.all(both);
      expect(await served(store)).to.have.length(1);
    });
  });
}
