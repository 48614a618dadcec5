import type { ComponentChildren } from "preact";
import { useGames } from "../../chain/games";
import { balanceText, withoutDust, type Amount } from "../../ui/text";
import { catalogueOf } from "../market/catalogue";
import { t } from "../../ui/language";

interface HoldingsProps {
  readonly title: ComponentChildren;
  /** Undefined while the amounts are loading or unavailable. */
  readonly amounts: readonly Amount[] | undefined;
  /** A token whose row is shown even if the account has none of it, so that its arrival moves nothing. */
  readonly always?: Amount;
  /** True for the home chain, from which items have to be deposited before a game can use them. */
  readonly isHome?: boolean;
}

/** Lists the tokens and items in one place, each in a row with its picture. Renders nothing for an empty place. */
export function Holdings({ title, amounts, always, isHome }: HoldingsProps) {
  const catalogue = useGames().value?.flatMap(catalogueOf);
  const held = amounts?.filter((each) => withoutDust(each.amount, each) > 0n);
  const isMissing = always && held?.every(({ symbol }) => symbol !== always.symbol);
  const rows = held && isMissing ? [always, ...held] : held;
  if (rows?.length === 0) return null;
  return (
    <li>
      <h2>{title}</h2>
      <ul class="rows">
        {rows === undefined && <li class="muted">{t("This balance is unavailable right now.")}</li>}
        {rows?.map((each) => {
          const item = catalogue?.find(({ id }) => id === each.itemId);
          return (
            <li key={`${each.symbol} ${each.itemId}`}>
              {item ? <img src={item.picture} alt="" /> : <Emblem of={each} />}
              <div>
                <strong translate={false}>{item?.name ?? each.symbol}</strong>
                {item && (
                  <small>
                    {isHome ? <a href="/market">{t("Deposit to use in {game}", { ...item })}</a> : item.game}
                  </small>
                )}
              </div>
              <strong translate={false}>{each.isItem ? `× ${each.amount}` : balanceText(each.amount, each)}</strong>
            </li>
          );
        })}
      </ul>
    </li>
  );
}

/** Hues of the tokens that every site has. Other assets get a hue from their name. */
const HUES: Readonly<Record<string, number>> = { BNB: 85, tBNB: 85, COS: 180, ETH: 275 };

/** Draws a coin for a token, or a crate for an item that has no picture. */
function Emblem({ of: { symbol, isItem } }: { readonly of: Amount }) {
  const hue = HUES[symbol] ?? [...symbol].reduce((sum, letter) => (31 * sum + letter.charCodeAt(0)) % 360, 0);
  const ink = `oklch(0.3 0.06 ${hue})`;
  return (
    <svg viewBox="0 0 40 40" aria-hidden="true" fill={`oklch(0.82 0.14 ${hue})`}>
      <rect width="40" height="40" rx={isItem ? 9 : 20} />
      <g fill="none" stroke={ink} stroke-width="1.5" stroke-linejoin="round">
        {isItem ? (
          <path d="M20 9l10 5v12l-10 5-10-5V14zM10 14l10 5 10-5M20 19v12" />
        ) : (
          <circle cx="20" cy="20" r="16" opacity="0.3" />
        )}
      </g>
      {!isItem && (
        <text x="20" y="26.5" fill={ink} font-size="18" font-weight="800" text-anchor="middle">
          {/[A-Z]/.exec(symbol)?.[0] ?? [...symbol][0]}
        </text>
      )}
    </svg>
  );
}
