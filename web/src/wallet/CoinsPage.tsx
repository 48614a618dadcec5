import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { exitFee } from "../../../protocol/api/siteNetwork";
import { OpenTables } from "../play/pages/OpenTables";
import { coins } from "../play/coins";
import { durationText } from "../ui/text";
import { knownPasskeyPlayer, playerOfWords, type PagePlayer } from "../account/owner";
import { hasPasskeys } from "../account/passkey";
import { network, server } from "../shell/networkState";
import { collect, type Guest } from "../play/guest";
import type { Payout } from "../play/payout";
import {
  becomePlayer,
  forgetGuest,
  knownGuest,
  money,
  player,
  purse,
  refreshPurse,
  requireNetwork,
  store,
  unit,
} from "../account/player";
import { Problem, useAttempt } from "../ui/useAttempt";

const POLL_MS = 2_000;

/** Shows a player's coins, the form to withdraw them, and the recovery words. */
export function CoinsPage() {
  useEffect(() => void (document.title = "Coins · COS GameNet"), []);
  const owner = player.value;
  if (owner === undefined) return <Stranger />;
  return (
    <>
      <h1>Your coins</h1>
      <OpenTables />
      {network.value?.state === "ready" ? <Purse /> : <p class="muted">The network is starting.</p>}
      <Words owner={owner} />
    </>
  );
}

function Stranger() {
  const words = useSignal("");
  const attempt = useAttempt();
  const find = (search: () => Promise<PagePlayer>): Promise<void> =>
    attempt.run(async () => {
      player.value = await search();
    });
  return (
    <>
      <h1>Nobody has played here yet.</h1>
      <p>
        <a href="/">Choose a game</a> to begin. If you have played before, your coins are waiting:
      </p>
      {hasPasskeys() && (
        <div class="actions">
          <button onClick={() => void find(() => knownPasskeyPlayer(store))}>Use my passkey</button>
        </div>
      )}
      <form
        class="words-form"
        onSubmit={(event) => {
          event.preventDefault();
          void find(() => playerOfWords(words.value, store));
        }}
      >
        <label>
          Or type your twelve words
          <textarea
            rows={3}
            autocomplete="off"
            autocapitalize="none"
            spellcheck={false}
            value={words.value}
            onInput={({ currentTarget }) => (words.value = currentTarget.value)}
          />
        </label>
        <button disabled={words.value.trim() === ""}>Find my coins</button>
      </form>
      <Problem error={attempt.error} />
    </>
  );
}

function Purse() {
  const guest = useSignal<Guest | undefined>(undefined);
  const payouts = useSignal<readonly Payout[]>([]);
  /** Largest withdrawal that is paid at once; undefined until the sponsor was asked. */
  const most = useSignal<bigint | undefined>(undefined);
  const to = useSignal("");
  const attempt = useAttempt();

  const refresh = async (): Promise<void> => {
    const known = guest.value;
    if (known === undefined) return;
    const { mostAtOnce, payoutsOf } = await import("../play/payout");
    void mostAtOnce(server).then((wei) => (most.value = wei));
    await refreshPurse(known);
    payouts.value = await payoutsOf(server, requireNetwork(), known);
  };
  const open = (find: () => Promise<Guest | undefined>): Promise<void> =>
    attempt.run(async () => {
      guest.value = await find();
      if (guest.value !== undefined) await collect(guest.value);
      await refresh();
    });

  useEffect(() => {
    void open(knownGuest);
    const timer = setInterval(() => {
      const isDue = payouts.value.some(({ state }) => state === "waiting");
      // If the server does not answer, the last figures stay; the shell shows a notice.
      if (!document.hidden && isDue) void refresh().catch(() => undefined);
    }, POLL_MS);
    return () => clearInterval(timer);
  }, []);

  const cashOut = (known: Guest, owner: PagePlayer): Promise<void> =>
    attempt.run(async () => {
      const { cashOut: takeOut } = await import("../play/payout");
      const receiver = to.value.trim() === "" ? owner.address : to.value;
      await takeOut(server, requireNetwork(), known, owner, receiver);
      to.value = "";
      await refresh();
    });

  const [amount, known, owner] = [purse.value, guest.value, player.value];
  return (
    <>
      <p class="amount">
        <strong>{amount === undefined ? "…" : coins(amount)}</strong> {unit()}
      </p>
      {known === undefined && !attempt.isBusy && (
        <button class="primary" onClick={() => void open(() => becomePlayer({ wantsStake: false }))}>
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
          submit={() => void cashOut(known, owner)}
        />
      )}
      <Problem error={attempt.error} />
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
      <p class="muted">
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
  const attempt = useAttempt();
  const show = async (): Promise<void> => {
    words.value = await owner.words();
  };
  const isPasskey = owner.kind === "passkey";
  return (
    <section class="words">
      <h2>Keep your key</h2>
      <p>
        {isPasskey
          ? "Your passkey is your key. These twelve words are the same key on paper: whoever has them has your coins."
          : "Your key is kept in this browser alone. Write these twelve words down: whoever has them has your coins."}
      </p>
      {words.value === undefined ? (
        <button onClick={() => void attempt.run(show)}>Show my twelve words</button>
      ) : (
        <ol class="word-list">
          {words.value.split(" ").map((word, index) => (
            <li key={index}>{word}</li>
          ))}
        </ol>
      )}
      <Problem error={attempt.error} />
      {(isPasskey || words.value !== undefined) && (
        <div class="actions">
          <button class="plain" onClick={() => void attempt.run(forgetGuest)}>
            Leave this browser
          </button>
        </div>
      )}
    </section>
  );
}
