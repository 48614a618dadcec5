import type { Condition, Validators } from "../../../../protocol/api/indexApi";
import { momentOf } from "../../shell/Halts";
import { useKnown } from "../known";
import { Ago, Badge, Read, Section, Table, Title } from "../parts";

export function OperationsPage() {
  return (
    <>
      <Title text="Operations" />
      <Read<Condition[]> path="/operations">
        {(conditions) => (
          <section aria-label="Conditions">
            {conditions.every(({ level }) => level === "notice") && <p class="lead">Nothing is halted, late or low.</p>}
            {conditions.map(({ level, what, since, meaning }) => (
              <div class="card">
                <h2>
                  <Badge word={level} /> {what}
                </h2>
                <p>
                  {since !== undefined && `Since ${momentOf(since)}. `}
                  {meaning}
                </p>
              </div>
            ))}
          </section>
        )}
      </Read>
      <Section title="Chains">
        <Table
          rows={useKnown().chains}
          columns={{
            Chain: ({ name, chainId }) => `${name} (${chainId})`,
            "Final block": ({ read }) =>
              read ? (
                <>
                  {read.block}, <Ago time={read.time} />
                </>
              ) : (
                "not read yet"
              ),
            Signers: ({ epoch }) => (epoch ? `${epoch.signers.length} in epoch ${epoch.epoch}` : "none"),
            "Valid until": ({ epoch }) => epoch && momentOf(epoch.validUntil),
          }}
        />
      </Section>
      <Section title="Spread">
        <p>
          More than a third of the seats can stop messages, and two thirds can forge them. One person may be behind
          several addresses or hosts.
        </p>
        <Read<Validators> path="/validators">
          {({ spreads }) => (
            <Table
              rows={spreads.filter(({ parties }) => parties > 0)}
              columns={{
                What: ({ subject }) => subject,
                Parties: ({ parties }) => parties,
                "The largest has": ({ largestBps }) => `${largestBps / 100} %`,
                "Fewest over a third": ({ third }) => third,
                "Fewest with two thirds": ({ twoThirds }) => twoThirds,
              }}
            />
          )}
        </Read>
      </Section>
    </>
  );
}
