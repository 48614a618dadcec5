import type { Condition, Validators } from "../../../../protocol/api/indexApi";
import { chainName } from "../format";
import { useKnown } from "../known";
import { Ago, Status, Read } from "../parts";
import { Section, Table, Title } from "../../ui/parts";
import { momentText } from "../../ui/text";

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
                  <Status word={level} /> <span lang="en">{what}</span>
                </h2>
                <p>
                  {since !== undefined && `Since ${momentText(since)}. `}
                  {t(meaning)}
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
            Chain: ({ name, chainId }) => `${chainName(chainId, name)} (${chainId})`,
            "Final block": ({ read }) =>
              read ? (
                <>
                  {read.block}, <Ago time={read.time} />
                </>
              ) : (
                "not read yet"
              ),
            Signers: ({ epoch }) => (epoch ? `${epoch.signers.length} in epoch ${epoch.epoch}` : "none"),
            "Valid until": ({ epoch }) => epoch && momentText(epoch.validUntil),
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
