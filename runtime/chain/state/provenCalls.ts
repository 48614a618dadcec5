import { Hardfork, Mainnet, createCustomCommon, type Common } from "@ethereumjs/common";
import { createEVM, type EVMRunCallOpts } from "@ethereumjs/evm";
import { SimpleStateManager } from "@ethereumjs/statemanager";
import { Account, Address, bytesToHex, createAddressFromString, createZeroAddress, hexToBytes } from "@ethereumjs/util";
import { getBytes, hexlify, toBeHex } from "ethers";
import { LRUCache } from "lru-cache";
import { ContractRevert } from "../../errors";
import type { VerifiedBlock } from "../../ports";
import type { ProvenAccount } from "../../../protocol/proofs/accountProof";
import type { StateProofs } from "./stateProofs";

/** Gas limit of local calls. */
const CALL_GAS = 30_000_000n;
/** Maximum number of contract functions for which the most recently read storage slots are cached. */
const CACHED_FUNCTIONS = 256;
/** Maximum number of calls whose latest result is cached. */
const CACHED_RESPONSES = 256;

const WORD_BYTES = 32;
const ZERO_ADDRESS = createZeroAddress().toString();

type Block = NonNullable<EVMRunCallOpts["block"]>;

/**
 * The storage slots that a call read, by account. The set is empty if only the account's code, balance or nonce was
 * read.
 */
type Slots = ReadonlyMap<string, ReadonlySet<string>>;

/**
 * The cached result of a call that read neither the block number nor the timestamp, together with the state that it
 * read.
 */
interface KnownResult {
  readonly returnData: string;
  readonly read: Slots;
  readonly values: string;
}

/** State at the end of one block, proven on demand as the EVM reads it. */
class ProvenState extends SimpleStateManager {
  readonly read = new Map<string, Set<string>>();
  private readonly accounts = new Map<string, Promise<ProvenAccount>>();
  private readonly storage = new Map<string, Promise<bigint>>();

  constructor(
    private readonly proofs: StateProofs,
    private readonly block: VerifiedBlock,
    private readonly signal: AbortSignal,
    /** Slots that will probably be read, requested at once with one proof per account. */
    expected: Slots,
  ) {
    super();
    for (const [account, slots] of expected) void this.prove(account, [...slots]);
  }

  override async getAccount(address: Address): Promise<Account | undefined> {
    const written = await super.getAccount(address);
    const name = address.toString();
    if (written !== undefined || name === ZERO_ADDRESS) return written;
    this.slotsOf(name);
    const { nonce, balance, codeHash } = await this.account(name);
    return new Account(nonce, balance, undefined, getBytes(codeHash));
  }

  override async getCode(address: Address): Promise<Uint8Array> {
    const name = address.toString();
    this.slotsOf(name);
    const { codeHash } = await this.account(name);
    return this.proofs.code(name, codeHash, this.signal);
  }

  override async getStorage(address: Address, key: Uint8Array): Promise<Uint8Array> {
    const name = address.toString();
    const slot = bytesToHex(key);
    this.slotsOf(name).add(slot);
    return getBytes(toBeHex(await this.value(name, slot), WORD_BYTES));
  }

  /**
   * Serializes everything that a call can observe about the given accounts and slots into one string, for comparison.
   */
  async valuesOf(read: Slots): Promise<string> {
    const ofAccounts = [...read].map(async ([name, slots]) => {
      const { nonce, balance, codeHash } = await this.account(name);
      const values = await Promise.all([...slots].map((slot) => this.value(name, slot)));
      return [nonce, balance, codeHash, ...values].join(" ");
    });
    return (await Promise.all(ofAccounts)).join("\n");
  }

  /**
   * Marks an account as read.
   * @returns The account's slots that have been read so far.
   */
  private slotsOf(name: string): Set<string> {
    return this.read.getOrInsert(name, new Set());
  }

