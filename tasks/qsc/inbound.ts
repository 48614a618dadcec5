import type { ConfigurableTaskDefinition } from "hardhat/types";
import { MAX_EXCHANGE_AMOUNT } from "../../protocol/crosschain/exchange";
import type { Unit } from "../currency";
import { parseWhole } from "../parseValues";
import { TaskError } from "../taskError";

/** Parameters of a task that links a chain. */
export interface InboundArgs {
  readonly limit: string;
  readonly window: string;
}

/** Limit of what a chain releases: `capacity` in the token's smallest unit, refilled over `window` seconds. */
export interface InboundLimit {
  readonly capacity: bigint;
  readonly window: bigint;
}

/**
 * Whole tokens that a chain may release per day where nobody says how much: few, because whoever deceives the signers about
 * that chain gets as much here.
 */
const DEFAULT_LIMIT = "1000";

/** Adds the parameters of {@link InboundArgs} to a task. */
export function withInboundParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition
    .addOptionalParam(
      "limit",
      "How much that chain may release here per window; raise it later by qsc:limit",
      DEFAULT_LIMIT,
    )
    .addOptionalParam("window", "Seconds", "86400");
}

export function parseInbound(unit: Unit, { limit, window }: InboundArgs): InboundLimit {
  const capacity = unit.parse("limit", limit);
  if (capacity > MAX_EXCHANGE_AMOUNT) {
    throw new TaskError(
      `--limit ${limit}: at most ${unit.show(MAX_EXCHANGE_AMOUNT)} per window: for more per day, shorten --window`,
    );
  }
  return { capacity, window: parseWhole("window", window) };
}

export function formatInboundLimit(unit: Unit, { capacity, window }: InboundLimit): string {
  return `${unit.show(capacity)} per ${window} s`;
}
