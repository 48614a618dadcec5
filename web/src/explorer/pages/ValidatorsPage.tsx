import type { IndexedEvent, Validators } from "../../../../protocol/api/indexApi";
import { COS, amountOf, bnb } from "../format";
import { List } from "../List";
import { Address, Ago, Badge, Link, Read, Table, Title } from "../parts";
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
                Status: ({ status }) => <Badge word={status} />,
                Signer: ({ signer }) => <Address id={signer} />,
                Deposit: ({ deposit }) => amountOf(deposit, bnb()),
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
