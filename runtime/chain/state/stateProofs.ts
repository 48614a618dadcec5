import { keccak256 } from "ethers";
import { LRUCache } from "lru-cache";
import { EMPTY_CODE_HASH, type ProvenAccount } from "../../../protocol/proofs/accountProof";
import { hexToBytes } from "../../../protocol/hex";
import { RelayerError } from "../../errors";
import type { VerifiedBlock } from "../../ports";
import { endpointsFailed } from "../endpoints/agreement";
import type { Endpoint, EndpointPool } from "../endpoints/endpointPool";
import { bytes, toQuantity } from "../endpoints/quantity";
import { RpcError } from "../endpoints/rpc";
import { verifyAccount } from "./storageProof";

/** Contracts whose code is cached. */
const CACHED_CODES = 64;
/** The numbers of proven accounts and storage values that are cached. */
const CACHED_ACCOUNTS = 64;
const CACHED_VALUES = 2_048;

/** Reads account state and verifies it with Merkle proofs (EIP-1186), so the data can come from any RPC endpoint. */
export class StateProofs {
  private readonly codes = new LRUCache<string, Uint8Array>({ max: CACHED_CODES });
  /** Accounts by block hash and address, and values by storage root and slot. Each hash fixes everything below it. */
  private readonly accounts = new LRUCache<string, ProvenAccount>({ max: CACHED_ACCOUNTS });
  private readonly values = new LRUCache<string, bigint>({ max: CACHED_VALUES });

  constructor(
    private readonly chainId: bigint,
    private readonly pool: EndpointPool,
    /**
     * Fallback block tag for nodes that keep few historical states. Such a node may still be able to prove the
     * requested block when it is requested by this tag.
     */
    private readonly tag: string | undefined,
    private readonly onProven?: (account: string, block: VerifiedBlock, storageRoot: string) => void,
  ) {}

  /**
   * Proves an account and the values of its `slots` at the end of `block`. This needs no request if the account has been
   * proven at that block, and the slots under the same storage root.
   */
  async account(
    account: string,
    slots: readonly string[],
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<ProvenAccount> {
    const key = `${block.hash} ${account.toLowerCase()}`;
    const known = this.accounts.get(key);
    const values = slots.map((slot) => known && this.values.get(`${known.storageRoot} ${slot}`));
    const isKnown = known !== undefined && values.every((value) => value !== undefined);
    const proven = isKnown ? { ...known, values } : await this.request(account, slots, block, signal);
    this.accounts.set(key, proven);
    for (const [index, slot] of slots.entries()) this.values.set(`${proven.storageRoot} ${slot}`, proven.values[index]);
    this.onProven?.(account, block, proven.storageRoot);
    return proven;
  }

  private async request(
    account: string,
    slots: readonly string[],
    block: VerifiedBlock,
    signal: AbortSignal,
  ): Promise<ProvenAccount> {
    const { tag } = this;
    const prove = async (endpoint: Endpoint, at: string, abort: AbortSignal): Promise<ProvenAccount> =>
      verifyAccount(block.stateRoot, account, slots, await endpoint.ask("eth_getProof", [account, slots, at], abort));
    try {
      return await this.pool.first(async (endpoint, abort) => {
        try {
          return await prove(endpoint, toQuantity(block.number), abort);
        } catch (error) {
          if (error instanceof RelayerError && error.code === "PROOF_INVALID") endpoint.failed(error.message);
          if (!(error instanceof RpcError) || tag === undefined) throw error;
          // The proof is valid only if the tag still refers to the same state.
          return prove(endpoint, tag, abort).catch((later: unknown) => {
            throw later instanceof RelayerError && later.code === "PROOF_INVALID" ? error : later;
          });
        }
      }, signal);
    } catch (error) {
      const subject = `Could not get a state proof for ${account} at block ${block.number}`;
      throw endpointsFailed(error, this.chainId, "PROOF_UNAVAILABLE", subject, ["PROOF_INVALID"]);
    }
  }

  /** Contract code with a proven hash, from any endpoint. */
  async code(account: string, codeHash: string, signal: AbortSignal): Promise<Uint8Array> {
    const known = codeHash === EMPTY_CODE_HASH ? new Uint8Array() : this.codes.get(codeHash);
    if (known !== undefined) return known;
    try {
      const code = await this.pool.first(async (endpoint, abort) => {
        const found = hexToBytes(bytes(await endpoint.ask("eth_getCode", [account, "latest"], abort), "eth_getCode"));
        if (keccak256(found) === codeHash) return found;
        throw new RelayerError("PROOF_INVALID", `the code of ${account} does not match its proven code hash`, {
          retriable: true,
        });
      }, signal);
      this.codes.set(codeHash, code);
      return code;
    } catch (error) {
      throw endpointsFailed(error, this.chainId, "PROOF_UNAVAILABLE", `Could not fetch the code of ${account}`, [
        "PROOF_INVALID",
      ]);
    }
  }
}
