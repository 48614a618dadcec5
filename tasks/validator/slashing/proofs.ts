import { ZeroHash } from "ethers";
import type { CertificateSlashingAbi } from "../../../protocol/abi/certificateSlashing";
import type { SlashingAbi } from "../../../protocol/abi/slashing";
import type { AbiTypes, Args, FunctionName } from "../../../protocol/contractAbi";
import { headerPositions } from "../../../protocol/crosschain/equivocation";
import type { Target } from "../../../protocol/crosschain/header";
import type { Attestation } from "../../../runtime/ports";
import type { LaneHistory } from "./laneHistory";
import type { Statement } from "./statements";

/** A function of `Slashing` or `CertificateSlashing`, and its arguments. */
export type Proof = CallOf<SlashingAbi> | CallOf<CertificateSlashingAbi>;

type CallOf<Abi extends AbiTypes> = {
  [Name in FunctionName<Abi>]: readonly [Name, ...Args<Abi, Name>];
}[FunctionName<Abi>];

const EQUIVOCATIONS = {
  block: "proveBlock",
  to_seq: "proveMessages",
  ack_seq: "proveResults",
} as const;
/** Empty evidence. It is enough to disprove a lane header whose sequence number is beyond the end of the lane. */
const NO_EVIDENCE = { acc: ZeroHash, resAcc: ZeroHash, next: "0x", leavesAfter: "0x", checkpoint: 0n };

/**
 * Yields every candidate slashing proof for the statements that one key signed. The contracts decide which proofs are
 * valid. Proofs that require reading logs come last.
 */
export async function* proofsOf(
  statements: readonly Statement[],
  homeChainId: bigint,
  historyOf: (target: Target) => LaneHistory,
): AsyncGenerator<Proof> {
  for (const statement of statements) {
    if ("rotation" in statement) yield ["proveInvalidRotation", statement.target, statement];
    if ("certificate" in statement) {
      const { batchHash, number, epoch } = statement.certificate;
      yield ["proveInvalidCertificate", batchHash, number, epoch, statement.signature];
    }
  }
  const headers = statements.filter((statement) => "header" in statement);
  yield* equivocations(headers);
  const ofHome = headers.filter(({ header }) => header.source === homeChainId);
  for (const statement of ofHome) {
    yield ["proveInvalidHead", statement.target, statement, NO_EVIDENCE];
    yield ["proveInvalidResult", statement.target, statement, NO_EVIDENCE];
  }
  for (const statement of ofHome) {
    const { header, target } = statement;
    const history = historyOf(target);
    yield ["proveInvalidHead", target, statement, (await history.head(header.toSeq)) ?? NO_EVIDENCE];
    yield ["proveInvalidResult", target, statement, (await history.result(header.ackSeq)) ?? NO_EVIDENCE];
  }
}

function* equivocations(headers: readonly Attestation[]): Generator<Proof> {
  const seen = new Map<string, { readonly content: string; readonly statement: Attestation }>();
  for (const statement of headers) {
    for (const { scope, kind, position, content } of headerPositions(statement.header, statement.target)) {
      const key = `${scope} ${kind} ${position}`;
      const first = seen.get(key);
      if (first === undefined) seen.set(key, { content, statement });
      else if (first.content !== content && kind !== "rotation")
        yield [EQUIVOCATIONS[kind], statement.target, first.statement, statement];
    }
  }
}
