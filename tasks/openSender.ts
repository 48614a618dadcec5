import { formatEther, formatUnits, type Provider } from "ethers";
import { feesOf } from "../deploy/transactions/gasPrice";
import { isBsc, nativeSymbolOf } from "../protocol/chains";
import { LOCAL_POLL_MS, POLL_MS } from "../sdk/chain/awaitReceipt";
import { CEILING_FACTOR, larger, priceOf, type Fees } from "../sdk/chain/fees";
import { CommandSender } from "../sdk/records/commandSender";
import type { Resumption } from "../sdk/records/resumeCommand";
import { askYesOrNo } from "./prompts";
import type { CommandRecord } from "../sdk/records/commandRecord";
import { directSequencer, requireSequencerUrl, type SequencerArgs } from "./sequencerClient";
import type { TaskSigner } from "./signers/accounts";
import type { WaitFor } from "./waitFor";
import { mayBeUndone } from "./safetyCalls";

/** The members of a `Session` that its sender uses. */
interface SendingSession {
  readonly network: string;
  readonly chainId: bigint;
  readonly live: boolean;
  readonly provider: Provider;
  readonly record: CommandRecord;
  readonly fees: (() => Promise<Fees>) | undefined;
  readonly isPriceFixed: boolean;
  readonly say: (line: string) => void;
  readonly waitFor: WaitFor;
  signer(): Promise<TaskSigner>;
  confirm(what: string): Promise<void>;
}

const LOCAL_WAIT = { pollMs: LOCAL_POLL_MS, timeoutMs: 60_000 };

/** The fees of a transaction, and the highest gas price of its replacement. */
export interface Offer {
  readonly fees: () => Promise<Fees>;
  readonly maxPrice: bigint;
}

/** Chooses the fees on a local chain too, where Hardhat could otherwise offer far more than was checked or shown. */
export const feesToOffer = ({ fees, provider, chainId }: SendingSession): Promise<Fees> =>
  fees?.() ?? feesOf(provider, chainId);

/** Chooses the fees of a transaction. Returns them with the text that the user must confirm, which states their ceiling. */
export async function offerFor(
  session: SendingSession,
  what: string,
  gasLimit: bigint | undefined,
  outbiddingPrice = 0n,
): Promise<Offer & { readonly question: string }> {
  const { address } = await session.signer();
  const fees = await feesToOffer(session);
  const maxPrice = larger(priceOf(fees) * (session.isPriceFixed ? 1n : CEILING_FACTOR), outbiddingPrice);
  let question = `${what}\n  as ${address} on ${session.network} (chain ${session.chainId})`;
  if (session.live && gasLimit !== undefined) {
    const costAt = (price: bigint): string => `${formatEther(gasLimit * price)} ${nativeSymbolOf(session.chainId)}`;
    question += `; its gas costs at most ${costAt(priceOf(fees))}`;
    if (maxPrice > priceOf(fees)) question += `, or ${costAt(maxPrice)} to replace a stuck transaction`;
  }
  return { fees: async () => fees, maxPrice, question };
}

/** Opens the sender of a task, which resumes any earlier run of the same command. */
export async function openSender(session: SendingSession, args: SequencerArgs): Promise<CommandSender> {
  return CommandSender.open(session.record, await session.signer(), {
    ...(session.live ? { pollMs: POLL_MS } : LOCAL_WAIT),
    needsFinality: isBsc(session.chainId),
    say: session.say,
    nonce: args.nonce,
    sequencer: () => directSequencer(session.waitFor, requireSequencerUrl(args)),
    confirmSubmission: (what) => session.confirm(what),
    mayBeUndone,
    ...involvingUser(session),
  });
}

/** Returns the prompts with which a task resumes an earlier run. */
export function involvingUser(session: SendingSession): Resumption {
  return {
    ask: askYesOrNo,
    async confirmResend(what, { gasLimit, fees }) {
      const { question, ...offer } = await offerFor(session, what, gasLimit);
      const isDearer = fees !== undefined && priceOf(fees) > offer.maxPrice;
      const note = isDearer
        ? `\n  it was signed at ${formatUnits(priceOf(fees), "gwei")} gwei, which it pays if it is pending`
        : "";
      await session.confirm(question + note);
      return offer;
    },
  };
}
