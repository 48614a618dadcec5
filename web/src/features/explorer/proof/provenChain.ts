import { keccak256 } from "ethers";
import * as z from "zod";
import { proveAccount, type ProvenAccount } from "../../../../../protocol/proofs/accountProof";
import { hashesTo, type RpcHeader } from "../../../../../protocol/proofs/blockHeader";
import { isBsc, isLocalChain } from "../../../../../protocol/chains";
import type { Anchor } from "../../../../../protocol/api/indexerApi";
import { InvalidProof } from "../../../../../protocol/proofs/merkleTrie";
import { Lie, Unavailable, check, parsed, type Prover } from "./proof";
import { votedHeader } from "./votedHeader";
import { t } from "../../../ui/language";

/** Maximum number of times to pause while waiting for a block that is not available yet. */
const PAUSES = 40;

/**
 * Maximum age of a block used for verification, in seconds. An older block is rejected, because a message may have
 * arrived or a batch may have been dropped since. Chains with validator votes finalize a block in seconds, while others
 * take up to half an hour.
 */
const OLD_SECONDS = { withVotes: 600, without: 3_600 } as const;

const nodes = z.array(z.string().regex(/^0x[0-9a-f]*$/i));
const proofSchema = z.object({ accountProof: nodes, storageProof: z.array(z.object({ proof: nodes })) });
/** A loose schema for a block header. It is sufficient because hashing the header verifies each of its fields. */
const headerSchema = z.record(z.string(), z.unknown()).nullable();

/** A chain's state at one block; each value is proven against that block's header. */
export interface ProvenChain extends Anchor {
  /** The block's timestamp, in Unix seconds. */
  readonly time: number;
  /** True if the block itself was verified, and not merely reported by the server. */
  readonly isProven: boolean;
  storage(account: string, slots: readonly string[]): Promise<readonly bigint[]>;
  code(account: string): Promise<string>;
}

const quantity = (number: number): string => `0x${number.toString(16)}`;

/**
 * Verifies the block that an `Anchor` refers to against its validators' votes, and returns a reader for its proven
 * state. If the chain has no such votes, it reports the block as an unverified assumption.
 */
export async function proveChain(prover: Prover, given: Anchor): Promise<ProvenChain> {
  const anchor = ownAnchor(prover, given);
  const { chainId, name, block, votes } = anchor;
  const rpc = async <Value>(result: z.ZodType<Value>, method: string, ...params: unknown[]): Promise<Value> =>
    parsed(z.object({ result }), await prover.ask(`/chains/${chainId}/rpc`, { method, params })).result;
  const headerAt = async (number: number): Promise<RpcHeader> => {
    for (let pauses = 0; pauses < PAUSES; pauses++) {
      const header = await rpc(headerSchema, "eth_getBlockByNumber", quantity(number), false);
      check(
        header === null || Number(header.number) === number,
        "block",
        t("The server returned the wrong block for number {number} on {name}.", { name, number }),
      );
      if (header !== null) return header;
      await prover.pause();
    }
    throw new Unavailable(t("Timed out waiting for block {number} on {name}.", { number, name }));
  };
  const hasVotes = isBsc(BigInt(chainId)) || chainId in prover.trust.validators;
  check(votes !== undefined || !hasVotes, "votes", t("The server withheld the validator votes for {name}.", { name }));
  check(
    votes === undefined || hasVotes || isLocalChain(BigInt(chainId)),
    "votes",
    t("The server returned votes for chain {chainId}, which has none.", { chainId }),
  );
  const header =
    votes === undefined ? await headerAt(block) : await votedHeader(prover, { ...anchor, votes }, headerAt);
  if (votes === undefined) takeAtWord(prover, anchor, header);
  requireRecent(prover, anchor, Number(header.timestamp));
  const account = async (address: string, slots: readonly string[]): Promise<ProvenAccount> => {
    const { accountProof, storageProof } = await rpc(proofSchema, "eth_getProof", address, slots, quantity(block));
    try {
      return proveAccount(String(header.stateRoot), address, slots, {
        account: accountProof,
        storage: storageProof.flatMap(({ proof }) => proof),
      });
    } catch (error) {
      throw error instanceof InvalidProof
        ? new Lie(
            "storage",
            t("The storage of {address} does not match block {block} on {name}.", { address, block, name }),
          )
        : error;
    }
  };
  return {
    ...anchor,
    time: Number(header.timestamp),
    isProven: votes !== undefined && prover.trust.validators[chainId]?.isCompared === true,
    storage: async (address, slots) => (await account(address, slots)).values,
    async code(address) {
      const [{ codeHash }, code] = await Promise.all([
        account(address, []),
        rpc(z.string(), "eth_getCode", address, "latest"),
      ]);
      check(
        keccak256(code) === codeHash,
        "storage",
        t("The code of {address} does not match the code on {name}.", { address, name }),
      );
      return code;
    },
  };
}

