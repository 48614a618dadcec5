import { ZeroAddress } from "ethers";
import type { COSTokenAbi } from "../../../protocol/abi/cosToken";
import type { LockboxAbi } from "../../../protocol/abi/lockbox";
import type { QSCAbi } from "../../../protocol/abi/qsc";
import { parseInteroperableAddress } from "../../../protocol/crosschain/message";
import type { Changes } from "../changes";
import { plus, type Movement, type Token } from "../entities";
import type { Handlers, Occurrence } from "./handler";

const idOf = ({ chainId, emitter }: Occurrence): string => `${chainId}:${emitter}`;

function change(event: Occurrence, part: (token: Token) => Partial<Token>): void {
  event.changes.update("token", idOf(event), (token) => token && { ...token, ...part(token) });
}

function add(changes: Changes, id: string, total: "backing" | "supply" | "onTheWay", amount: bigint): void {
  changes.update("token", id, (token) => token && { ...token, [total]: plus(token[total], amount) });
}

const movementOf = (event: Occurrence<"amount">): Movement => ({
  token: idOf(event),
  amount: event.text("amount"),
  time: event.time,
});

/**
 * Completes a bridge transfer when it arrives or is reclaimed. If no departure with the same amount has been indexed,
 * the arrival is stored as unmatched.
 */
function arrive(event: Occurrence<"amount">, id: string): void {
  const { changes } = event;
  const arrival = movementOf(event);
  if (event.contract === "Lockbox") add(changes, arrival.token, "backing", -BigInt(arrival.amount));
  changes.update("departure", id, (departure) => {
    if (departure?.amount !== arrival.amount) {
      changes.set("arrival", id, arrival);
      return departure;
    }
    add(changes, departure.token, "onTheWay", -BigInt(departure.amount));
    return undefined;
  });
}

/** Returns the entry in a token's `links` for the interoperable address of a counterpart. */
export function linkOf(counterpart: string, gateways: Occurrence["gateways"]): string {
  const { chainId, account } = parseInteroperableAddress(counterpart);
  // An issuer can link to any number of chains, so all chains that are not indexed share one entry.
  return gateways.has(Number(chainId)) ? `${chainId}:${account.toLowerCase()}` : "elsewhere";
}

/** Event handlers for COS, for tokens created by `QSCFactory`, and for lockboxes. */
export const TOKEN_HANDLERS: Handlers<COSTokenAbi | QSCAbi | LockboxAbi> = {
  Transfer(event) {
    const { changes, chainId, emitter: token, text } = event;
    const value = BigInt(text("value"));
    event.subjects.push(token);
    for (const [holder, gain] of [
      [text("from"), -value],
      [text("to"), value],
    ] as const) {
      if (holder === ZeroAddress) {
        add(changes, idOf(event), "supply", -gain);
        // COS is bridged through a lockbox, so every mint of this contract is new issuance.
        if (event.contract === "COSToken") add(changes, idOf(event), "backing", -gain);
        continue;
      }
      changes.update("balance", `${holder}:${idOf(event)}`, (known) => {
        const amount = plus(known?.amount, gain);
        return amount === "0" ? undefined : { chainId, token, amount };
      });
    }
  },
  Issued(event) {
    add(event.changes, idOf(event), "backing", BigInt(event.text("amount")));
  },
  Paused: (event) => change(event, () => ({ pausedSince: event.time })),
  Unpaused: (event) => change(event, () => ({ pausedSince: undefined })),
  LinkRegistered(event) {
    const link = linkOf(event.text("counterpart"), event.gateways);
    change(event, ({ links }) => ({ links: [...new Set([...links, link])] }));
  },
  Exchanged(event) {
    const { changes, text } = event;
    const id = text("sendId");
    const departure = movementOf(event);
    const { token, amount } = departure;
    event.transfers.set(id, { from: text("from"), to: `0x${text("to").slice(-40)}`, amount });
    if (event.contract === "Lockbox") add(changes, token, "backing", BigInt(amount));
    add(changes, token, "onTheWay", BigInt(amount));
    changes.set("departure", id, departure);
    // The target chain may have been indexed first, in which case the arrival is already stored.
    changes.update("arrival", id, (arrival) => {
      if (arrival?.amount !== amount) return arrival;
      changes.update("departure", id, (open) => void (open && add(changes, token, "onTheWay", -BigInt(amount))));
      return undefined;
    });
  },
  ExchangeReceived: (event) => arrive(event, event.text("receiveId")),
  Reclaimed(event) {
    arrive(event, event.text("sendId"));
    event.changes.update("message", event.text("sendId"), (known) => ({ ...known, reclaimed: event.place }));
  },
};
