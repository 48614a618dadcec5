import { ROLLUP } from "../../../protocol/abi/rollup";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import type { AttestationPeer } from "../../../runtime/ports";
import type { CertificatePeer } from "../../layer2/certifier/certificateCollector";
import { ContractView } from "../../layer2/contract/contractView";
import type { EvidenceDeps, HomeChain } from "../evidenceDeps";
import type { Intake } from "../intake";
import type { SignedContent } from "../statements";

/** How many of the newest epochs and batches are requested. Anything that claims to be newer is returned as well. */
const RECENT_EPOCHS = 4n;
const RECENT_BATCHES = 64n;
/**
 * The maximum number of new signatures that are verified per response. Each one can cost RPC requests, and a peer can
 * fill a response with signatures of random keys.
 */
export const NEW_PER_RESPONSE = 8;

export type ScannedPeer = Pick<AttestationPeer, "rotations"> & CertificatePeer;

/**
 * Searches the rotations and batch certificates that peers serve. The roles that collect them ask only while they need
 * signatures, and discard any that they did not expect.
 */
export class PeerScanner {
  constructor(
    private readonly home: HomeChain,
    private readonly peers: () => readonly ScannedPeer[],
    private readonly intake: Intake,
    private readonly deps: Pick<EvidenceDeps, "chains" | "log">,
  ) {}

  async step(signal: AbortSignal): Promise<void> {
    const peers = this.peers();
    if (peers.length === 0) return;
    const { chainId, registry, rollup, reader } = this.home;
    const block = await reader.finalized(signal);
    const epoch = await new ContractView(VALIDATOR_REGISTRY, registry, reader).read("latestEpoch", [], block, signal);
    const afterEpoch = epoch > RECENT_EPOCHS ? epoch - RECENT_EPOCHS : 0n;
    for (const { chainId: targetChainId, gateway } of this.deps.chains) {
      const target = { chainId: targetChainId, gateway };
      await this.scan(peers, signal, async (peer) =>
        (await peer.rotations({ target: targetChainId, afterEpoch }, signal)).map(({ rotation, signature }) => ({
          content: { rotation, target },
          signatures: [signature],
        })),
      );
    }
    if (rollup === undefined) return;
    const { number: head } = await new ContractView(ROLLUP, rollup, reader).read("head", [], block, signal);
    const after = head > RECENT_BATCHES ? head - RECENT_BATCHES : 0n;
    await this.scan(peers, signal, async (peer) =>
      (await peer.certificates({ after }, signal)).map(({ batchHash, number, epoch: signedIn, signature }) => ({
        content: { certificate: { batchHash, number, epoch: signedIn }, target: { chainId, rollup } },
        signatures: [signature],
      })),
    );
  }

  /** Sends one request to all peers, and offers the signatures in each response, newest first. */
  private async scan(
    peers: readonly ScannedPeer[],
    signal: AbortSignal,
    request: (peer: ScannedPeer) => Promise<readonly SignedContent[]>,
  ): Promise<void> {
    const responses = peers.map((peer) =>
      request(peer).catch((error: unknown) => {
        // The roles that depend on a peer already report it as unavailable.
        this.deps.log.debug({ peer: peer.publicUrl, error }, "peer not searched for misbehavior");
        return [];
      }),
    );
    for (const response of await Promise.all(responses)) {
      let left = NEW_PER_RESPONSE;
      for (const signed of [...response].reverse()) {
        if ((await this.intake.offer(signed, "peer", signal)) !== "known" && --left === 0) break;
      }
    }
  }
}
