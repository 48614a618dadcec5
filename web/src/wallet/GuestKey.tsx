import { useSignal } from "@preact/signals";
import { HolderError } from "../chain/holderError";
import { keyWallet } from "../chain/keyWallet";
import { moveAll } from "./moveAll";
import { isSameAddress } from "../ui/text";
import { holderOf, type Holder } from "../chain/transact";
import { player, type PagePlayer } from "../account/owner";
import { WordList } from "../account/WordList";
import { NO_REVIEW } from "../chain/review";
import { ActionForm } from "../ui/useAction";
import type { HolderProps } from "../account/wallets/HolderFrame";
import { placesOf } from "./places";

/** The recovery sheet of a guest's key, and the move from that key to a wallet. */
export function GuestKey({ holder }: HolderProps) {
  const words = useSignal<string | undefined>(undefined);
  const guest = player.value;
  if (guest === undefined) return null;
  return (
    <section class="words">
      <h2>Your player’s key</h2>
      <p>Twelve words are this key on paper. Any wallet opens it with them, with all that it has locked.</p>
      {words.value === undefined ? (
        <ActionForm label="Show my recovery sheet" action={async () => void (words.value = await guest.words())} />
      ) : (
        <>
          <div class="panel sheet">
            <h3>Recovery sheet for {location.host}</h3>
            <p>
              <code>{guest.address}</code>
            </p>
            <WordList words={words.value} />
            <p>
              Whoever has these words has your coins. To come back, sign in with them at {location.origin}, or into a
              wallet.
            </p>
          </div>
          <div class="row">
            <button onClick={() => print()}>Print</button>
            <button onClick={() => (words.value = undefined)}>Hide</button>
          </div>
        </>
      )}
      <h3>Move to a wallet</h3>
      {holder === undefined || isSameAddress(holder.address, guest.address) ? (
        <p>Connect another wallet above, and you can send it all that this key has.</p>
      ) : (
        <ActionForm look="primary" label="Move everything to this wallet" action={() => move(guest, holder)}>
          <p>
            This sends your player’s coins, tokens and items to <code>{holder.address}</code>. Pledges, stakes at tables
            and payouts on their way stay with the key, so keep its words. The games on this site go on using the key.
          </p>
        </ActionForm>
      )}
    </section>
  );
}

async function move(guest: PagePlayer, { site, address: to, review }: Holder): Promise<string> {
  const { address } = guest;
  await review({
    title: "Move everything",
    leaves: `All coins, tokens and items of ${address}`,
    to,
    when: "At once. Each transfer on a chain costs gas.",
  });
  // One prompt for all signatures.
  const secret = await guest.unlock();
  const from = holderOf(
    site,
    { address, wallet: keyWallet(site, { address, unlock: async () => secret }) },
    localStorage,
    NO_REVIEW,
  );
  const moves = placesOf(site).map(({ name, read }) =>
    read(address).then(
      (found) => moveAll(from, to, found),
      () => [`all on ${name}, which does not answer`],
    ),
  );
  const left = (await Promise.all(moves)).flat();
  if (left.length === 0) return "Everything has moved";
  throw new HolderError(
    "LEFT_BEHIND",
    `Your player’s key still has ${left.join("; ")}. Connect it and send these singly, to see why.`,
  );
}
