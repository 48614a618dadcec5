import { isLocalChain } from "../../protocol/chains";
import type { ConfigDocument } from "./configSchema";
import type { Refuse } from "../../runtime/config/endpointRules";

type Role = keyof ConfigDocument["roles"];

/** Reports settings that conflict, each by the key to change. A role has such a rule beside it. */
export type ConfigRule = (document: ConfigDocument, refuse: Refuse) => void;

/** Settings that a role requires, with the remedy if one is missing. */
export type Needs = Partial<Record<"rollup" | "send" | "signer" | "sender", string>>;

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
  if (value.peers.fromRegistry && value.chains.every(({ registry }) => registry === undefined)) {
    refuse(["peers", "fromRegistry"], "no chain has a registry: give its address, or list peers.static");
  }
  refuseRawKeys(value, refuse);
}

function refuseChains({ chains, rollup }: ConfigDocument, refuse: Refuse): void {
  for (const field of ["name", "chainId"] as const) {
    chains.forEach((each, index) => {
      if (chains.findIndex((other) => other[field] === each[field]) === index) return;
      refuse(["chains", index, field], `${each[field]} is used by another chain already: every chain needs its own`);
    });
  }
  chains.forEach(({ finality, chainId }, index) => {
    if (finality !== "latest" || isLocalChain(chainId)) return;
    refuse(["chains", index, "finality"], "latest is for local chains only: use finalized");
  });
  if (chains.filter(({ registry }) => registry !== undefined).length > 1) {
    refuse(["chains"], "registry is set on several chains: there is one validator registry");
  }
  if (rollup !== undefined && !isNamed(chains, rollup.chain))
    refuse(["rollup", "chain"], unknown(chains, rollup.chain));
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
