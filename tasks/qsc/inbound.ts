import type { ConfigurableTaskDefinition } from "hardhat/types";
import { MAX_EXCHANGE_AMOUNT } from "../../protocol/crosschain/bridgeTransfer";
import type { Unit } from "../currency";
import { parseDuration } from "../parseValues";
import { TaskError } from "../taskError";

/** CLI parameters that set the inbound rate limit when a token is linked to another chain. */
export interface InboundArgs {
  readonly limit: string;
  readonly window: string;
}

/**
 * A rate limit on tokens bridged in from another chain. `capacity` is in the token's base units, and refills over
 * `window` seconds.
 */
export interface InboundLimit {
  readonly capacity: bigint;
  readonly window: bigint;
}

/**
 * Default inbound limit, in whole tokens per day. It is low because an attacker who deceives the validators about the
 * other chain can take this much.
 */
const DEFAULT_LIMIT = "1000";

/** Adds the parameters of {@link InboundArgs} to a task. */
export function withInboundParams(definition: ConfigurableTaskDefinition): ConfigurableTaskDefinition {
  return definition
    .addOptionalParam(
      "limit",
      "Maximum amount that can be bridged in from the other chain per window. You can raise it later with qsc:limit",
      DEFAULT_LIMIT,
    )
    .addOptionalParam("window", "Length of the limit's window, in seconds", "86400");
}

export function parseInbound(unit: Unit, { limit, window }: InboundArgs): InboundLimit {
  const capacity = unit.parse("limit", limit);
  if (capacity > MAX_EXCHANGE_AMOUNT) {
    throw new TaskError(
      `--limit ${limit} is too high. The limit can be at most ${unit.show(MAX_EXCHANGE_AMOUNT)} per window. To ` +
        "allow more per day, shorten --window.",
    );
  }
  return { capacity, window: parseDuration("window", window) };
}

export function formatInboundLimit(unit: Unit, { capacity, window }: InboundLimit): string {
  return `${unit.show(capacity)} per ${window} s`;
}
