import type { IndexedAllocation, IndexedDistribution } from "../../../../protocol/apps/distribution/distributionApi";
import type { Supply } from "../../../../protocol/api/indexerApi";
import { lockedAt } from "../../../../protocol/token/allocation";
import { t } from "../../ui/language";
import { Section, Table } from "../../ui/parts";
import { amountText, dayText, percentText, type Unit } from "../../ui/text";
import { useKnown } from "../explorer/known";
import { Address, Link, Read } from "../explorer/parts";

/** Shows the allocations with which a token was created. Renders nothing if the issuer declared no distribution. */
export function Distribution({ token }: { readonly token: Supply }) {
  const home = token.contracts.find(({ isLockbox, backing }) => !isLockbox && backing !== "0");
  if (home === undefined) return null;
  return (
    <Read<IndexedDistribution> path={`/tokens/${home.chainId}/${home.address}/distribution`}>
      {({ state, allocations }) =>
        state !== "none" && (
          <Section title={t("Distribution")}>
            {state === "filled" ? (
              <Allocations rows={allocations} unit={token} issued={BigInt(token.backing)} />
            ) : (
              <p class="problem">
                {t("The issuer declared a distribution, but created the token with different allocations.")}
              </p>
            )}
          </Section>
        )
      }
    </Read>
  );
}

interface AllocationsProps {
  readonly rows: readonly IndexedAllocation[];
  readonly unit: Unit;
  readonly issued: bigint;
}

function Allocations({ rows, unit, issued }: AllocationsProps) {
  const now = Math.floor(useKnown().now);
  const total = rows.reduce((sum, { amount }) => sum + BigInt(amount), 0n);
  return (
    <>
      {issued > total && (
        <p class="problem">
          {t("An additional {amount} was issued outside this distribution.", {
            amount: amountText(issued - total, unit),
          })}
        </p>
      )}
      <Table
        rows={rows}
        columns={{
          [t("Allocation")]: ({ label, amount }) => (
            <>
              <bdi>{label}</bdi>{" "}
              <span class="muted">({percentText(Math.round((Number(amount) / Number(total)) * 10_000))})</span>
            </>
          ),
          [t("Beneficiary")]: ({ beneficiary }) => <Address id={beneficiary} />,
          [t("Amount")]: ({ amount }) => amountText(BigInt(amount), unit),
          [t("Still locked")]: (row) => amountText(lockedAt({ ...row, amount: BigInt(row.amount) }, now), unit),
          [t("Unlocks")]: (row) =>
            row.holder === row.beneficiary ? (
              t("at creation")
            ) : (
              <Link to="addresses" id={row.holder}>
                {termsText(row)}
              </Link>
            ),
        }}
      />
      <p class="muted">
        {t(
          "These locks cannot be shortened. While the issuer keeps its roles, it can freeze and pause the token, issue up to the cap, and link another chain that mints more.",
        )}
      </p>
    </>
  );
}

function termsText({ start, duration, cliff }: IndexedAllocation): string {
  const days = { start: dayText(start), end: dayText(start + duration), cliff: dayText(start + cliff) };
  if (cliff === duration) return days.end;
  return cliff === 0
    ? t("linearly from {start} to {end}", days)
    : t("linearly from {start} to {end}, with a cliff on {cliff}", days);
}
