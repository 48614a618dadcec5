import { type NamedEvent, nameFilter } from "../../../../../protocol/api/indexedEvents";
import type { Validators } from "../../../../../protocol/api/indexerApi";
import { COS, nativeTokenOn, roundedAmountOf } from "../format";
import { List } from "../List";
import { Address, Ago, Status, Link, Read } from "../parts";
import { Table, Title } from "../../../ui/parts";
import { Slashings } from "./SlashingPage";
import { rich, t } from "../../../ui/language";

export function ValidatorsPage() {
  return (
    <>
      <Title text={t("Validators")} />
      <Read<Validators> path="/validators">
        {({ time, validators }) => (
          <section aria-label={t("Validators")}>
            <p>
              {rich(
                "Validators sign messages and certify batches. Their collateral and the COS delegated to them can be slashed. Updated {ago}.",
                { ago: <Ago time={time} /> },
              )}
            </p>
            <Table
              rows={validators}
              columns={{
                [t("Operator")]: ({ operator }) => <Address id={operator} />,
                [t("Status")]: ({ status }) => <Status word={status} />,
                [t("Signer")]: ({ signer }) => <Address id={signer} />,
                [t("Collateral")]: ({ deposit }) => roundedAmountOf(deposit, nativeTokenOn()),
                [t("Delegated")]: ({ bond }) => roundedAmountOf(bond, COS),
                [t("Commission")]: ({ commissionBps }) => `${commissionBps / 100}%`,
                [t("Uptime")]: ({ checked, missed }) =>
                  checked === 0
                    ? t("not checked yet")
                    : t("{sampled} of {sampled2} signed", { sampled: checked - missed, sampled2: checked }),
              }}
            />
          </section>
        )}
      </Read>
      <Slashings />
      <List<NamedEvent<"DowntimeLimitExceeded">>
        title={t("Downtime")}
        path={`/events?${nameFilter("DowntimeLimitExceeded")}`}
        isOptional
        columns={{
          [t("Operator")]: ({ args }) => <Address id={String(args.operator)} />,
          [t("Missed checks")]: ({ args, transaction }) => (
            <Link to="transactions" id={transaction}>
              {String(args.missed)}
            </Link>
          ),
          [t("When")]: ({ time }) => <Ago time={time} />,
        }}
      />
    </>
  );
}
