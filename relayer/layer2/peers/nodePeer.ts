import { getBytes } from "ethers";
import type { z } from "zod";
import {
  ResponseTooLargeError,
  readResponseText,
  httpRequest,
  type HttpResponse,
} from "../../../runtime/http/httpRequest";
import { within } from "../../../runtime/async/abort";
import { RelayerError } from "../../../runtime/errors";
import type { SignedCertificate } from "../../../runtime/ports";
import { PEER_TIMEOUT_MS, peerUrl, type PeerRequest } from "../../role/peerRequest";
import type { CertificatePeer } from "../certifier/certificateCollector";
import type { L1QueuePeer } from "../follower/queueReader";
import { certificatesPage, entriesPage } from "../follower/nodeMessages";

/** Largest response that is read, in bytes; full pages are smaller. */
const MAX_RESPONSE_BYTES = 1_048_576;

/**
 * An HTTP client for another rollup node. It checks only the format of responses, so callers must verify their content.
 */
export class NodePeer implements CertificatePeer, L1QueuePeer {
  /**
   * @param request The function that makes HTTP requests. The default can connect to any host, so pass `peerRequest` if
   * the URL comes from the validator registry.
   */
  constructor(
    readonly publicUrl: string,
    private readonly request: PeerRequest = httpRequest,
  ) {}

  async certificates(
    { after }: { readonly after: bigint },
    signal: AbortSignal,
  ): Promise<readonly SignedCertificate[]> {
    return (await this.page(`rollup/certificates?after=${after}`, certificatesPage, signal)).certificates;
  }

  async entries(
    { from, limit }: { readonly from: bigint; readonly limit: number },
    signal: AbortSignal,
  ): Promise<ReadonlyMap<bigint, Uint8Array>> {
    const { entries } = await this.page(`rollup/entries?from=${from}&limit=${limit}`, entriesPage, signal);
    return new Map(entries.map(({ number, entry }) => [number, getBytes(entry)]));
  }

  /** Streams the node's newest snapshot. */
  async snapshot(signal: AbortSignal): Promise<AsyncIterable<Uint8Array>> {
    return (await this.get("rollup/snapshot", signal)).body;
  }

  private async page<Page extends z.ZodType>(path: string, page: Page, signal: AbortSignal): Promise<z.output<Page>> {
    const text = await within(PEER_TIMEOUT_MS, signal, async (limited) => {
      const response = await this.get(path, limited);
      return readResponseText(response, MAX_RESPONSE_BYTES).catch((error: unknown) => {
        throw error instanceof ResponseTooLargeError ? this.unusable("an oversized response", error) : error;
      });
    });
    try {
      return page.parse(JSON.parse(text));
    } catch (error) {
      throw this.unusable("a malformed response", error);
    }
  }

  private async get(path: string, signal: AbortSignal): Promise<HttpResponse> {
    const url = peerUrl(this.publicUrl, path);
    let response: HttpResponse;
    try {
      response = await this.request(url, signal);
    } catch (error) {
      signal.throwIfAborted();
      throw this.unusable("no response", error);
    }
    if (response.status === 200) return response;
    response.body.destroy();
    throw this.unusable(`HTTP status ${response.status}`);
  }

  private unusable(reason: string, cause?: unknown): RelayerError {
    return new RelayerError("ENDPOINT_UNAVAILABLE", `A rollup peer returned ${reason}`, {
      retriable: true,
      context: { peer: this.publicUrl },
      cause,
    });
  }
}
