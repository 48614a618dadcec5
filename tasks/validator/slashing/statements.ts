import { ZeroAddress, ZeroHash, concat, dataSlice, isHexString, keccak256, type Provider } from "ethers";
import type { DeployedContracts } from "../../../deploy/deploymentFile/deployedContracts";
import { GATEWAY } from "../../../protocol/abi/gateway";
import { ROLLUP } from "../../../protocol/abi/rollup";
import { decodeDelivery } from "../../../protocol/crosschain/delivery";
import { headerDigest, recoverSigner, rotationDigest, type Target } from "../../../protocol/crosschain/header";
import { certificateDigest, type Certificate, type RollupTarget } from "../../../protocol/layer2/batches/certificate";
import { parseAttestations } from "../../../relayer/cassini/attestor/peerMessages";
import { certificatesPage } from "../../../relayer/layer2/follower/nodeMessages";
import type { Attestation, RotationAttestation } from "../../../runtime/ports";
import { networkOf, onOtherChain } from "../../otherChain";
import { fileAt, parseChainId } from "../../parseValues";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";

/** Size of the ABI-encoded batch that is the first argument of `certify`. The batch hash is the hash of these bytes. */
const BATCH_BYTES = 14 * 32;

/**
 * A lane header, signer rotation or batch certificate, together with one signature and the signer recovered from it.
 */
export type Statement =
  | Attestation
  | RotationAttestation
  | { readonly certificate: Certificate; readonly signer: string; readonly signature: string };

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
      // Append zeros, because a contract accepts calldata without its trailing padding, but ethers does not.
      return isHexString(line) ? ofCall(concat([line, ZeroHash]), target) : ofJson(JSON.parse(line), target);
    } catch (error) {
      throw new TaskError(
        `Cannot parse the evidence that starts with ${line.slice(0, 40)}…. Expected calldata for deliver, rotate ` +
          "or certify, or JSON with attestations or certificates. If a contract made the call, copy the " +
          "calldata from the transaction's trace into --file.",
        error,
      );
    }
  });
}

async function inputOf(session: Session, chainId: bigint, hash: string, rpc: string | undefined): Promise<string> {
  const read = async (provider: Provider): Promise<string> => {
    const found = isHexString(hash, 32) ? await provider.getTransaction(hash) : null;
    if (found === null)
      throw new TaskError(
        `Transaction ${hash} was not found on chain ${chainId}. Check the hash, or set --chain to the chain on which ` +
          "it was sent.",
      );
    return found.data;
  };
  if (chainId === session.chainId) return read(session.provider);
  const named = rpc ?? networkOf(session, chainId);
  if (named === undefined) throw new TaskError(`--rpc is missing. Set it to an RPC URL of chain ${chainId}.`);
  return onOtherChain(session, { key: "rpc", named, chainId }, read);
}

/**
 * Splits a quorum's concatenated 64-byte signatures into one statement per signature, each with its recovered signer.
 */
const signed = <Content>(content: Content, digest: string, signatures: string) =>
  (signatures.slice(2).match(/.{128}/g) ?? []).map((hex) => ({
    ...content,
    signature: `0x${hex}`,
    signer: recoverSigner(digest, `0x${hex}`),
  }));

function ofJson(json: object, rollup: RollupTarget): Statement[] {
  if ("certificates" in json)
    return certificatesPage
      .parse(json)
      .certificates.flatMap(({ batchHash, number, epoch, signature }) =>
        ofCertificate({ batchHash, number, epoch }, rollup, signature),
      );
  return parseAttestations(json).flatMap(({ header, target, signature }) =>
    signed({ header, target }, headerDigest(header, target), signature),
  );
}

const ofCertificate = (certificate: Certificate, rollup: RollupTarget, signatures: string): Statement[] =>
  signed({ certificate }, certificateDigest(certificate, rollup), signatures);

function ofCall(data: string, target: Target & RollupTarget): Statement[] {
  const call = GATEWAY.parseTransaction({ data });
  if (call?.name === "deliver") {
    const { header, signatures } = decodeDelivery(call.args[0]);
    return signed({ header, target }, headerDigest(header, target), signatures);
  }
  if (call?.name === "rotate") {
    const [rotation, , signatures] = call.args;
    return signed({ rotation, target }, rotationDigest(rotation, target), signatures);
  }
  const [batch, epoch, , signatures] = ROLLUP.decodeFunctionData("certify", data);
  const batchHash = keccak256(dataSlice(data, 4, 4 + BATCH_BYTES));
  return ofCertificate({ batchHash, number: batch.number, epoch }, target, signatures);
}
