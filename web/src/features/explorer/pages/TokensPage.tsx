import type { ComponentChildren } from "preact";
import type { Supply } from "../../../../../protocol/api/indexerApi";
import { amountOf } from "../format";
import { useKnown } from "../known";
import { Status, Link } from "../parts";
import { Title } from "../../../ui/parts";
import { t } from "../../../ui/language";

export function TokensPage() {
  return (
    <>
      <Title text={t("Token supply")} />
      <p>
        {t(
          "A bridged token is burned or locked on one chain and minted on the other. Its supply on all chains plus the amount in transit must equal the amount issued or locked.",
        )}
      </p>
      {useKnown().tokens.map((token) => (
        <Equation {...token} />
      ))}
    </>
  );
}

export function Equation({ symbol, name, decimals, contracts, backing, onTheWay, early, excess, verdict }: Supply) {
  const { nameOf } = useKnown();
  const term = (sign: string, amount: string, label: ComponentChildren) => (
    <li>
      <span class="sign">{sign}</span>{" "}
      <span>
        <strong>{amountOf(amount, { decimals, symbol: "" })}</strong> <small>{label}</small>
      </span>
    </li>
  );
  const lockbox = contracts.find(({ isLockbox }) => isLockbox);
  return (
    <div class="card">
      <h2>
        <Link to="addresses" id={contracts[0]?.address}>
          <bdi>{symbol}</bdi>
        </Link>{" "}
        <bdi class="muted">{name}</bdi> <Status word={verdict} />
      </h2>
      <ul class="equation">
        {term(
          "",
          backing,
          lockbox ? (
            <Link to="addresses" id={lockbox.address}>
              {t("locked on {chain}", { chain: nameOf(lockbox.chainId) })}
            </Link>
          ) : (
            t("issued")
          ),
        )}
        {contracts
          .filter(({ isLockbox }) => !isLockbox)
          .map(({ chainId, address, supply, pausedSince }, at) =>
            term(
              at > 0 ? "+" : excess === "0" ? "=" : "≠",
              supply,
              <>
                <Link to="addresses" id={address}>
                  {t("on {chain}", { chain: nameOf(chainId) })}
                </Link>
                {pausedSince !== undefined && `, ${t("paused")}`}
              </>,
            ),
          )}
        {term("+", onTheWay, t("in transit or reclaimable"))}
        {early !== "0" && term("−", early, t("received from blocks not indexed yet"))}
      </ul>
      {verdict === "unbalanced" && (
        <p class="problem">
          {t("{amount} was received without a matching transfer.", { amount: amountOf(excess, { decimals, symbol }) })}
        </p>
      )}
      {verdict === "unknown" && (
        <p class="muted">
          {t("The totals are incomplete because the token is linked to a contract that is not indexed.")}
        </p>
      )}
    </div>
  );
}
