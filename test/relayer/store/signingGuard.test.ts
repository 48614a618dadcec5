import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Interface } from "ethers";
import { join } from "node:path";
import type { LaneEnds } from "../../../protocol/crosschain/hashChain";
import type { Header, Rotation, Target } from "../../../protocol/crosschain/header";
import { sortSigners } from "../../../protocol/crosschain/quorum";
import { RelayerError } from "../../../runtime/errors";
import type { AttestationSigner } from "../../../runtime/ports";
import { Store } from "../../../relayer/store/store";
import { operationCount } from "../../support/operationCount";
import { Random } from "../../support/random";
import { temporaryFolder } from "../../support/temporaryFolder";
import {
  LANE,
  RENEW_AFTER,
  deployPublished,
  hash,
  header,
  signedHeader,
  signedRotation,
  type RegistryFixture,
} from "../../support/contracts/validators";
import { KeySigner } from "../../../runtime/config/keystore";

const PAIRS = operationCount(200);
const SOURCES = [56n, 9_700n];
const SOURCE_GATEWAYS = ["0x00000000000000000000000000000000000000A1", "0x00000000000000000000000000000000000000A2"];

const textOf = (pair: unknown): string =>
  JSON.stringify(pair, (_, value: unknown) => (typeof value === "bigint" ? `${value}` : value));

/** Two epochs, both with the same members. */
async function deployTwoEpochs(): Promise<RegistryFixture> {
  const fixture = await deployPublished();
  await time.increase(RENEW_AFTER);
  await fixture.registry.publishEpoch();
  return fixture;
}

/** True if the store allows `sign` for the first and then for the second statement. */
async function allows<Statement>(
  pair: readonly [Statement, Statement],
  sign: (store: Store, statement: Statement) => Promise<unknown>,
): Promise<boolean> {
  const store = await Store.open({ sqlite: ":memory:" });
  try {
    await sign(store, pair[0]);
    await sign(store, pair[1]);
    return true;
  } catch (error) {
    if (error instanceof RelayerError && error.code === "SIGNING_CONFLICT") return false;
    throw error;
  } finally {
    await store.close();
  }
}

