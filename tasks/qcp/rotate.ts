import { task } from "hardhat/config";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { recoverSigner, rotationDigest, type Rotation } from "../../protocol/crosschain/header";
import { quorumOf, quorumProof } from "../../protocol/crosschain/quorum";
import { parseRotations } from "../../relayer/cassini/attestor/peerMessages";
import { commandFetch } from "../../runtime/http/fetchFor";
import type { RotationAttestation } from "../../runtime/ports";
import { formatTime } from "../explain";
import { TaskError } from "../taskError";
import { openDeployment } from "../openDeployment";
import { openSession, type Session } from "../session";
import { withCommonParams, type CommonArgs } from "../taskParams";
import { submit } from "../transactions/submit";
import { parsePeerUrls } from "../parseValues";

interface RotateArgs extends CommonArgs {
  readonly peerUrls?: string;
}

export interface RotationDone {
  readonly epoch: bigint;
  readonly signers: readonly string[];
  readonly transaction: string;
}

const REQUEST_TIMEOUT_MS = 10_000;

withCommonParams(
  task(
    "qcp:rotate",
    "Activates the next signer set. On the home chain, publishes a new epoch. On a remote chain, submits a " +
      "rotation signed by a quorum of the current set",
  ),
)
  .addOptionalParam("peerUrls", "Comma-separated public URLs of validators. Not needed on the home chain")
  .setAction(async (args: RotateArgs, hre): Promise<RotationDone> => {
    const session = await openSession(hre, args);
    const deployment = await openDeployment(session);
    return deployment.validatorRegistry === undefined
      ? rotate(session, deployment, args.peerUrls)
      : publish(session, deployment, deployment.validatorRegistry);
  });

async function publish(
  session: Session,
  { gateway }: DeployedContracts,
  registry: NonNullable<DeployedContracts["validatorRegistry"]>,
): Promise<RotationDone> {
  const from = await registry.publishableFrom();
  const now = await session.time();
  if (now < from) {
    throw new TaskError(`The next epoch is not yet due. It can be published from ${formatTime(from)} onward.`);
  }
  const signers = await registry.activeSigners();
  const call = { to: await registry.getAddress(), data: registry.interface.encodeFunctionData("publishEpoch") };
  const receipt = await submit(session, `Publish an epoch of ${signers.length} signers`, call);
  const epoch = await gateway.currentEpoch();
  session.say(`  epoch ${epoch}: ${signers.join(", ")}`);
  return { epoch, signers: [...signers], transaction: receipt.hash };
}

async function rotate(session: Session, { gateway }: DeployedContracts, list?: string): Promise<RotationDone> {
  if (list === undefined) {
    throw new TaskError(
      "--peer-urls is missing. Pass the validators' public URLs, which validator:status lists on the home chain.",
    );
  }
  const peerUrls = parsePeerUrls(list);
  const target = { chainId: session.chainId, gateway: await gateway.getAddress() };
  const current = await gateway.currentEpoch();
  const set = [...(await gateway.signersOf(current))];

  const bySigner = new Map<string, { readonly rotation: Rotation; readonly signatures: Map<string, string> }>();
  const unavailable: string[] = [];
  for (const peerUrl of peerUrls) {
    let responses: readonly RotationAttestation[];
    try {
      const asking = session.remember(peerUrl, () => ask(peerUrl, target.chainId, current));
      responses = await session.waitFor(`the relayer at ${peerUrl}`, asking);
    } catch (error) {
      unavailable.push(`${peerUrl} (${error instanceof Error ? error.message : String(error)})`);
      continue;
    }
    for (const { rotation, signature } of responses) {
      // Do not trust the identity that a peer reports. Recover the signer from the signature.
      const digest = rotationDigest(rotation, target);
      const signer = signerOf(digest, signature);
      if (signer === undefined || !set.includes(signer) || rotation.epoch <= current) continue;
      const collected = bySigner.get(digest) ?? { rotation, signatures: new Map<string, string>() };
      collected.signatures.set(signer, signature);
      bySigner.set(digest, collected);
    }
  }

  const candidates = [...bySigner.values()].sort((a, b) => Number(b.rotation.epoch - a.rotation.epoch));
  for (const { rotation, signatures } of candidates) {
    const proof = quorumProof(set, signatures);
    if (proof === undefined) continue;
    const data = gateway.interface.encodeFunctionData("rotate", [
      { ...rotation, signers: [...rotation.signers] },
      proof.signers,
      proof.signatures,
    ]);
    const what = `Rotate from epoch ${current} to ${rotation.epoch} with ${quorumOf(set.length)} of ${set.length} signatures`;
    const receipt = await submit(session, what, { to: target.gateway, data });
    return { epoch: rotation.epoch, signers: rotation.signers, transaction: receipt.hash };
  }
  const best = Math.max(0, ...candidates.map(({ signatures }) => signatures.size));
  throw new TaskError(
    `No rotation after epoch ${current} has a quorum. Collected ${best} of ${quorumOf(set.length)} signatures from ` +
      `${peerUrls.length} validator ` +
      `URLs${unavailable.length === 0 ? "" : `; no response from ${unavailable.join(", ")}`}. Try again later, or ` +
      "add URLs to --peer-urls.",
  );
}

async function ask(peerUrl: string, target: bigint, afterEpoch: bigint): Promise<readonly RotationAttestation[]> {
  const url = `${peerUrl}/rotations?target=${target}&afterEpoch=${afterEpoch}`;
  const signal = AbortSignal.timeout(REQUEST_TIMEOUT_MS);
  const response = await commandFetch(url, { method: "GET", headers: {}, signal });
  if (!response.ok) throw new Error(`HTTP ${response.status}`);
  return parseRotations(JSON.parse(await response.text()));
}

function signerOf(digest: string, signature: string): string | undefined {
  try {
    return recoverSigner(digest, signature);
  } catch {
    return undefined;
  }
}
