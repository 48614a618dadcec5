import { keccak256, type Provider } from "ethers";
import { QSC_FACTORY } from "../../protocol/abi/qscFactory";
import type { ContractTypes } from "../contracts";
import { DeploymentError } from "../deploymentError";
import { eventsSince } from "../eventLogs";
import type { SourceSubject } from "./publishSources";
import type { DeploymentFile } from "../deploymentFile/deploymentFile";

type Factory = ContractTypes["QSCFactory"];

/** One token that the factory created, and in which transaction. */
export interface TokenCreation {
  readonly token: string;
  readonly symbol: string;
  readonly homeChainId: bigint;
  readonly transaction: string;
}

/** Every token that the factory created; undefined where the endpoint does not serve the logs. */
export async function tokenCreations(
  factory: Factory,
  deploymentFile: DeploymentFile,
  provider: Provider,
): Promise<readonly TokenCreation[] | undefined> {
  const events = await eventsSince(provider, deploymentFile.contracts.QSCFactory?.block ?? 0, (from, to) =>
    factory.queryFilter(factory.filters.QSCCreated(), from, to),
  );
  return events?.map(({ args, transactionHash }) => {
    const { token, symbol, homeChainId } = args;
    return { token, symbol, homeChainId, transaction: transactionHash };
  });
}

/** The tokens that the factory created in one transaction: for endpoints that keep no logs of the past. */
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

/** A created token as its source is published: with the constructor arguments that the factory was called with. */
export async function tokenSubject(
  factory: Factory,
  provider: Provider,
  { token, symbol, homeChainId, transaction }: TokenCreation,
): Promise<SourceSubject> {
  const [sent, codeHash, gateway] = [
    await provider.getTransaction(transaction),
    await factory.CREATION_CODE_HASH(),
    await factory.GATEWAY(),
  ];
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

/** Parameters of the call of the factory, found anywhere in the data: a multisig wraps the call. */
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
      // The same four bytes by chance.
    }
  }
  return undefined;
}