/**
 * Accepts a block that only the server vouches for. It checks that the header matches its hash, and reports the block
 * as unverified.
 */
function takeAtWord(prover: Prover, { name, block }: Anchor, header: RpcHeader): void {
  check(
    hashesTo(header, String(header.hash)),
    "block",
    t("Block {block} on {name} does not match its hash.", { block, name }),
  );
  prover.report({
    kind: "trusted",
    text: t(
      "{name} has no validator votes that a browser can check. The hash of block {block}, {hash}, is reported by the server and not verified.",
      { name, block, hash: String(header.hash) },
    ),
  });
}

/**
 * Rebuilds an `Anchor` so that only its block number and votes come from the indexer. The other fields come from the
 * site's configuration.
 */
function ownAnchor({ site }: Prover, { chainId, gateway, block, votes }: Anchor): Anchor {
  const chain = site.chains.find((each) => each.chainId === chainId);
  check(
    chain !== undefined,
    "subject",
    t("The server returned data for chain {chainId}, which this site does not support.", { chainId }),
  );
  check(
    chain.gateway.toLowerCase() === gateway,
    "subject",
    t("The server returned the wrong gateway for {name}.", { name: chain.name }),
  );
  return { chainId, name: chain.name, gateway, hasRegistry: chainId === site.chainId, block, votes };
}

function requireRecent({ now }: Prover, { name, block, votes }: Anchor, time: number): void {
  if (now - time <= (votes === undefined ? OLD_SECONDS.without : OLD_SECONDS.withVotes)) return;
  throw new Unavailable(
    t(
      "The server returned block {block} on {name}, which is {minutes} minutes old by this device’s clock. That is too old to prove the current state.",
      { block, name, minutes: Math.floor((now - time) / 60) },
    ),
  );
}

/**
 * Fetches verification data ("hints") from the indexer and verifies the chains that it refers to. Catching up on days
 * of validator set changes takes longer than nodes keep a block's state, so in that case it fetches fresh data
 * afterwards and verifies again.
 */
export async function withChains<Hints>(
  prover: Prover,
  path: string,
  schema: z.ZodType<Hints>,
  anchorsOf: (hints: Hints) => readonly Anchor[],
) {
  const prove = (hints: Hints, by: Prover) => {
    const anchors = anchorsOf(hints);
    // Verifying a chain twice would replace its trusted validators, and only one of the two sets is shown for
    // confirmation.
    const areDistinct = new Set(anchors.map(({ chainId }) => chainId)).size === anchors.length;
    check(areDistinct, "subject", t("The server returned the same chain twice."));
    return Promise.all(anchors.map((anchor) => proveChain(by, anchor)));
  };
  let hints = parsed(schema, await prover.ask(path));
  const isFar = ({ chainId, votes }: Anchor): boolean =>
    votes !== undefined && votes.number - (prover.trust.validators[chainId]?.number ?? Infinity) > votes.epochLength;
  if (!anchorsOf(hints).some(isFar)) return { hints, chains: await prove(hints, prover) };
  await prove(hints, {
    ...prover,
    report: (finding) => ["start", "progress"].includes(finding.kind) && prover.report(finding),
  });
  hints = parsed(schema, await prover.ask(path));
  return {
    hints,
    chains: await prove(hints, {
      ...prover,
      report: (finding) => !(finding.kind === "start" && finding.isRemembered) && prover.report(finding),
    }),
  };
}
