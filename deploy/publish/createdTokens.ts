import { keccak256, type Provider } from "ethers";
import { QSC_FACTORY } from "../../protocol/abi/qscFactory";
import type { LogHistory } from "../../runtime/chain/logs/logHistory";
import type { ContractTypes } from "../contracts";
import { DeploymentError } from "../deploymentError";
import { firstBlockOf } from "../logHistory";
import type { SourceSubject } from "./publishSources";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";

type Factory = ContractTypes["QSCFactory"];

/** A bridgeable token (QSC) that the factory created, with the hash of the transaction that created it. */
export interface TokenCreation {
  readonly token: string;
  readonly symbol: string;
  readonly homeChainId: bigint;
  readonly transaction: string;
}

/**
 * Returns the tokens that the factory has created, and the number of older ones whose logs the RPC endpoint does not
 * serve. The search stops at the first token.
 */
export async function tokenCreations(
  factory: Factory,
  deploymentFile: DeploymentFile,
  provider: Provider,
  history: LogHistory,
): Promise<{ readonly created: readonly TokenCreation[]; readonly missing: number }> {
  const address = await factory.getAddress();
  // A contract's nonce starts at 1 and counts the contracts that it creates (EIP-161), which is one for each token.
  const count = (await provider.getTransactionCount(address)) - 1;
  if (count === 0) return { created: [], missing: 0 };
  let missing = count;
  const { logs } = await history.scan(
    { address, topics: [QSC_FACTORY.getEvent("QSCCreated").topicHash] },
    {
      from: firstBlockOf(deploymentFile, "QSCFactory"),
      until: (page) => {
        missing -= page.length;
        return missing <= 0;
      },
      isComplete: (all) => all.length >= count,
      needsNoOlder: true,
    },
  );
  const created = logs.map((log) => {
    const { token, symbol, homeChainId } = QSC_FACTORY.decodeEventLog("QSCCreated", log);
    return { token, symbol, homeChainId, transaction: log.transactionHash };
  });
  return { created, missing: Math.max(missing, 0) };
}

/**
 * Returns the tokens that the factory created in one transaction. Use this with RPC endpoints that do not serve
 * historical logs.
 */
export async function tokenCreationsIn(
  factory: Factory,
  provider: Provider,
  transaction: string,
): Promise<readonly TokenCreation[]> {
  const receipt = await provider.getTransactionReceipt(transaction);
  if (receipt === null) throw new DeploymentError(`The RPC endpoint has no receipt for transaction ${transaction}.`);
  const address = await factory.getAddress();
  return receipt.logs.flatMap((log) => {
    const event = log.address === address ? QSC_FACTORY.parseLog(log) : null;
    if (event?.name !== "QSCCreated") return [];
    const { token, symbol, homeChainId } = event.args;
    return [{ token, symbol, homeChainId, transaction }];
  });
}

/**
 * Describes a factory-created token for source verification. The constructor arguments are recovered from the calldata
 * of the transaction that created the token.
 */
export async function tokenSubject(
  factory: Factory,
  provider: Provider,
  { token, symbol, homeChainId, transaction }: TokenCreation,
): Promise<SourceSubject> {
  const sent = await provider.getTransaction(transaction);
  const codeHash = await factory.CREATION_CODE_HASH();
  const gateway = await factory.GATEWAY();
  const params = paramsIn(factory, sent?.data ?? "0x", (found, creationCode) => {
    return found.symbol === symbol && found.homeChainId === homeChainId && keccak256(creationCode) === codeHash;
  });
  const subject = { name: `QSC ${symbol}`, contract: "QSC", address: token } as const;
  return params === undefined ? { ...subject, createdBy: transaction } : { ...subject, args: [params, gateway] };
}

interface NamedParams {
  readonly symbol: string;
  readonly homeChainId: bigint;
}

/**
 * Finds the token parameters of a matching `createQSC` call. It searches all of the calldata, because a multisig wraps
 * the call in one of its own.
 */
function paramsIn(
  factory: Factory,
  data: string,
  fits: (params: NamedParams, creationCode: string) => boolean,
): unknown {
  const { selector } = factory.interface.getFunction("createQSC");
  const wanted = selector.slice(2);
  for (let at = data.indexOf(wanted); at !== -1; at = data.indexOf(wanted, at + 1)) {
    if (at % 2 !== 0) continue;
    try {
      const [params, code] = QSC_FACTORY.decodeFunctionData("createQSC", `0x${data.slice(at)}`);
      if (fits(params, code)) return params;
    } catch {
      // The selector's four bytes appeared here by chance and do not start a `createQSC` call, so keep searching.
    }
  }
  return undefined;
}
