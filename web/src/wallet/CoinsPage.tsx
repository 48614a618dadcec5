import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { exitFee } from "../../../protocol/api/siteNetwork";
import { OpenTables } from "../play/pages/OpenTables";
import { coins } from "../play/coins";
import { durationText, exactText, momentText } from "../ui/text";
import { player, type PagePlayer } from "../account/owner";
import { signIn } from "../account/SignInSheet";
import { WordList } from "../account/WordList";
import { review } from "../ui/ReviewSheet";
import { network, requireNetwork, server } from "../shell/networkState";
import { collect, type Guest } from "../play/guest";
import type { Payout, PayoutTerms } from "../play/payout";
import { chainSeconds } from "../shell/server";
import { becomePlayer, forgetGuest, knownGuest, money, purse, refreshPurse, unit } from "../account/player";
import { ActionForm, Failure, useAction } from "../ui/useAction";

const POLL_MS = 2_000;

/** Shows a player's coins, the form to withdraw them, and the recovery words. */
export function CoinsPage() {
  useEffect(() => void (document.title = "Coins · COS GameNet"), []);
  const owner = player.value;
  if (owner === undefined) return <Stranger />;
  return (
    <div key={owner.address}>
      <h1>Your coins</h1>
      <OpenTables />
      {network.value?.state === "ready" ? <Purse /> : <p class="muted">The network is starting.</p>}
      <Words owner={owner} />
    </div>
  );
}

function Stranger() {
  return (
    <>
      <h1>Your coins</h1>
      <ActionForm look="primary" label="Sign in, or begin" action={async () => void (await signIn())}>
        <p>Nobody is signed in here. If you have played before, your coins are waiting.</p>
      </ActionForm>
    </>
  );
}

function Purse() {
  const guest = useSignal<Guest | undefined>(undefined);
  const payouts = useSignal<readonly Payout[]>([]);
  /** Largest withdrawal that is paid at once; undefined until the sponsor was asked. */
  const most = useSignal<bigint | undefined>(undefined);
  const to = useSignal("");
  const attempt = useAction();

  const refresh = async (): Promise<void> => {
    const known = guest.value;
    if (known === undefined) return;
    const { mostAtOnce, payoutsOf } = await import("../play/payout");
    void mostAtOnce(server).then((wei) => (most.value = wei));
    await refreshPurse(known);
    payouts.value = await payoutsOf(server, requireNetwork(), known);
  };
  const open = (find: () => Promise<Guest | undefined>): void =>
    attempt.run(async () => {
      guest.value = await find();
      if (guest.value !== undefined) await collect(guest.value);
      await refresh();
    });

  useEffect(() => {
    open(knownGuest);
    const timer = setInterval(() => {
      const isDue = payouts.value.some(({ state }) => state === "waiting");
      // If the server does not answer, the last figures stay; the shell shows a notice.
      if (!document.hidden && isDue) void refresh().catch(() => undefined);
    }, POLL_MS);
    return () => clearInterval(timer);
  }, []);

  const cashOut = (known: Guest, owner: PagePlayer): void =>
    attempt.run(async () => {
      const { cashOut: takeOut } = await import("../play/payout");
      const receiver = to.value.trim() === "" ? owner.address : to.value;
      await takeOut(server, requireNetwork(), known, owner, receiver, (terms) => reviewPayout(terms, most.value ?? 0n));
      to.value = "";
      await refresh();
    });

  const [amount, known, owner] = [purse.value, guest.value, player.value];
  return (
    <>
      <p class="amount" translate={false}>
        <strong>{amount === undefined ? "…" : coins(amount)}</strong> {unit()}
      </p>
      {known === undefined && !attempt.isBusy && (
        <button class="primary" onClick={() => open(() => becomePlayer({ wantsStake: false }))}>
          Unlock
        </button>
      )}
      {known !== undefined && owner !== undefined && (
        <PayoutForm
          to={to}
          own={owner.address}
          isBusy={attempt.isBusy}
          amount={amount ?? 0n}
          most={most.value}
          submit={() => cashOut(known, owner)}
        />
      )}
      <Failure problem={attempt.problem} />
      {payouts.value.length > 0 && <Payouts payouts={payouts.value} most={most.value} />}
      {owner !== undefined && <AddCoins address={owner.address} />}
    </>
  );
}

interface PayoutFormProps {
  /** The typed receiver. */
  readonly to: Signal<string>;
  /** The player's own address, for an empty field. */
  readonly own: string;
  readonly isBusy: boolean;
  /** Wei to pay out. */
  readonly amount: bigint;
  readonly most: bigint | undefined;
  readonly submit: () => void;
}

