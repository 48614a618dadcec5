import type { IndexedSlashing, Statements } from "../../../../protocol/api/indexApi";
import { useApi } from "../../shell/readings";
import { COS, amountOf, coinOn } from "../format";
import { List } from "../List";
import { Address, Ago, At, Status, Details, Link, Read, Staleness, type WithId } from "../parts";
import { Section, Title } from "../../ui/parts";

/** Words for the registry's `Offence`, in its order. */
const OFFENCES = [
  "signed two different sequences of messages",
  "signed two different sequences of results",
  "signed two headers for one block",
  "signed two signer sets for one epoch",
  "signed messages that were never sent",
  "signed results that were never recorded",
  "signed a signer set that was never published",
  "certified a false batch",
];

/** Words for the fields of headers, signer sets and certificates. */
const FIELDS: Readonly<Record<string, string>> = {
  source: "About chain",
  sourceBlock: "At its block",
  epoch: "Epoch",
  toSeq: "Messages sent",
  acc: "Their hash",
  ackSeq: "Results recorded",
  resAcc: "Hash of the results",
  validUntil: "Valid until, in Unix seconds",
  signers: "Signers",
  batchHash: "Batch",
  number: "Its number",
  chainId: "For chain",
  gateway: "For gateway",
  rollup: "For rollup",
};
const STATEMENTS_MS = 600_000;

const lossOf = ({ deposit, bond }: IndexedSlashing): string =>
  `${amountOf(deposit, coinOn())}${bond === "0" ? "" : ` and ${amountOf(bond, COS)}`}`;

export const Slashings = () => (
  <List<IndexedSlashing>
    title="Slashings"
    path="/slashings"
    columns={{
      Operator: ({ operator }) => <Address id={operator} />,
      Offence: ({ offence }) => OFFENCES[offence],
      Lost: lossOf,
      Evidence: ({ key }) => <a href={`/explorer/slashings/${key}`}>What it signed</a>,
      When: ({ time }) => <Ago time={time} />,
    }}
  />
);

export const SlashingPage = ({ id }: WithId) => (
  <Read<IndexedSlashing> path={`/slashings/${id}`} what="slashing">
    {(slashing) => (
      <>
        <Title text={`A validator ${OFFENCES[slashing.offence]}`} />
        <Details
          of={{
            Operator: <Address id={slashing.operator} />,
            "Its key": <Address id={slashing.signer} />,
            Lost: lossOf(slashing),
            Proven: <At place={slashing} />,
            Evidence: <code>{slashing.evidence}</code>,
          }}
        />
        <Signed id={id} />
      </>
    )}
  </Read>
);

function shown(name: string, value: unknown) {
  if (name === "batchHash") return <Link to="batches" id={value} />;
  return [value]
    .flat()
    .map((each) => <>{String(each).startsWith("0x") ? <code>{String(each)}</code> : String(each)} </>);
}

function Signed({ id }: WithId) {
  const reading = useApi<Statements>(`/slashings/${id}/statements`, STATEMENTS_MS);
  if (reading.failure === "UNKNOWN")
    return <p>The index cannot read the statements from the proof’s transaction: another contract may have sent it.</p>;
  const statements = reading.value ?? [];
  const differs = (name: string): boolean => new Set(statements.map(({ content }) => `${content[name]}`)).size > 1;
  return (
    <>
      <Staleness of={reading} />
      <div class="two">
        {statements.map(({ content, signature }, at) => (
          <Section title={statements.length === 1 ? "It signed this" : at === 0 ? "It signed this…" : "…and this"}>
            <Details
              of={{
                ...Object.fromEntries(
                  Object.entries(content).map(([name, value]) => [
                    FIELDS[name] ?? name,
                    <>
                      {differs(name) && <Status word="false" text="differs" />} {shown(name, value)}
                    </>,
                  ]),
                ),
                Signature: <code>{signature}</code>,
              }}
            />
          </Section>
        ))}
      </div>
    </>
  );
}
