import type { Target } from "../../../protocol/crosschain/header";
import { NO_EVIDENCE, equivocations, standaloneProof, type Proof } from "../../../relayer/evidence/proofs";
import type { Statement } from "../../../relayer/store/statement";
import type { LaneHistory } from "./laneHistory";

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
    if (!("header" in statement)) yield standaloneProof(statement);
  }
  for (const { proof } of equivocations(statements)) yield proof;
  const headers = statements.filter((statement) => "header" in statement);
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
