import type { IndexedEvent, Validators } from "../../../../protocol/api/indexApi";
import { COS, amountOf, coinOn } from "../format";
import { List } from "../List";
import { Address, Ago, Status, Link, Read } from "../parts";
import { Table, Title } from "../../ui/parts";
import { Slashings } from "./SlashingPage";

export function ValidatorsPage() {
  return (
    <>
      <Title text="Validators" />
      <Read<Validators> path="/validators">
        {({ time, validators }) => (
          <section aria-label="Validators">
            <p>
              They sign messages and certify batches, with a deposit of their own and the COS that is delegated to them
              at stake. Read <Ago time={time} />.
            </p>
            <Table
              rows={validators}
              columns={{
                Operator: ({ operator }) => <Address id={operator} />,
                Status: ({ status }) => <Status word={status} />,
                Signer: ({ signer }) => <Address id={signer} />,
                Deposit: ({ deposit }) => amountOf(deposit, coinOn()),
                Bond: ({ bond }) => amountOf(`${BigInt(bond) / 10n ** 16n}`, { ...COS, decimals: 2 }),
                Commission: ({ commissionBps }) => `${commissionBps / 100} %`,
                Attendance: ({ sampled, missed }) =>
                  sampled === 0 ? "not sampled yet" : `${sampled - missed} of ${sampled} samples`,
              }}
            />
          </section>
        )}
      </Read>
      <Slashings />
      <List<IndexedEvent>
        title="Absences"
        path="/events?name=AttendanceMissed"
        isOptional
        columns={{
          Operator: ({ args }) => <Address id={String(args.operator)} />,
          "Samples missed": ({ args, transaction }) => (
            <Link to="transactions" id={transaction}>
              {String(args.missed)}
            </Link>
          ),
          When: ({ time }) => <Ago time={time} />,
        }}
      />
    </>
  );
}
