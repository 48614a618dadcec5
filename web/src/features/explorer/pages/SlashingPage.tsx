import type { IndexedSlashing, Statements } from "../../../../../protocol/api/indexerApi";
import { useApi } from "../../../chain/queries";
import { COS, amountOf, nativeTokenOn } from "../format";
import { List } from "../List";
import { Address, Ago, At, Status, Details, Link, Read, Staleness, type WithId } from "../parts";
import { Section, Title } from "../../../ui/parts";
import { t } from "../../../ui/language";

/** Descriptions of the values of the validator registry's `Offence` enum, in enum order. */
const OFFENCES = [
  t("signed two different sequences of messages"),
  t("signed two different sequences of acknowledgments"),
  t("signed two headers for one block"),
  t("signed two signer sets for one epoch"),
  t("signed messages that were never sent"),
  t("signed acknowledgments that were never recorded"),
  t("signed a signer set that was never published"),
  t("certified an invalid batch"),
];

/** Labels for the fields of lane headers, signer sets and batch certificates. */
const FIELDS: Readonly<Record<string, string>> = {
  source: t("Source chain"),
  sourceBlock: t("Source block"),
  epoch: t("Epoch"),
  toSeq: t("Messages sent"),
  acc: t("Message hash chain"),
  ackSeq: t("Acknowledgments recorded"),
  resAcc: t("Acknowledgment hash chain"),
  validUntil: t("Valid until (Unix time)"),
  signers: t("Signers"),
  batchHash: t("Batch"),
  number: t("Batch number"),
  chainId: t("Target chain"),
  gateway: t("Gateway"),
  rollup: t("Rollup"),
};

const lossOf = ({ deposit, bond }: IndexedSlashing): string =>
  `${amountOf(deposit, nativeTokenOn())}${bond === "0" ? "" : ` ${t("and {amount}", { amount: amountOf(bond, COS) })}`}`;

export const Slashings = () => (
  <List<IndexedSlashing>
    title={t("Slashings")}
    path="/slashings"
    columns={{
      [t("Operator")]: ({ operator }) => <Address id={operator} />,
      [t("Offense")]: ({ offence }) => OFFENCES[offence],
      [t("Penalty")]: lossOf,
      [t("Evidence")]: ({ key }) => <a href={`/explorer/slashings/${key}`}>{t("View evidence")}</a>,
      [t("When")]: ({ time }) => <Ago time={time} />,
    }}
  />
);

export const SlashingPage = ({ id }: WithId) => (
  <Read<IndexedSlashing> path={`/slashings/${id}`} what={t("slashing")}>
    {(slashing) => (
      <>
        <Title text={t("A validator {offences}", { offences: OFFENCES[slashing.offence] })} />
        <Details
          of={{
            [t("Operator")]: <Address id={slashing.operator} />,
            [t("Signing key")]: <Address id={slashing.signer} />,
            [t("Penalty")]: lossOf(slashing),
            [t("Proven")]: <At place={slashing} />,
            [t("Evidence")]: <code>{slashing.evidence}</code>,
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
  const query = useApi<Statements>(`/slashings/${id}/statements`, () => undefined);
  if (query.failure === "UNKNOWN") {
    return (
      <p>
        {t(
          "The indexer cannot read the signed statements, possibly because the proof was submitted through another contract.",
        )}
      </p>
    );
  }
  const statements = query.value ?? [];
  const differs = (name: string): boolean => new Set(statements.map(({ content }) => `${content[name]}`)).size > 1;
  return (
    <>
      <Staleness of={query} />
      <div class="two">
        {statements.map(({ content, signature }, at) => (
          <Section
            title={
              statements.length === 1
                ? t("Signed statement")
                : at === 0
                  ? t("First signed statement")
                  : t("Second signed statement")
            }
          >
            <Details
              of={{
                ...Object.fromEntries(
                  Object.entries(content).map(([name, value]) => [
                    FIELDS[name] ?? name,
                    <>
                      {differs(name) && <Status word="invalid" text={t("differs")} />} {shown(name, value)}
                    </>,
                  ]),
                ),
                [t("Signature")]: <code>{signature}</code>,
              }}
            />
          </Section>
        ))}
      </div>
    </>
  );
}
