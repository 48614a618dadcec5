import type { Provider } from "ethers";
import { isCodeOf } from "../../deploy/build/compilation";
import { connect } from "../../deploy/contracts";
import { taskCommand } from "../../runtime/hints";
import { networkOf, onOtherChain, loadOtherDeployment } from "../otherChain";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import type { Session } from "../session";
import { compilationsOf } from "../artifacts";

/** Identifies a token on this chain whose counterpart on another chain is needed. */
export interface CounterpartQuery {
  /** The counterpart's address, if the user passed one. */
  readonly named: string | undefined;
  readonly chainId: bigint;
  readonly symbol: string;
  /** The token's address on this chain. */
  readonly token: string;
  /** True if the other chain is the token's origin chain. */
  readonly isHome?: boolean;
}

/**
 * Returns the counterpart that the user passed. Otherwise, returns this token's lockbox from the other chain's
 * deployment file, or else the token that the sender created there with the same symbol.
 */
export async function findCounterpart(session: Session, query: CounterpartQuery): Promise<string> {
  const { named, chainId, symbol, token, isHome = false } = query;
  if (named !== undefined) return parseAccount("counterpart", named);
  const deploymentFile = await loadOtherDeployment(session, chainId);
  const lockbox = deploymentFile?.lockboxes?.find(({ args: [, , , links] }) =>
    links.some((link) => BigInt(link.chainId) === session.chainId && link.counterpart === token),
  );
  if (lockbox !== undefined) return lockbox.address;
  const address = deploymentFile?.contracts.QSCFactory?.address;
  const network = networkOf(session, chainId);
  if (address === undefined || network === undefined) {
    throw new TaskError(
      `--counterpart is missing, and there is no deployment file or configured network for chain ${chainId} to ` +
        "look it up with. Pass the counterpart's address.",
    );
  }
  return onOtherChain(session, { key: "chain", named: network, chainId }, async (provider) => {
    const factory = await connect("QSCFactory", address, provider, session.artifacts);
    const found = await factory.tokenOf(symbol);
    if (BigInt(found) === 0n && isHome) {
      throw new TaskError(
        `Chain ${chainId}, the origin chain of ${symbol}, has no lockbox for this token. Create it there first: ` +
          `${taskCommand("qsc:lockbox")} --network ${network} --token ${symbol === "COS" ? symbol : "0x…"} --chain ` +
          `${session.chainId} --counterpart ${token}`,
      );
    }
    if (BigInt(found) === 0n) {
      throw new TaskError(
        `There is no token ${symbol} on chain ${chainId}. Create it there first: ${taskCommand("qsc:create")} ` +
          `--network ${network} --home ${session.chainId} --symbol ${symbol} --name …`,
      );
    }
    // Any issuer can take an unused symbol, and a malicious counterpart could drain this side of the bridge.
    const issuer = await factory.issuerOf(found);
    const sender = await session.signerAtHand();
    if (issuer === sender?.address) return found;
    throw new TaskError(
      `--counterpart is missing. The token ${symbol} on chain ${chainId} is ${found}, but it was created by ` +
        `another account, ${issuer}. If you trust that issuer, pass the token's address with --counterpart.`,
    );
  });
}

export interface CounterpartTerms {
  readonly chainId: bigint;
  readonly counterpart: string;
  readonly decimals: bigint;
  /** Address of the gateway on the other chain. */
  readonly gateway: string;
  /** The other chain, as a configured network's name or an RPC URL. */
  readonly target: string | undefined;
}

/** Throws if the counterpart could mint tokens that were never locked, because that would let it drain the lockbox. */
export async function requireCounterpart(session: Session, terms: CounterpartTerms): Promise<void> {
  const { chainId, counterpart, decimals, gateway, target } = terms;
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    throw new TaskError(
      `Cannot check the counterpart because no network is configured for chain ${chainId}. Pass a network name or ` +
        "RPC URL with --target, or pass --unchecked to create the lockbox anyway.",
    );
  }
  const reject = (reason: string): never => {
    throw new TaskError(`Cannot use ${counterpart} as --counterpart: ${reason}.`);
  };
  const qsc = await compilationsOf(session.hre)("QSC");
  await onOtherChain(session, { key: "target", named, chainId }, async (provider: Provider) => {
    const code = await provider.getCode(counterpart);
    if (!isCodeOf(code, qsc)) {
      reject(`its bytecode is not that of this build's QSC contract (checked through ${named})`);
    }
    const there = await connect("QSC", counterpart, provider, session.artifacts);
    const home = await there.HOME_CHAIN_ID();
    if (home !== session.chainId) {
      reject(`its origin is chain ${home} instead of this chain, so more of it could be issued there`);
    }
    const scale = await there.decimals();
    if (scale !== decimals) reject(`it has ${scale} decimals, but the token on this chain has ${decimals}`);
    const through = await there.GATEWAY();
    if (through !== gateway) reject(`it trusts the gateway ${through}, but the lane leads to ${gateway}`);
  });
}
