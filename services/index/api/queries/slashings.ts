import { ZeroHash, concat, keccak256, type Result } from "ethers";
import { CERTIFICATE_SLASHING } from "../../../../protocol/abi/certificateSlashing";
import { SLASHING } from "../../../../protocol/abi/slashing";
import { certificateDigest } from "../../../../protocol/layer2/batches/certificate";
import {
  headerDigest,
  rotationDigest,
  type Header,
  type Rotation,
  type Target,
} from "../../../../protocol/crosschain/header";
import type { IndexedEvent, IndexedSlashing, Statements } from "../../../../protocol/api/indexApi";
import { jsonOf } from "../../../../relayer/layer2/sequencer/api/leafJson";
import type { IndexStore } from "../../indexStore";
import { known, type Index } from "../route";
import { inputOf, ofMembers } from "./signatures";

interface Statement {
  readonly content: object;
  readonly digest: string;
  readonly signature: string;
}

/** Describes an `OperatorSlashed` event, with the loss of the bond that follows it in its transaction. */
export async function slashingOf(
  store: IndexStore,
  { key, block, time, transaction, args }: IndexedEvent,
): Promise<IndexedSlashing> {
  const { operator, signer, offence, evidence, amount } = args as Record<string, string>;
  const [loss] = await store.bodies<IndexedEvent>(
    "select body from index_events where hash = ? and key > ? and name = 'BondSlashed' order by key limit 1",
    [transaction, key],
  );
  return {
    ...{ key, block, time, transaction, offence: Number(offence) },
    ...{ operator: `${operator}`, signer: `${signer}`, evidence: `${evidence}`, deposit: `${amount}` },
    bond: loss !== undefined && loss.args.validator === operator ? `${loss.args.amount}` : "0",
  };
}

export async function findSlashing(store: IndexStore, key: string): Promise<IndexedSlashing | undefined> {
  const [event] = await store.bodies<IndexedEvent>(
    "select body from index_events where key = ? and name = 'OperatorSlashed'",
    [key],
  );
  return event && slashingOf(store, event);
}

/** Reads what a slashed key signed from the proof's transaction. One endpoint tells it, so it must match the event. */
export async function statementsOf(
  index: Index,
  { transaction, evidence, signer }: IndexedSlashing,
  signal: AbortSignal,
): Promise<Statements> {
  const home = known(index.home, "registry");
  const { chainId, contracts } = home.config;
  const statements = statementsIn(await inputOf(home, transaction, signal), BigInt(chainId), contracts.Rollup?.address);
  const [first = ZeroHash, second = ZeroHash] = statements.map(({ digest }) => digest);
  const isProof =
    keccak256(concat([first, second])) === evidence &&
    statements.every(({ digest, signature }) => ofMembers(index, [signer], digest, [signature]).length === 1);
  return known(isProof ? statements : undefined, "statements of a proof that a contract sent").map(
    ({ content, signature }) => ({ content: jsonOf(content) as Record<string, unknown>, signature }),
  );
}

/** Decodes the statements of a call of a slashing contract; none for any other input. */
function statementsIn(data: string, chainId: bigint, rollup = ""): Statement[] {
  try {
    const certificate = CERTIFICATE_SLASHING.parseTransaction({ data });
    if (certificate === null) return gatewayStatements(SLASHING.parseTransaction({ data })?.args);
    const [batchHash, number, epoch, signature] = certificate.args.toArray() as [string, bigint, bigint, string];
    const digest = certificateDigest({ batchHash, number, epoch }, { chainId, rollup });
    return [{ content: { batchHash, number, epoch, chainId, rollup }, digest, signature }];
  } catch {
    return [];
  }
}

function gatewayStatements(args: Result | undefined): Statement[] {
  if (args === undefined) return [];
  const { chainId, gateway } = (args.target as Result).toObject() as Target;
  const target = { chainId, gateway: gateway.toLowerCase() };
  const signed: Result[] = args.statement === undefined ? [args.first, args.second] : [args.statement];
  return signed.map(({ header, rotation, signature }) => {
    if (header !== undefined) {
      const content = (header as Result).toObject() as Header;
      return { content: { ...content, ...target }, digest: headerDigest(content, target), signature };
    }
    const { epoch, validUntil, signers } = rotation as Rotation;
    const content = { epoch, validUntil, signers: Array.from(signers, (signer) => signer.toLowerCase()) };
    return { content: { ...content, ...target }, digest: rotationDigest(content, target), signature };
  });
}
