import { Interface, ZeroAddress, formatUnits, isHexString, parseUnits } from "ethers";
import type { Artifact, HardhatRuntimeEnvironment } from "hardhat/types";
import type { GameContracts } from "../../deploy/record/deployedContracts";
import { parseAmount } from "../qsc/amount";
import { TaskError } from "../taskError";
import { openRevenueToken } from "../revenue/splitter";
import { openDeployment, openToken } from "../openDeployment";
import { parseWhole } from "../parseValues";
import type { Session } from "../session";

/** Opens the games' contracts; refuses on a chain that has none. */
export async function openGames(session: Session): Promise<GameContracts> {
  const { games } = await openDeployment(session);
  if (games === undefined) throw new TaskError(`games are on the home chain, not on ${session.network}`);
  return games;
}

/** A game's rules in this build. */
export async function compiledRules(hre: HardhatRuntimeEnvironment, name: string): Promise<Artifact> {
  const artifact = await hre.artifacts.readArtifact(name).catch((cause: unknown) => {
    throw new TaskError(`--contract ${name}: there is no compiled contract of this name`, cause);
  });
  if (!isHexString(artifact.bytecode)) {
    throw new TaskError(`--contract ${name}: links a library: make the library's functions internal`);
  }
  if (new Interface(artifact.abi).deploy.inputs.length > 0) {
    throw new TaskError(`--contract ${name}: its constructor takes arguments: deploy it, and name it by --rules`);
  }
  return artifact;
}

/** Currency of a stake: BNB, or an ERC-20. */
export interface StakeToken {
  /** Zero for BNB. */
  readonly address: string;
  parse(key: string, value: string): bigint;
  show(amount: bigint): string;
}

/** `BNB`, `COS`, the symbol of a QSC, or an address. */
export async function openStakeToken(session: Session, name: string): Promise<StakeToken> {
  const { address, show } = await openRevenueToken(session, name);
  const decimals = address === ZeroAddress ? 18n : await (await openToken(session, address)).decimals();
  return { address, show, parse: (key, value) => parseAmount(key, value, decimals) };
}

export function parseNumber(key: string, value: string): bigint {
  const number = parseWhole(key, value);
  if (number === 0n) throw new TaskError(`--${key} 0: counting starts at 1`);
  return number;
}

/** "2.5" percent as basis points, up to `max` of them. */
export function parseBps(key: string, value: string, max: bigint): bigint {
  if (!/^\d{1,3}(\.\d{1,2})?$/.test(value)) throw new TaskError(`--${key} ${value}: not a percentage such as 2.5`);
  const bps = parseUnits(value, 2);
  if (bps > max) throw new TaskError(`--${key} ${value}: at most ${formatUnits(max, 2)}`);
  return bps;
}
