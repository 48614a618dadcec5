import { formatUnits } from "ethers";
import { isLocalChain, defaultMinGasPrice } from "../../protocol/chains";
import type { ConfigDocument } from "./configDocument";
import { validateFinality } from "./finalityConfig";
import { validateEndpoints, type AddIssue } from "../../runtime/config/endpointRules";

type Role = keyof ConfigDocument["roles"];

/**
 * A validation rule that reports conflicting settings, each under the key that must be changed. Each role defines its
 * rule in its own module.
 */
export type ConfigRule = (document: ConfigDocument, addIssue: AddIssue) => void;

/** Settings that a role requires, with the remedy if one is missing. */
export type Needs = Partial<Record<"rollup" | "send" | "signer" | "sender", string>>;

/** The remedy shown when a layer 2 role is enabled but no rollup is configured. */
export const NEEDS_ROLLUP = "Add the home chain, whose deployment file contains the rollup, to chains.";

/** Creates a rule that reports each setting that an enabled role requires but that is missing. */
export const requires =
  (role: Role, needs: Needs): ConfigRule =>
  (document, addIssue) => {
    if (!document.roles[role]) return;
    for (const [key, remedy] of Object.entries(needs)) {
      if (!document[key as keyof Needs]) {
        addIssue([key], `roles.${role} is enabled and requires this setting. ${remedy}`);
      }
    }
  };

/** Reports conflicts among the settings that all roles share. */
export function validateConflicts(value: ConfigDocument, addIssue: AddIssue): void {
  validateChains(value, addIssue);
  validateLanes(value, addIssue);
  if (value.peers.fromRegistry && !value.hasRegistry) {
    addIssue(
      ["peers", "fromRegistry"],
      "No deployment file contains a validator registry. Add the home chain, or list the peers in peers.static " +
        "instead.",
    );
  }
  rejectRawKeys(value, addIssue);
  validateKeys(value, addIssue);
}

function validateChains({ chains, roles }: ConfigDocument, addIssue: AddIssue): void {
  chains.forEach((chain, index) => {
    const earlier = chains.slice(0, index);
    const inChain: AddIssue = (path, message) => addIssue(["chains", index, ...path], message);
    if (isNamed(earlier, chain.name)) {
      inChain(["name"], `The name ${chain.name} is already in use. Give each chain a unique name.`);
    }
    if (earlier.some(({ chainId }) => chainId === chain.chainId)) {
      inChain(["deployment"], `Chain ${chain.chainId} is already listed. Use another chain's deployment file.`);
    }
    const isHome = (chain.contracts.ValidatorRegistry ?? chain.contracts.Rollup) !== undefined;
    validateFinality(chain, isHome && (roles.attestor || roles.certifier), inChain);
    validateChain(chain, inChain);
  });
  if (chains.filter(({ contracts }) => contracts.ValidatorRegistry !== undefined).length > 1) {
    addIssue(
      ["chains"],
      "More than one deployment file contains a validator registry. Use files from the same network.",
    );
  }
}

function validateChain(chain: Chains[number], addIssue: AddIssue): void {
  const min = chain.minGasPriceGwei ?? defaultMinGasPrice(chain.chainId);
  // Leave headroom for replacing a stuck transaction twice, with a fee increase of 12.5% each time.
  if (64n * chain.maxGasPriceGwei < 81n * min) {
    const message =
      `The value is too low. The minimum gas price on this chain is ${formatUnits(min, "gwei")} gwei. Set at ` +
      `least 27% more, so that stuck transactions can be replaced.`;
    addIssue(["maxGasPriceGwei"], message);
  }
  validateEndpoints(chain, addIssue);
}

function validateLanes({ chains, lanes }: ConfigDocument, addIssue: AddIssue): void {
  const pairs = new Set<string>();
  lanes.forEach((pair, index) => {
    pair.forEach((name, side) => {
      if (!isNamed(chains, name)) addIssue(["lanes", index, side], unknown(chains, name));
    });
    if (pair[0] === pair[1]) addIssue(["lanes", index], "A lane must connect two different chains.");
    const sorted = [...pair].sort().join(" ");
    if (pairs.has(sorted)) {
      addIssue(
        ["lanes", index],
        "This pair of chains is listed twice. One entry covers both directions, so remove the other.",
      );
    }
    pairs.add(sorted);
  });
}

function validateKeys({ signer, nextSigner, sender, chains }: ConfigDocument, addIssue: AddIssue): void {
  if (nextSigner !== undefined && signer === undefined) {
    addIssue(["nextSigner"], "This setting is only for replacing signer. If you have only one key, set it as signer.");
  }
  if (sender === undefined || !("rpc" in sender) || typeof sender.rpc === "string") return;
  for (const { name, chainId } of chains) {
    if (`${chainId}` in sender.rpc) continue;
    addIssue(["sender", "rpc"], `There is no URL for ${name}. Add the URL of a signer for chain ID ${chainId}.`);
  }
}

function rejectRawKeys(value: ConfigDocument, addIssue: AddIssue): void {
  if (value.chains.every(({ chainId }) => isLocalChain(chainId))) return;
  for (const name of ["signer", "nextSigner", "sender"] as const) {
    const given = value[name];
    if (given === undefined || !("privateKey" in given)) continue;
    addIssue(
      [name, "privateKey"],
      "Raw private keys are only allowed on local chains (1337, 31337 to 31399). Create a keystore with " +
        "`relayer keys import`.",
    );
  }
}

type Chains = ConfigDocument["chains"];

const isNamed = (chains: Chains, name: string): boolean => chains.some((chain) => chain.name === name);

const unknown = (chains: Chains, name: string): string =>
  `No chain is named ${name}. Use one of: ${[...new Set(chains.map((chain) => chain.name))].join(", ")}`;
