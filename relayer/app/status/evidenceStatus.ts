import { isoTime } from "../../../runtime/isoTime";
import type { RelayerConfig } from "../../config/config";
import { formatEvidence } from "../../evidence/statements";
import type { Evidence } from "../../store/repositories/evidenceRepository";

/** Describes the stored evidence for `relayer status`. Open evidence needs the operator's attention. */
export function describeEvidence(
  all: readonly Evidence[],
  { submitEvidence }: Pick<RelayerConfig, "submitEvidence">,
): { readonly lines: readonly string[]; readonly needs: readonly string[] } {
  const lines = all.map(
    ({ validator, offense, foundAt, status }) =>
      `evidence against ${validator}: ${offense}, found ${isoTime(BigInt(foundAt) / 1_000n)}, ${status}`,
  );
  const remedy = submitEvidence
    ? "This relayer submits the proof when its turn comes."
    : "Export the proof with `relayer evidence`, and submit it with validator:slash.";
  const needs = all
    .filter(({ status }) => status === "open")
    .map(({ validator, isOwn }) =>
      isOwn
        ? `this operator's own validator ${validator} can be slashed. Its signing key was stolen or is in use ` +
          "elsewhere. Replace the key and notify the guardian."
        : `validator ${validator} has misbehaved. Notify the guardian. ${remedy}`,
    );
  return { lines, needs };
}

/**
 * Returns the open evidence as the lines of a file for `validator:slash`.
 * @param own Selects the evidence against this operator's own validator instead of that against the others. The two are
 * never mixed, so that operators cannot slash themselves by accident.
 */
export function exportEvidence(all: readonly Evidence[], own: boolean): readonly string[] {
  return all
    .filter(({ status, isOwn }) => status === "open" && isOwn === own)
    .map(({ statements }) => formatEvidence(statements));
}
