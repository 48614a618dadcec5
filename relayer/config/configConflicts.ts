import { formatUnits } from "ethers";
import { isLocalChain, defaultMinGasPrice } from "../../protocol/chains";
import type { ConfigDocument } from "./configDocument";
import { refuseEndpoints, type Refuse } from "../../runtime/config/endpointRules";

type Role = keyof ConfigDocument["roles"];

/** Reports settings that conflict, each by the key to change. A role has such a rule beside it. */
export type ConfigRule = (document: ConfigDocument, refuse: Refuse) => void;

/** Settings that a role requires, with the remedy if one is missing. */
export type Needs = Partial<Record<"rollup" | "send" | "signer" | "sender", string>>;

/** Remedy for a role of layer 2 without a rollup. */
export const NEEDS_ROLLUP = "add the home chain to chains, whose record has the rollup";

/** Creates a rule that reports what a role requires and lacks. */
export const requires =
  (role: Role, needs: Needs): ConfigRule =>
  (document, refuse) => {
    if (!document.roles[role]) return;
    for (const [key, remedy] of Object.entries(needs)) {
      if (!document[key as keyof Needs]) refuse([key], `roles.${role} is on: ${remedy}`);
    }
  };

/** Reports conflicts among the settings that all roles share. */
export function refuseConflicts(value: ConfigDocument, refuse: Refuse): void {
  refuseChains(value, refuse);
  refuseLanes(value, refuse);
  if (value.peers.fromRegistry && !value.hasRegistry) {
    refuse(["peers", "fromRegistry"], "no record has a registry: add the home chain, or list peers.static");
  }
  refuseRawKeys(value, refuse);
}

function refuseChains({ chains }: ConfigDocument, refuse: Refuse): void {
  chains.forEach((chain, index) => {
    const earlier = chains.slice(0, index);
    const inChain: Refuse = (path, message) => refuse(["chains", index, ...path], message);
    if (isNamed(earlier, chain.name)) inChain(["name"], `${chain.name} is used already: every chain needs its own`);
    if (earlier.some(({ chainId }) => chainId === chain.chainId)) {
      inChain(["deployment"], `chain ${chain.chainId} is listed already: name the record of another chain`);
    }
    refuseChain(chain, inChain);
  });
  if (chains.filter(({ contracts }) => contracts.ValidatorRegistry !== undefined).length > 1) {
    refuse(["chains"], "several records have a validator registry: name the records of one network");
  }
}

function refuseChain(chain: Chains[number], refuse: Refuse): void {
  const min = chain.minGasPriceGwei ?? defaultMinGasPrice(chain.chainId);
  // Leave headroom for replacements: two bumps of an eighth each.
  if (64n * chain.maxGasPriceGwei < 81n * min) {
    const message = `is too low: this chain takes nothing below ${formatUnits(min, "gwei")} gwei, and replacements cost more`;
    refuse(["maxGasPriceGwei"], message);
  }
  if (chain.finality === "latest" && !isLocalChain(chain.chainId)) {
    refuse(["finality"], "latest is for local chains only: use finalized");
  }
  refuseEndpoints(chain, refuse);
}

function refuseLanes({ chains, lanes }: ConfigDocument, refuse: Refuse): void {
  const pairs = new Set<string>();
  lanes.forEach((pair, index) => {
    pair.forEach((name, side) => {
      if (!isNamed(chains, name)) refuse(["lanes", index, side], unknown(chains, name));
    });
    if (pair[0] === pair[1]) refuse(["lanes", index], "a lane joins two different chains");
    const sorted = [...pair].sort().join(" ");
    if (pairs.has(sorted)) refuse(["lanes", index], "this pair is listed twice: one entry covers both directions");
    pairs.add(sorted);
  });
}

function refuseRawKeys(value: ConfigDocument, refuse: Refuse): void {
  if (value.chains.every(({ chainId }) => isLocalChain(chainId))) return;
  for (const name of ["signer", "sender"] as const) {
    const given = value[name];
    if (given === undefined || !("privateKey" in given)) continue;
    refuse(
      [name, "privateKey"],
      "a raw key is for local chains only (1337, 31337 to 31399): make a keystore with `relayer keys import`",
    );
  }
}

type Chains = ConfigDocument["chains"];

const isNamed = (chains: Chains, name: string): boolean => chains.some((chain) => chain.name === name);

const unknown = (chains: Chains, name: string): string =>
  `no chain is named ${name}: name one of ${[...new Set(chains.map((chain) => chain.name))].join(", ")}`;