  private value(name: string, slot: string): Promise<bigint> {
    if (!this.storage.has(name + slot)) void this.prove(name, [slot]);
    return this.storage.get(name + slot) as Promise<bigint>;
  }

  private account(name: string): Promise<ProvenAccount> {
    return this.accounts.get(name) ?? this.prove(name, []);
  }

  private prove(name: string, slots: readonly string[]): Promise<ProvenAccount> {
    const proven = this.proofs.account(name, slots, this.block, this.signal);
    if (!this.accounts.has(name)) this.accounts.set(name, proven);
    for (const [index, slot] of slots.entries()) {
      const value = proven.then(({ values }) => values[index] as bigint);
      // Avoid an unhandled rejection if the call never reads this slot.
      value.catch(() => undefined);
      this.storage.set(name + slot, value);
    }
    proven.catch(() => undefined);
    return proven;
  }
}

/**
 * Builds the block context for executing a view function. The coinbase and base fee (0 on BSC) are set to zero, and
 * earlier block hashes are unavailable.
 * @param onSeen Called when the EVM reads the block number or timestamp.
 */
function blockOf({ number, timestamp }: VerifiedBlock, onSeen: () => void): Block {
  const header = {
    get number() {
      onSeen();
      return number;
    },
    get timestamp() {
      onSeen();
      return timestamp;
    },
    coinbase: createZeroAddress(),
    difficulty: 0n,
    prevRandao: new Uint8Array(WORD_BYTES),
    gasLimit: CALL_GAS,
    baseFeePerGas: 0n,
    getBlobGasPrice: () => 1n,
  };
  return { header };
}

/**
 * Executes view functions locally over proven state, without trust in any endpoint. An `eth_call` would trust the
 * providers even with a quorum. The SDK's own EVM is not used, because it supports only the opcodes of game rules.
 */
export class ProvenCalls {
  /** Slots that the last call of each function read; the next call reads mostly the same. */
  private readonly slots = new LRUCache<string, Slots>({ max: CACHED_FUNCTIONS });
  private readonly responses = new LRUCache<string, KnownResult>({ max: CACHED_RESPONSES });
  private readonly common: Common;

  constructor(
    chainId: bigint,
    private readonly proofs: StateProofs,
  ) {
    this.common = createCustomCommon({ chainId: Number(chainId) }, Mainnet, { hardfork: Hardfork.Osaka });
  }

  /**
   * Returns the result of a call at the end of `block`. Throws a ContractRevert if it reverts. A call is not executed
   * again if proofs show that everything that it read before is the same in this block.
   */
  async call(to: string, data: string, block: VerifiedBlock, signal: AbortSignal): Promise<string> {
    const name = `${to.toLowerCase()} ${data.slice(0, 10)}`;
    const key = `${to.toLowerCase()} ${data}`;
    const known = this.responses.get(key);
    const state = new ProvenState(this.proofs, block, signal, known?.read ?? this.slots.get(name) ?? new Map());
    if (known !== undefined && (await state.valuesOf(known.read)) === known.values) return known.returnData;
    this.responses.delete(key);

    let seesBlock = false;
    // An EVM adds a listener to its `Common` and never removes it, so a shared one would retain every call's EVM.
    const evm = await createEVM({ common: this.common.copy(), stateManager: state });
    const { execResult } = await evm.runCall({
      to: createAddressFromString(to.toLowerCase()),
      data: hexToBytes(`0x${data.slice(2)}`),
      gasLimit: CALL_GAS,
      isStatic: true,
      block: blockOf(block, () => {
        seesBlock = true;
      }),
    });
    this.slots.set(name, state.read);
    const returnData = hexlify(execResult.returnValue);
    const { exceptionError } = execResult;
    if (exceptionError !== undefined) throw new ContractRevert(returnData, `the call reverts: ${exceptionError.error}`);
    if (!seesBlock) this.responses.set(key, { returnData, read: state.read, values: await state.valuesOf(state.read) });
    return returnData;
  }
}
