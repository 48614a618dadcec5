import { readResponseText, httpRequest } from "../../../runtime/http/httpRequest";
import { within } from "../../../runtime/async/abort";
import { RelayerError } from "../../../runtime/errors";
import type { Attestation, AttestationPeer, RotationAttestation } from "../../../runtime/ports";
import { peerUrl, PEER_TIMEOUT_MS, type PeerRequest } from "../../role/peerRequest";
import { WAIT_LIMIT_MS, parseAttestations, parseRotations } from "./peerMessages";

/** Largest response that is read, in bytes; a full page is smaller. */
const MAX_RESPONSE_BYTES = 1_048_576;

type Query = Readonly<Record<string, bigint | number | string | undefined>>;

/**
 * An HTTP client for another validator's attestation API. It checks only the format of responses, so callers must
 * verify the signatures.
 */
export class HttpPeer implements AttestationPeer {
  /**
   * @param request The function that makes HTTP requests. The default can connect to any host, so pass `peerRequest` if
   * the URL comes from the validator registry.
   */
  constructor(
    readonly publicUrl: string,
    private readonly request: PeerRequest = httpRequest,
  ) {}

  async attestations(
    query: Parameters<AttestationPeer["attestations"]>[0],
    signal: AbortSignal,
  ): Promise<readonly Attestation[]> {
    const waitMs = Math.min(query.waitMs, WAIT_LIMIT_MS);
    return parseAttestations(await this.get("attestations", { ...query, waitMs }, waitMs, signal));
  }

  async rotations(
    query: Parameters<AttestationPeer["rotations"]>[0],
    signal: AbortSignal,
  ): Promise<readonly RotationAttestation[]> {
    return parseRotations(await this.get("rotations", query, 0, signal));
  }

  private async get(path: string, query: Query, waitMs: number, signal: AbortSignal): Promise<unknown> {
    const url = peerUrl(this.publicUrl, path);
    for (const [name, value] of Object.entries(query)) {
      if (value !== undefined) url.searchParams.set(name, value.toString());
    }
    try {
      return await within(waitMs + PEER_TIMEOUT_MS, signal, async (limited) => {
        const response = await this.request(url, limited);
        const text = await readResponseText(response, MAX_RESPONSE_BYTES);
        if (response.status !== 200) throw new Error(`HTTP status ${response.status}: ${text.slice(0, 200)}`);
        return JSON.parse(text) as unknown;
      });
    } catch (error) {
      if (signal.aborted) throw signal.reason;
      throw new RelayerError("ENDPOINT_UNAVAILABLE", "The peer did not respond.", {
        retriable: true,
        context: { peer: this.publicUrl, path },
        cause: error,
      });
    }
  }
}
