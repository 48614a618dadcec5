import "../wallet.css";
import { signal, type Signal } from "@preact/signals";
import { ZeroAddress } from "ethers";
import { Positions } from "../../../account/Positions";
import { chainSeconds } from "../../../../../sdk/site/server";
import { explain } from "../../../chain/explain";
import type { Position } from "../../../chain/position";
import type { Shortfall } from "../../../chain/shortfall";
import type { ConnectedAccount } from "../../../chain/transact";
import { Failure } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { ReviewContent } from "../../../ui/ReviewSheet";
import { showSheet } from "../../../ui/Sheet";
import { exactAmount } from "../../../ui/text";
import { UserFacingError } from "../../../ui/userFacingError";
import { plansFor, type Plan, type Plans } from "./plans";
import { shortfallText } from "./shortfallText";

interface Choices extends Plans {
  /** The reason why no plans could be made, if a server was unavailable. */
  readonly problem?: string;
}

/**
 * Opens a sheet with the ways to cover a shortfall, and carries out the one that the user chooses. See `Funder`.
 * Closing the sheet stops the waiting and any further steps, but not a transfer that was already sent.
 */
export async function fund(user: ConnectedAccount, shortfall: Shortfall): Promise<void> {
  const choices = await plansFor(user, shortfall).catch(async (error: unknown): Promise<Choices> => ({
    plans: [],
    pending: [],
    problem: await explain(error),
  }));
  const closed = new AbortController();
  const status = signal<string | undefined>(undefined);
  let outcome: Promise<void> | undefined;
  const { title, sentences } = shortfallText(shortfall, choices);
  await showSheet(title, (done) => {
    const choose = (plan: Plan): void => {
      if (outcome !== undefined) return;
      status.value = t("Sending…");
      outcome = plan.run({
        signal: closed.signal,
        report: (text) => {
          status.value = text;
        },
      });
      outcome.then(done, done);
    };
    return (
      <Content
        user={user}
        shortfall={shortfall}
        choices={choices}
        sentences={sentences}
        status={status}
        choose={choose}
        leave={done}
      />
    );
  }).finally(() => closed.abort());
  if (outcome === undefined) throw new UserFacingError("CANCELLED", t("Cancelled."));
  return outcome;
}

interface SourceProps {
  readonly user: ConnectedAccount;
  readonly shortfall: Shortfall;
  /** Closes the sheet when the user follows one of its links. */
  readonly leave: () => void;
}

interface ContentProps extends SourceProps {
  readonly choices: Choices;
  readonly sentences: readonly string[];
  /** The progress of the chosen plan, or undefined until the user has chosen one. */
  readonly status: Signal<string | undefined>;
  readonly choose: (plan: Plan) => void;
}

/** Removes the link of a position, which would open a page behind the sheet. */
const withoutLink = ({ link: _, ...position }: Position): Position => position;

function Content({ choices, sentences, status, choose, ...source }: ContentProps) {
  const { plans, pending, problem } = choices;
  const text = status.value;
  return (
    <div class="funding">
      <div role="status">
        {text !== undefined && (
          <p key={text}>
            {text}
            <progress aria-label={t("Loading…")} />
          </p>
        )}
      </div>
      {text === undefined && (
        <>
          {sentences.length > 0 && <p>{sentences.join(" ")}</p>}
          <Failure problem={problem} />
          <Positions rows={pending.map(withoutLink)} now={BigInt(chainSeconds(source.user.site.network))} />
          {plans.map((plan, at) => (
            <section key={at}>
              <ReviewContent terms={plan.terms} label={plan.terms.title} confirm={() => choose(plan)} />
            </section>
          ))}
          {plans.every(({ isSlow }) => isSlow) && <OtherSources {...source} choices={choices} />}
        </>
      )}
    </div>
  );
}

/** Shows how to get funds from elsewhere, for an account whose own funds are too low or would take days to move. */
function OtherSources({
  user: { site, address },
  shortfall,
  leave,
  choices: { plans, price },
}: SourceProps & { readonly choices: Choices }) {
  const { token, amount, held } = shortfall;
  const { symbol, chain, exchange } = token;
  const look = plans.length === 0 ? "button primary" : "button";
  // The deposit page is only for the native token, so it helps with another token only if that can be bought.
  if (chain === site.home && (token.address === ZeroAddress || price !== undefined)) {
    return (
      <a class={look} href="/wallet/add" onClick={leave}>
        {t("Add funds")}
      </a>
    );
  }
  const bridge = { from: site.home.name, to: chain.name, token: symbol, amount: exactAmount(amount - held, token) };
  return (
    <>
      <p>
        {t("Send {symbol} to your address on {chain} from an exchange or another wallet, then try again.", {
          symbol,
          chain: chain.name,
        })}
      </p>
      <p>
        <code>{address}</code>
      </p>
      {exchange !== undefined && chain !== site.home && (
        <a class={look} href={`/wallet/bridge?${new URLSearchParams(bridge)}`} onClick={leave}>
          {t("Bridge to {chain}", { chain: chain.name })}
        </a>
      )}
    </>
  );
}