function PayoutForm({ to, own, isBusy, amount, most, submit }: PayoutFormProps) {
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        submit();
      }}
    >
      <label>
        Pay out to
        <input
          name="to"
          placeholder="Your own address"
          autocomplete="off"
          spellcheck={false}
          value={to.value}
          onInput={({ currentTarget }) => (to.value = currentTarget.value)}
        />
      </label>
      <p key={`${amount} ${most}`} class="muted">
        Leave it empty for <code>{own}</code>, which any wallet opens with your twelve words.
        {amount > 0n && most !== undefined && ` ${termsOf(amount, most)}`}
      </p>
      <button class="primary" disabled={isBusy || amount === 0n}>
        {isBusy ? "One moment…" : "Cash out"}
      </button>
    </form>
  );
}

const challengeTime = (): string => durationText(BigInt(requireNetwork().challengeSeconds));

/** Says what arrives, and when. */
function termsOf(amount: bigint, most: bigint): string {
  const fee = exitFee(amount, BigInt(requireNetwork().exitFee));
  if (fee !== 0n && amount <= most) return `You get ${money(amount - fee)} within a minute, which costs ${money(fee)}.`;
  const reason = fee === 0n ? "This is too little to be paid at once" : "This site cannot pay that much at once now";
  return `${reason}: it arrives after ${challengeTime()} at the latest.`;
}

function reviewPayout({ to, amount, fee }: PayoutTerms, most: bigint): Promise<void> {
  const exactly = (wei: bigint): string => exactText(wei, { symbol: unit(), decimals: 18 });
  const latest = momentText(BigInt(chainSeconds(requireNetwork()) + requireNetwork().challengeSeconds));
  const isFast = fee !== 0n && amount <= most;
  return review({
    title: `Cash out ${money(amount)}`,
    leaves: exactly(amount),
    arrives: exactly(amount - fee),
    to,
    when: isFast ? "Within a minute." : `Around ${latest}. It cannot be called back.`,
    fee: isFast || fee === 0n ? exactly(fee) : `${exactly(fee)}, only if it is paid earlier`,
  });
}

function AddCoins({ address }: { readonly address: string }) {
  return (
    <section class="words">
      <h2>Add coins</h2>
      <p>
        Send {unit()} on {requireNetwork().name} to <code>{address}</code>. Then open <a href="/bridge">Bridge</a>,
        choose your player’s key, and move them to layer 2.
      </p>
    </section>
  );
}

function Payouts({ payouts, most }: { readonly payouts: readonly Payout[]; readonly most: bigint | undefined }) {
  const isSlow = ({ state, amount }: Payout): boolean => state === "waiting" && most !== undefined && amount > most;
  return (
    <section>
      <h2>On their way, and paid</h2>
      <ul class="payouts">
        {payouts.map((payout) => (
          <li key={payout.leaf} class={payout.state === "paid" ? "paid" : ""}>
            <strong>{money(payout.amount)}</strong>
            <span>
              {PAYOUT_STATES[payout.state]}
              {isSlow(payout) && `. This site cannot pay it at once now, so it may take ${challengeTime()}`}
            </span>
            <code>{payout.to}</code>
            <a href={`/explorer/leaves/${payout.leaf}`}>Follow it in the explorer</a>
          </li>
        ))}
      </ul>
    </section>
  );
}

const PAYOUT_STATES: Readonly<Record<Payout["state"], string>> = {
  waiting: "On its way, also with this page closed",
  paid: "Paid",
  refused: "This receiver has refused a payment, and must withdraw it from the vault",
};

function Words({ owner }: { readonly owner: PagePlayer }) {
  const words = useSignal<string | undefined>(undefined);
  const attempt = useAction();
  const show = async (): Promise<void> => {
    words.value = await owner.words();
  };
  return (
    <section class="words">
      <h2>Keep your key</h2>
      <p>
        {owner.hasPasskey
          ? "Your passkey is your key. These twelve words are the same key on paper: whoever has them has your coins."
          : "This browser and your sheet of twelve words are your key: whoever has one has your coins."}
      </p>
      {words.value === undefined ? (
        <button onClick={() => attempt.run(show)}>Show my twelve words</button>
      ) : (
        <WordList words={words.value} />
      )}
      <Failure problem={attempt.problem} />

      <div class="actions">
        <button class="plain" onClick={() => attempt.run(() => forgetGuest(owner.address))}>
          Leave this browser
        </button>
      </div>
    </section>
  );
}
