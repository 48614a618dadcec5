import { ZeroAddress } from "ethers";
import { GATEWAY } from "../../protocol/abi/gateway";
import { VALIDATOR_REGISTRY } from "../../protocol/abi/validatorRegistry";
import { isoTime } from "../../runtime/isoTime";
import { EPOCHS_BACK } from "../cassini/epochs/authorityEpochs";
import type { ChainAccess } from "./chainAccess";

/** The addresses of the keys in the settings `signer` and `nextSigner`. */
export interface SigningKeys {
  readonly signer: string;
  readonly nextSigner?: string | undefined;
}

/** The progress of a validator's change to a new signing key. */
export interface KeyRotation {
  /**
   * - `misconfigured`: the relayer does not hold the key that future epochs will contain.
   * - `unregistered`: `nextSigner` has not been registered yet.
   * - `switching`: `nextSigner` is registered, and a gateway still accepts `signer`.
   * - `complete`: no gateway accepts `signer` any more, so it can be removed.
   */
  readonly stage: "misconfigured" | "unregistered" | "switching" | "complete";
  /** The stage and the operator's next step, as text. */
  readonly summary: string;
}

/**
 * Reads how far a key rotation has progressed on the configured chains. Returns undefined if there is no `nextSigner`
 * and the registry does not expect one. The values come from single RPC endpoints, so they only inform the operator.
 */
export async function readKeyRotation(
  chains: readonly ChainAccess[],
  keys: SigningKeys,
  signal: AbortSignal,
): Promise<KeyRotation | undefined> {
  const { signer, nextSigner } = keys;
  const registered = await registeredKey(chains, keys, signal);
  if (registered !== undefined && registered !== signer && registered !== nextSigner) {
    const remedy =
      nextSigner === undefined
        ? "Set nextSigner to that key, and restart."
        : await replacementFor(chains, { signer, nextSigner }, registered, signal);
    const summary =
      `the registry lists ${registered} as this validator's signing key, but the relayer does not hold it. ` + remedy;
    return { stage: "misconfigured", summary };
  }
  if (nextSigner === undefined) return undefined;
  if (registered !== nextSigner) {
    const summary =
      `nextSigner ${nextSigner} is not this validator's registered key. Keep signer. If nextSigner is a new key, ` +
      "register it with validator:rotate-key.";
    return { stage: "unregistered", summary };
  }
  const uses = await usesOf(chains, signer, nextSigner, signal);
  if (uses.length > 0) {
    return { stage: "switching", summary: `keep the old key ${signer}, because ${uses.join(", and ")}` };
  }
  const summary =
    `the old key ${signer} can be removed. Replace signer with the value of nextSigner, delete nextSigner, restart, ` +
    "and destroy the old key.";
  return { stage: "complete", summary };
}

/**
 * Returns the validator's latest signing key, or undefined if neither key is registered. Without the home chain,
 * `nextSigner` counts as registered once a gateway has it.
 */
async function registeredKey(
  chains: readonly ChainAccess[],
  { signer, nextSigner }: SigningKeys,
  signal: AbortSignal,
): Promise<string | undefined> {
  const home = chains.find(({ config }) => config.registry !== undefined);
  if (home?.config.registry === undefined) {
    if (nextSigner === undefined) return undefined;
    const epochs = await Promise.all(chains.map((chain) => chain.currentEpoch(signal)));
    return epochs.some(({ signers }) => signers.includes(nextSigner)) ? nextSigner : undefined;
  }
  const view = home.views(VALIDATOR_REGISTRY, home.config.registry, signal);
  for (const key of nextSigner === undefined ? [signer] : [signer, nextSigner]) {
    const { operator } = await view("keyOf", key);
    if (operator !== ZeroAddress) return (await view("operatorOf", operator)).signer;
  }
  return undefined;
}

/** Says which of the two configured keys can make room for a third one, which was registered after them. */
async function replacementFor(
  chains: readonly ChainAccess[],
  keys: { readonly signer: string; readonly nextSigner: string },
  registered: string,
  signal: AbortSignal,
): Promise<string> {
  const isNeeded = async (key: string) => (await usesOf(chains, key, registered, signal)).length > 0;
  if (!(await isNeeded(keys.nextSigner))) return "Set nextSigner to that key, and restart.";
  if (await isNeeded(keys.signer)) {
    return "Both configured keys may still be needed. Check again when every gateway has caught up.";
  }
  return (
    `${keys.nextSigner} is still needed, so move the value of nextSigner to signer, set nextSigner to the ` +
    "registered key, and restart."
  );
}

/** Describes why the gateways still need a key that `successor` replaces. The list is empty if none does. */
async function usesOf(
  chains: readonly ChainAccess[],
  key: string,
  successor: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const epochs = await Promise.all(chains.map((chain) => chain.currentEpoch(signal)));
  const uses = chains.map(async (chain, index) => {
    const current = epochs[index] as (typeof epochs)[number];
    const found = await useOf(chain, current, key, signal);
    // A gateway that is behind can still install any epoch that it has missed, and one of those may contain the key.
    const mayGetKey = !current.signers.includes(successor) && epochs.some(({ epoch }) => epoch > current.epoch);
    return found.length === 0 && mayGetKey ? [`${chain.config.name} is still at epoch ${current.epoch}`] : found;
  });
  return (await Promise.all(uses)).flat();
}

/**
 * Describes why a gateway still needs a key, or returns an empty list if it does not. A gateway needs the keys of its
 * current epoch even after that epoch has expired, because a recovery must retain them. It accepts the epoch before
 * that until the overlap ends.
 */
async function useOf(
  chain: ChainAccess,
  { epoch: current, signers }: { readonly epoch: bigint; readonly signers: readonly string[] },
  key: string,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const { name, gateway } = chain.config;
  if (signers.includes(key)) return [`it is in the current epoch ${current} of ${name}`];
  const view = chain.views(GATEWAY, gateway, signal);
  // A gateway that has lagged skips epochs, so its previous epoch can be any earlier one.
  for (let epoch = current - 1n; epoch > 0n && epoch >= current - EPOCHS_BACK; epoch--) {
    const previous = await view("signersOf", epoch);
    if (previous.length === 0) continue;
    const [validUntil, final] = await Promise.all([view("epochValidUntil", epoch), chain.finalBlock(signal)]);
    const isAccepted = previous.includes(key) && final.timestamp <= validUntil;
    return isAccepted ? [`${name} accepts epoch ${epoch} until ${isoTime(validUntil)}`] : [];
  }
  return [];
}
