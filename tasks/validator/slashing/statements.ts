import { ZeroAddress, isHexString, type Provider } from "ethers";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { linesOf } from "../../../protocol/input/lines";
import { cleanText } from "../../../protocol/input/text";
import { decodeSignedCall, parseEvidence, recoverStatements } from "../../../relayer/evidence/statements";
import type { Statement } from "../../../relayer/store/statement";
import { textAt } from "../../inputFile";
import { networkOf, onOtherChain } from "../../otherChain";
import { parseChainId } from "../../parseValues";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";

export interface EvidenceArgs {
  readonly transaction?: string;
  readonly file?: string;
  readonly chain?: string;
  readonly rpc?: string;
}

interface Evidence {
  /** Where the text is from, for an error message. */
  readonly source: string;
  readonly text: string;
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
  const { transaction, rpc } = args;
  const input = transaction === undefined ? undefined : await inputOf(session, chainId, transaction, rpc);
  const inputs = input === undefined ? [] : [{ source: `--transaction ${transaction}`, text: input }];
  const lines = args.file === undefined ? [] : await fileEvidence(args.file);
  return [...inputs, ...lines].flatMap(({ source, text }) => {
    try {
      const found = isHexString(text) ? [decodeSignedCall(text, target)] : parseEvidence(text, target);
      return found.flatMap(recoverStatements);
    } catch (error) {
      throw new TaskError(
        `${source}: cannot parse the evidence. Expected one line with calldata for deliver, rotate or certify, or ` +
          "with the JSON of attestations, rotations or certificates. If a contract made the call, copy the calldata " +
          "from the transaction's trace into --file.",
        error,
      );
    }
  });
}

async function fileEvidence(path: string): Promise<readonly Evidence[]> {
  return linesOf(textAt("file", path))
    .map((line, at) => ({ source: `--file ${path}, line ${at + 1}`, text: cleanText(line) }))
    .filter(({ text }) => text !== "");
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
