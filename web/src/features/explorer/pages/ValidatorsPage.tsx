import { type NamedEvent, nameFilter } from "../../../../../protocol/api/indexedEvents";
import type { Validators } from "../../../../../protocol/api/indexerApi";
import { COS, amountOf, nativeTokenOn } from "../format";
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
                "They sign messages and certify batches, with a deposit of their own and the COS that is delegated to them at stake. Read {ago}.",
                { ago: <Ago time={time} /> },
              )}
            </p>
            <Table
              rows={validators}
              columns={{
                [t("Operator")]: ({ operator }) => <Address id={operator} />,
                [t("Status")]: ({ status }) => <Status word={status} />,
                [t("Signer")]: ({ signer }) => <Address id={signer} />,
                [t("Deposit")]: ({ deposit }) => amountOf(deposit, nativeTokenOn()),
                [t("Bond")]: ({ bond }) => amountOf(`${BigInt(bond) / 10n ** 16n}`, { ...COS, decimals: 2 }),
                [t("Commission")]: ({ commissionBps }) => `${commissionBps / 100} %`,
                [t("Attendance")]: ({ checked, missed }) =>
                  checked === 0
                    ? t("not sampled yet")
                    : t("{sampled} of {sampled2} samples", { sampled: checked - missed, sampled2: checked }),
              }}
            />
          </section>
        )}
      </Read>
      <Slashings />
      <List<NamedEvent<"DowntimeLimitExceeded">>
        title={t("Absences")}
        path={`/events?${nameFilter("DowntimeLimitExceeded")}`}
        isOptional
        columns={{
          [t("Operator")]: ({ args }) => <Address id={String(args.operator)} />,
          [t("Samples missed")]: ({ args, transaction }) => (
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
