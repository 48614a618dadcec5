import { ZeroAddress } from "ethers";
import { EVM_FAILURE } from "../../protocol/evmFailure";

// The one rule for receivers, which docs/concepts/receivers.md describes.

/** An ERC-20 token or the native token, paid on layer 1. Only such a payment can go to one of the network's treasuries. */
export type Payment = "token" | "native";

/** A contract's name and address. A token that has no name in a deployment file is called `token`. */
export type KnownContract = readonly [name: string, address: string | undefined];

/** What is known about a transfer without making a request. */
export interface ReceiverFacts {
  /** The network's contracts and tokens on the receiver's chain. */
  readonly contracts?: readonly KnownContract[] | undefined;
  /** Omit it for anything else, such as an item, a name, a layer 2 balance, or a mix of assets. */
  readonly payment?: Payment | undefined;
}

/** The functions of an ethers provider that show what an address is. */
export interface ReceiverChain {
  call(request: { to: string; data: string }): Promise<string>;
  getCode(address: string): Promise<string>;
  getTransactionCount?(address: string): Promise<number>;
}

/** Where more can be found out about a receiver. The check skips what is missing. */
export interface ReceiverSources extends ReceiverFacts {
  /** The chain on which the receiver is paid. */
  readonly chain?: ReceiverChain | undefined;
  /** Returns the name of the network's contract that has this runtime code, if there is one. */
  readonly nameOf?: (code: string) => string | undefined;
  /** Asks the sequencer whether an address is a guest's. Omit it for the user's own address. */
  readonly isGuest?: ((address: string) => Promise<boolean>) | undefined;
}

/** Why a receiver would lose funds. `name` is that of a {@link KnownContract}. */
export type Loss = { readonly reason: "zero" | "guest" } | { readonly reason: "contract"; readonly name: string };

/**
 * The names of the contracts that can pass on a payment that they did not ask for. A vault has no way to receive the
 * native token, so neither has a vesting wallet that pays a vault.
 */
const TREASURIES: Readonly<Record<Payment, RegExp>> = {
  token: /^(EcosystemVault|AirdropVault|\w+Vesting|StakeGovernor)$/,
  native: /^((Contributors|Advisors|Investors)Vesting|StakeGovernor)$/,
};
/** How long the sequencer can delay a payment, in milliseconds. */
const GUEST_LOOKUP_MS = 5_000;
const TOTAL_SUPPLY_CALL = "0x18160ddd";
/** `supportsInterface` with the ID of ERC-1155. */
const IS_ERC1155_CALL = `0x01ffc9a7${"d9b67a26".padEnd(64, "0")}`;

/** Returns the kind of a payment in this token. The zero address stands for the native token. */
export const paymentIn = (token: string): Payment => (token === ZeroAddress ? "native" : "token");

/** Lists the contracts that a deployment knows, followed by `own`, which holds addresses by name. */
export const withContracts = (
  own: Readonly<Record<string, string | undefined>>,
  known: readonly KnownContract[] = [],
): readonly KnownContract[] => [...known, ...Object.entries(own)];

/** An account that delegates its code (EIP-7702) has a private key, so it does not count as a contract. */
export const isContractCode = (code: string): boolean => code !== "0x" && !code.startsWith("0xef0100");

/** Returns why a receiver would lose funds, as far as that is known without a request. */
export function knownLoss(receiver: string, { contracts = [], payment }: ReceiverFacts): Loss | undefined {
  const wanted = receiver.toLowerCase().replace(/^(0x)?/, "0x");
  if (wanted === ZeroAddress) return { reason: "zero" };
  const [name] = contracts.find(([, address]) => address?.toLowerCase() === wanted) ?? [];
  if (name === undefined || (payment !== undefined && TREASURIES[payment].test(name))) return undefined;
  return { reason: "contract", name };
}

/**
 * Like {@link knownLoss}, but also asks the chain and the sequencer. It passes on the chain's errors. A sequencer that
 * fails or is slow counts as knowing no guest, because a payment on layer 1 must not depend on it.
 */
export async function findLoss(receiver: string, sources: ReceiverSources): Promise<Loss | undefined> {
  const { chain, nameOf, isGuest, payment } = sources;
  const known = knownLoss(receiver, sources);
  if (known !== undefined) return known;
  const code = (await chain?.getCode(receiver)) ?? "0x";
  if (chain !== undefined && code !== "0x") {
    if (!isContractCode(code)) return undefined;
    const name = nameOf?.(code) ?? ((await isToken(chain, receiver)) ? "token" : undefined);
    return name === undefined ? undefined : knownLoss(receiver, { contracts: [[name, receiver]], payment });
  }
  // A guest's key is discarded unused, so the sequencer is not believed about an address that has sent a transaction.
  if (isGuest === undefined || (await chain?.getTransactionCount?.(receiver))) return undefined;
  return (await falseIfUnanswered(isGuest(receiver))) ? { reason: "guest" } : undefined;
}

function falseIfUnanswered(lookup: Promise<boolean>): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(resolve, GUEST_LOOKUP_MS, false);
    void lookup.then(resolve, () => resolve(false)).finally(() => clearTimeout(timer));
  });
}

/** Returns true if a contract behaves like an ERC-20 token or a collection of ERC-1155 items. */
export async function isToken(chain: Pick<ReceiverChain, "call">, to: string): Promise<boolean> {
  const read = (data: string): Promise<string> =>
    chain.call({ to, data }).catch((error: unknown) => {
      if (EVM_FAILURE.test(`${error}`) || `${error}`.includes("CALL_EXCEPTION")) return "0x";
      throw error;
    });
  return /^0x.{64}$/.test(await read(TOTAL_SUPPLY_CALL)) || /^0x0{63}1$/.test(await read(IS_ERC1155_CALL));
}
