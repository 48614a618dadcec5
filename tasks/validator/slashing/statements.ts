import { ZeroAddress, isHexString, type Provider } from "ethers";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { decodeSignedCall, parseEvidence, recoverStatements } from "../../../relayer/evidence/statements";
import type { Statement } from "../../../relayer/store/statement";
import { networkOf, onOtherChain } from "../../otherChain";
import { fileAt, parseChainId } from "../../parseValues";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";

export interface EvidenceArgs {
  readonly transaction?: string;
  readonly file?: string;
  readonly chain?: string;
  readonly rpc?: string;
}

/** Extracts the signed statements from the calldata of `--transaction` and from each line of `--file`. */
export async function readStatements(
  session: Session,
  deployment: DeployedContracts,
  args: EvidenceArgs,
): Promise<Statement[]> {
  const { gateway, rollup } = deployment;
  const chainId = args.chain === undefined ? session.chainId : parseChainId("chain", args.chain);
  const address =
    chainId === session.chainId ? await gateway.getAddress() : (await gateway.laneState(chainId)).remoteGateway;
  const target = { chainId, gateway: address, rollup: (await rollup?.rollup.getAddress()) ?? ZeroAddress };
  const lines = args.file === undefined ? [] : ((await fileAt("file", args.file)).toString().match(/\S.*\S/g) ?? []);
  const inputs = args.transaction === undefined ? [] : [await inputOf(session, chainId, args.transaction, args.rpc)];
  return [...inputs, ...lines].flatMap((line) => {
    try {
      const found = isHexString(line) ? [decodeSignedCall(line, target)] : parseEvidence(line, target);
      return found.flatMap(recoverStatements);
    } catch (error) {
      throw new TaskError(
        `Cannot parse the evidence that starts with ${line.slice(0, 40)}…. Expected calldata for deliver, rotate ` +
          "or certify, or JSON with attestations, rotations or certificates. If a contract made the call, " +
          "copy the calldata from the transaction's trace into --file.",
        error,
      );
    }
  });
}

async function inputOf(session: Session, chainId: bigint, hash: string, rpc: string | undefined): Promise<string> {
  const read = async (provider: Provider): Promise<string> => {
    const found = isHexString(hash, 32) ? await provider.getTransaction(hash) : null;
    if (found === null) {
      throw new TaskError(
        `Transaction ${hash} was not found on chain ${chainId}. Check the hash, or set --chain to the chain on which ` +
          "it was sent.",
      );
    }
    return found.data;
  };
  if (chainId === session.chainId) return read(session.provider);
  const named = rpc ?? networkOf(session, chainId);
  if (named === undefined) throw new TaskError(`--rpc is missing. Set it to an RPC URL of chain ${chainId}.`);
  return onOtherChain(session, { key: "rpc", named, chainId }, read);
}
