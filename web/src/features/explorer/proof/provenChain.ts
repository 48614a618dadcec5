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

/** Pauses for which a block that is not there yet is awaited. */
const PAUSES = 40;

/**
 * Age in seconds from which a block is refused: since then a message may have arrived, or a batch been dropped. Votes make
 * a block final in seconds; other chains take up to half an hour.
 */
const OLD_SECONDS = { withVotes: 600, without: 3_600 } as const;

const nodes = z.array(z.string().regex(/^0x[0-9a-f]*$/i));
const proofSchema = z.object({ accountProof: nodes, storageProof: z.array(z.object({ proof: nodes })) });
/** Hashing a header checks each of its fields. */
const headerSchema = z.record(z.string(), z.unknown()).nullable();

/** A chain's state at one block; each value is proven against that block's header. */
export interface ProvenChain extends Anchor {
  /** Unix seconds of the block. */
  readonly time: number;
  /** True if its block does not rest on the server's word. */
  readonly isProven: boolean;
  storage(account: string, slots: readonly string[]): Promise<readonly bigint[]>;
  code(account: string): Promise<string>;
}

const quantity = (number: number): string => `0x${number.toString(16)}`;

/** Proves an anchor's block by its validators' votes, or reports that the chain has none. */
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

/** Reports that only the server names a block, whose header must at least have its hash. */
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

/** Takes only block and votes from the index, and the rest from the site's description. */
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
 * Asks for hints and proves their chains. Following validators over days takes longer than nodes keep a state, so it
 * asks again after that.
 */
export async function withChains<Hints>(
  prover: Prover,
  path: string,
  schema: z.ZodType<Hints>,
  anchorsOf: (hints: Hints) => readonly Anchor[],
) {
  const prove = (hints: Hints, by: Prover) => {
    const anchors = anchorsOf(hints);
    // Each proof of a chain replaces its trusted validators, and only those of one are shown for comparison.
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
