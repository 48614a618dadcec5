import { ZeroHash, concat, keccak256 } from "ethers";
import type { NamedEvent } from "../../../../protocol/api/indexedEvents";
import { type ParsedCall, fieldsOf } from "../../../../protocol/contractAbi";
import { CERTIFICATE_SLASHING } from "../../../../protocol/abi/certificateSlashing";
import { SLASHING, type SlashingAbi } from "../../../../protocol/abi/slashing";
import { certificateDigest } from "../../../../protocol/layer2/batches/certificate";
import { headerDigest, rotationDigest } from "../../../../protocol/crosschain/header";
import type { IndexedSlashing, Statements } from "../../../../protocol/api/indexerApi";
import { jsonOf } from "../../../../relayer/layer2/sequencer/api/leafJson";
import type { IndexerStore } from "../../indexerStore";
import { known, type Indexer } from "../../route";
import { inputOf, ofMembers } from "./signatures";

interface Statement {
  readonly content: object;
  readonly digest: string;
  readonly signature: string;
}

/**
 * Describes an `OperatorSlashed` event. It includes the slashed delegation from the `BondSlashed` event that follows in
 * the same transaction.
 */
export async function slashingOf(
  store: IndexerStore,
  { key, block, time, transaction, args }: NamedEvent<"OperatorSlashed">,
): Promise<IndexedSlashing> {
  const { operator, signer, offence, evidence, amount } = args;
  const name = "BondSlashed";
  const [loss] = await store.bodies<NamedEvent<typeof name>>(
    "select body from indexer_events where hash = ? and key > ? and name = ? order by key limit 1",
    [transaction, key, name],
  );
  return {
    key,
    block,
    time,
    transaction,
    offence: Number(offence),
    operator,
    signer,
    evidence,
    deposit: amount,
    bond: loss !== undefined && loss.args.validator === operator ? loss.args.amount : "0",
  };
}

export async function findSlashing(store: IndexerStore, key: string): Promise<IndexedSlashing | undefined> {
  const name = "OperatorSlashed";
  const [event] = await store.bodies<NamedEvent<typeof name>>(
    "select body from indexer_events where key = ? and name = ?",
    [key, name],
  );
  return event && slashingOf(store, event);
}

/**
 * Extracts the statements that a slashed key signed from the transaction that proved the offence. The calldata comes
 * from a single RPC endpoint, so it is verified against the event.
 */
export async function statementsOf(
  indexer: Indexer,
  { transaction, evidence, signer }: IndexedSlashing,
  signal: AbortSignal,
): Promise<Statements> {
  const home = known(indexer.home, "registry");
  const { chainId, contracts } = home.config;
  const statements = statementsIn(await inputOf(home, transaction, signal), BigInt(chainId), contracts.Rollup?.address);
  const [first = ZeroHash, second = ZeroHash] = statements.map(({ digest }) => digest);
  const isProof =
    keccak256(concat([first, second])) === evidence &&
    statements.every(({ digest, signature }) => ofMembers(indexer, [signer], digest, [signature]).length === 1);
  return known(
    isProof ? statements : undefined,
    "signed statements for this proof, which was submitted through a contract",
  ).map(({ content, signature }) => ({ content: jsonOf(content) as Record<string, unknown>, signature }));
}

/** Decodes the signed statements in a call to a slashing contract. Returns an empty list for any other calldata. */
function statementsIn(data: string, chainId: bigint, rollup = ""): Statement[] {
  try {
    const certificate = CERTIFICATE_SLASHING.parseTransaction({ data });
    if (certificate?.name !== "proveInvalidCertificate") return gatewayStatements(SLASHING.parseTransaction({ data }));
    const [batchHash, number, epoch, signature] = certificate.args;
    const digest = certificateDigest({ batchHash, number, epoch }, { chainId, rollup });
    return [{ content: { batchHash, number, epoch, chainId, rollup }, digest, signature }];
  } catch {
    return [];
  }
}

function gatewayStatements(call: ParsedCall<SlashingAbi> | null): Statement[] {
  if (call === null || call.args.length === 0) return [];
  const [{ chainId, gateway }, first, second] = call.args;
  const target = { chainId, gateway: gateway.toLowerCase() };
  // The last argument is either a second statement or the evidence against the first.
  const last = second && fieldsOf(second);
  const signed = last !== undefined && "signature" in last ? [fieldsOf(first), last] : [fieldsOf(first)];
  return signed.map((statement) => {
    const { signature } = statement;
    if ("header" in statement) {
      const content = fieldsOf(statement.header);
      return { content: { ...content, ...target }, digest: headerDigest(content, target), signature };
    }
    const { epoch, validUntil, signers } = statement.rotation;
    const content = { epoch, validUntil, signers: Array.from(signers, (signer) => signer.toLowerCase()) };
    return { content: { ...content, ...target }, digest: rotationDigest(content, target), signature };
  });
}
