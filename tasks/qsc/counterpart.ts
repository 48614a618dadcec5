import type { Provider } from "ethers";
import { buildCompilations, isCodeOf } from "../../deploy/build/compilation";
import { connect } from "../../deploy/contracts";
import { networkOf, onOtherChain, loadOtherDeployment } from "../otherChain";
import { parseAccount } from "../parseValues";
import { TaskError } from "../taskError";
import type { Session } from "../session";

/** A token of this chain, whose counterpart on another one is meant. */
export interface CounterpartQuery {
  /** Address, as it was given. */
  readonly named: string | undefined;
  readonly chainId: bigint;
  readonly symbol: string;
  /** The token's address here. */
  readonly token: string;
  /** True if the other chain is the token's home. */
  readonly isHome?: boolean;
}

/**
 * The named counterpart. Without a name, the lockbox that the other chain's record has for this token, or else the token that the
 * sender has created there under the same symbol.
 */
export async function findCounterpart(session: Session, query: CounterpartQuery): Promise<string> {
  const { named, chainId, symbol, token, isHome = false } = query;
  if (named !== undefined) return parseAccount("counterpart", named);
  const deploymentFile = await loadOtherDeployment(session, chainId);
  const lockbox = deploymentFile?.lockboxes?.find(({ args: [, , , links] }) =>
    links.some((link) => BigInt(link.chainId) === session.chainId && link.counterpart === token),
  );
  if (lockbox !== undefined) return lockbox.address;
  const [address, network] = [deploymentFile?.contracts.QSCFactory?.address, networkOf(session, chainId)];
  if (address === undefined || network === undefined) {
    throw new TaskError(
      `--counterpart is missing: no deployment on chain ${chainId} is recorded here that would name it`,
    );
  }
  return onOtherChain(session, { key: "chain", named: network, chainId }, async (provider) => {
    const factory = await connect("QSCFactory", address, provider, session.artifacts);
    const found = await factory.tokenOf(symbol);
    if (BigInt(found) === 0n && isHome) {
      throw new TaskError(
        `chain ${chainId}, the home of ${symbol}, has no lockbox for this token: create it there first: npx hardhat qsc:lockbox ` +
          `--network ${network} --token ${symbol === "COS" ? symbol : "0x…"} --chain ${session.chainId} --counterpart ${token}`,
      );
    }
    if (BigInt(found) === 0n) {
      throw new TaskError(
        `chain ${chainId} has no token ${symbol}: create it there: ` +
          `npx hardhat qsc:create --network ${network} --home ${session.chainId} --symbol ${symbol} --name …`,
      );
    }
    // Any issuer can take a free symbol, and a counterpart can empty this end.
    const [issuer, sender] = [await factory.issuerOf(found), await session.signerAtHand()];
    if (issuer === sender?.address) return found;
    throw new TaskError(
      `--counterpart is missing: ${issuer} has created ${symbol} on chain ${chainId}, ${found}: name it if you trust its issuer`,
    );
  });
}

export interface CounterpartTerms {
  readonly chainId: bigint;
  readonly counterpart: string;
  readonly decimals: bigint;
  /** Gateway at the lane's other end. */
  readonly gateway: string;
  /** The other chain: a network of hardhat.config.ts, or a URL. */
  readonly target: string | undefined;
}

/** Refuses a counterpart that could mint what was never locked: it would empty the lockbox. */
export async function requireCounterpart(session: Session, terms: CounterpartTerms): Promise<void> {
  const { chainId, counterpart, decimals, gateway, target } = terms;
  const named = target ?? networkOf(session, chainId);
  if (named === undefined) {
    throw new TaskError(
      `the counterpart cannot be checked: name chain ${chainId} by --target, or create the lockbox all the same by --unchecked`,
    );
  }
  const reject = (reason: string): never => {
    throw new TaskError(`--counterpart ${counterpart}: ${reason}`);
  };
  const qsc = await buildCompilations(session.hre.config.paths.artifacts)("QSC");
  await onOtherChain(session, { key: "target", named, chainId }, async (provider: Provider) => {
    const code = await provider.getCode(counterpart);
    if (!isCodeOf(code, qsc)) reject(`the code there is not that of this build's QSC (checked by ${named})`);
    const there = await connect("QSC", counterpart, provider, session.artifacts);
    const home = await there.HOME_CHAIN_ID();
    if (home !== session.chainId)
      reject(`its home is chain ${home}, where more of it can be issued, and not this chain`);
    const scale = await there.decimals();
    if (scale !== decimals) reject(`it has ${scale} decimals, and the token here ${decimals}`);
    const through = await there.GATEWAY();
    if (through !== gateway) reject(`it trusts the gateway ${through}, and the lane leads to ${gateway}`);
  });
}
