import { dataLength, id } from "ethers";
import { connect } from "../../deploy/contracts";
import { isRejectedCall } from "../../sdk/chain/rpcErrors";
import { symbolOf, unitOf } from "../currency";
import { loadDeploymentFile } from "../openDeployment";
import type { Session } from "../session";
import type { BridgedToken } from "./openBridge";

/** A token's amounts on this chain, in base units, and its pause. */
export interface TokenSupply {
  readonly symbol: string;
  readonly decimals: bigint;
  readonly token: string;
  /** The token's lockbox, or the token itself if it is a QSC. */
  readonly bridge: string;
  readonly supply: bigint;
  /** Undefined for a counterpart, whose cap is on the origin chain, and for a token that reports no cap. */
  readonly cap: bigint | undefined;
  /** The amount that counts toward a QSC's cap. It includes tokens that were bridged away. */
  readonly issued: bigint | undefined;
  /** The amount in the lockbox. */
  readonly locked: bigint | undefined;
  /** True if the QSC or the lockbox is paused. */
  readonly paused: boolean;
  /** True if the token itself reports a pause. It differs from `paused` only for a lockbox. */
  readonly isTokenPaused: boolean;
}

type Limits = Pick<TokenSupply, "cap" | "issued" | "locked" | "isTokenPaused">;

/** Prints a token's supply and cap, and whether it or its lockbox is paused. */
export async function showSupply(session: Session, bridged: BridgedToken): Promise<TokenSupply> {
  const token = await bridged.token.getAddress();
  const bridge = await bridged.bridge.getAddress();
  const symbol = await symbolOf(bridged.token);
  const decimals = await bridged.token.decimals();
  const supply = await bridged.token.totalSupply();
  const paused = await bridged.bridge.paused();
  const { show } = await unitOf(bridged.token);
  const isLockbox = token !== bridge;
  const limits = isLockbox ? await readLockbox(session, token, bridge) : await readQsc(session, bridged);
  const { cap, issued, locked, isTokenPaused } = limits;

  session.say(`${symbol} is bridged by ${bridge}`);
  session.say(`  supply: ${show(supply)} on this chain${locked === undefined ? "" : `, ${show(locked)} locked`}`);
  const noCap = isLockbox ? "the token reports none" : "it is set on the token's origin chain";
  session.say(
    `  cap: ${cap === undefined ? noCap : show(cap)}${issued === undefined ? "" : `, ${show(issued)} issued`}`,
  );
  session.say(`  the token is ${stateOf(isTokenPaused)}${isLockbox ? `, and its lockbox is ${stateOf(paused)}` : ""}`);
  return { symbol, decimals, token, bridge, supply, paused, ...limits };
}

const stateOf = (isPaused: boolean): string => (isPaused ? "PAUSED" : "not paused");

async function readQsc(session: Session, { token }: BridgedToken): Promise<Limits> {
  const isTokenPaused = await token.paused();
  if ((await token.HOME_CHAIN_ID()) !== session.chainId) {
    return { cap: undefined, issued: undefined, locked: undefined, isTokenPaused };
  }
  return { cap: await token.CAP(), issued: await token.issued(), locked: undefined, isTokenPaused };
}

async function readLockbox(session: Session, token: string, address: string): Promise<Limits> {
  const lockbox = await connect("Lockbox", address, session.provider, session.artifacts);
  return {
    cap: await capOf(session, token),
    issued: undefined,
    locked: await lockbox.locked(),
    isTokenPaused: (await optionalWord(session, token, "paused()")) === 1n,
  };
}

/** Returns the fixed supply of COS, or the cap that another token reports. */
async function capOf(session: Session, token: string): Promise<bigint | undefined> {
  const { contracts } = await loadDeploymentFile(session);
  if (token === contracts.COSToken?.address) return optionalWord(session, token, "SUPPLY()");
  return (await optionalWord(session, token, "cap()")) ?? optionalWord(session, token, "CAP()");
}

/** Calls a view that ERC-20 does not require. Returns undefined if the token lacks it. */
async function optionalWord(session: Session, to: string, signature: string): Promise<bigint | undefined> {
  try {
    const result = await session.provider.call({ to, data: id(signature).slice(0, 10) });
    return dataLength(result) === 32 ? BigInt(result) : undefined;
  } catch (error) {
    if (!isRejectedCall(error)) throw error;
    return undefined;
  }
}