describe("Relayer Store: slashing protection compared with the Slashing contract", () => {
  const member = ({ members }: RegistryFixture) => {
    const [first] = members;
    if (first === undefined) throw new Error("there is no member");
    return first;
  };
  const signerOf = (fixture: RegistryFixture): AttestationSigner => new KeySigner(member(fixture).key.privateKey);

  /** True if any of these calls would slash; a rejected proof reverts with an error of the contract. */
  async function slashes(errors: Interface, proofs: readonly (() => Promise<unknown>)[]): Promise<boolean> {
    for (const prove of proofs) {
      try {
        await prove();
        return true;
      } catch (error) {
        const data = error instanceof Error && "data" in error ? `${String(error.data)}` : "0x";
        if (errors.parseError(data) === null) throw error;
      }
    }
    return false;
  }

  it("refuses to sign exactly the pairs of lane headers that the contract slashes, for any source gateway [STORE-2]", async () => {
    const fixture = await loadFixture(deployTwoEpochs);
    const { slashing, home } = fixture;
    const { key } = member(fixture);
    const signer = signerOf(fixture);
    const targets = [LANE, home, { ...LANE, gateway: home.gateway }];
    const random = new Random(3);
    interface Signed {
      readonly lane: LaneEnds;
      readonly target: Target;
      readonly header: Header;
    }
    const statement = (): Signed => {
      const target = random.below(4) === 0 ? random.pick(targets) : LANE;
      const source = random.below(4) === 0 ? random.pick(SOURCES) : 56n;
      const lane = {
        sourceChainId: source,
        sourceGateway: random.pick(SOURCE_GATEWAYS),
        targetChainId: target.chainId,
        targetGateway: target.gateway,
      };
      const signed = {
        source,
        sourceBlock: random.pick([400n, 404n, 408n]),
        epoch: random.pick([1n, 1n, 2n]),
        toSeq: random.pick([0n, 7n, 8n]),
        acc: hash(random.pick(["11", "33"])),
        ackSeq: random.pick([0n, 3n, 4n]),
        resAcc: hash(random.pick(["22", "44"])),
      };
      return { lane, target, header: signed };
    };

    const seen = { allowed: 0, rejected: 0 };
    for (let count = 0; count < PAIRS; count++) {
      const pair = [statement(), statement()] as const;
      const isAllowed = await allows(pair, (store, { lane, header }) => store.attestations.sign(lane, header, signer));
      const [first, second] = pair.map(({ header, target }) => signedHeader(key, header, target));
      const isSlashed = await slashes(
        slashing.interface,
        targets.flatMap((target) =>
          (["proveMessages", "proveResults", "proveBlock"] as const).map(
            (name) => () => slashing[name].staticCall(target, first!, second!),
          ),
        ),
      );
      expect(isAllowed, textOf(pair)).to.equal(!isSlashed);
      seen[isAllowed ? "allowed" : "rejected"] += 1;
    }
    expect(Math.min(seen.allowed, seen.rejected)).to.be.greaterThan(PAIRS / 10);
  });

  it("refuses to sign exactly the pairs of signer set rotations that the contract slashes [STORE-2]", async () => {
    const fixture = await loadFixture(deployTwoEpochs);
    const { slashing, home, members } = fixture;
    const { key } = member(fixture);
    const signer = signerOf(fixture);
    const targets = [LANE, { ...LANE, gateway: home.gateway }];
    const sets = [5, 4].map((count) => sortSigners(members.slice(0, count).map((each) => each.key.address)));
    const random = new Random(4);
    const statement = (): { readonly target: Target; readonly rotation: Rotation } => ({
      target: random.pick(targets),
      rotation: {
        epoch: random.pick([3n, 4n]),
        validUntil: random.pick([2_000_000_000n, 2_000_000_001n]),
        signers: random.pick(sets),
      },
    });

    const seen = { allowed: 0, rejected: 0 };
    for (let count = 0; count < PAIRS; count++) {
      const pair = [statement(), statement()] as const;
      const isAllowed = await allows(pair, (store, { target, rotation }) =>
        store.attestations.signRotation(target, rotation, signer),
      );
      const [first, second] = pair.map(({ rotation, target }) => signedRotation(key, rotation, target));
      const isSlashed = await slashes(
        slashing.interface,
        targets.map((target) => () => slashing.proveRotations.staticCall(target, first!, second!)),
      );
      expect(isAllowed, textOf(pair)).to.equal(!isSlashed);
      seen[isAllowed ? "allowed" : "rejected"] += 1;
    }
    expect(Math.min(seen.allowed, seen.rejected)).to.be.greaterThan(PAIRS / 10);
  });

  it("throws SIGNING_CONFLICT instead of signing a slashable lane header after the source gateway is redeployed", async () => {
    const fixture = await loadFixture(deployTwoEpochs);
    const { home } = fixture;
    const signer = signerOf(fixture);
    const store = await Store.open({ sqlite: join(temporaryFolder("signing-guard-"), "relayer.sqlite") });
    try {
      const [lane, anew] = SOURCE_GATEWAYS.map((sourceGateway) => ({
        sourceChainId: 56n,
        sourceGateway,
        targetChainId: home.chainId,
        targetGateway: home.gateway,
      })) as [LaneEnds, LaneEnds];
      await store.attestations.sign(lane, header({ source: 56n }), signer);
      const error = await store.attestations
        .sign(anew, header({ source: 56n, sourceBlock: 800n, acc: hash("33") }), signer)
        .catch((thrown: unknown) => thrown);
      expect(error).to.be.instanceOf(RelayerError);
      expect(error).to.include({ code: "SIGNING_CONFLICT", alert: true });
      expect((error as RelayerError).context).to.include({ signedGateway: SOURCE_GATEWAYS[0], kind: "to_seq" });
    } finally {
      await store.close();
    }
  });
});
