import { getBytes } from "ethers";
import { artifacts } from "hardhat";
import type { Secrets } from "../../../sdk/games/gameBoard";
import { EvmRules, createRulesEvm } from "../../../sdk/rules/evmRules";
import type { Rules } from "../../../sdk/rules/rules";

/** Returns a game's rules, run by their deployed bytecode. */
export async function rulesOf(name: string): Promise<Rules> {
  const { deployedBytecode } = await artifacts.readArtifact(name);
  return new EvmRules(await createRulesEvm(), getBytes(deployedBytecode));
}

export function memorySecrets(): Secrets {
  const kept = new Map<string, string>();
  return {
    async keep(publicValue, secret) {
      kept.set(publicValue, secret);
    },
    async find(publicValue) {
      return kept.get(publicValue);
    },
  };
}
