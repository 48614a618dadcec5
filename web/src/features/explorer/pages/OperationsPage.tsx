import type { Condition, Validators } from "../../../../../protocol/api/indexerApi";
import { chainName } from "../format";
import { useKnown } from "../known";
import { Ago, Status, Read } from "../parts";
import { Section, Table, Title } from "../../../ui/parts";
import { momentText } from "../../../ui/text";
import { t } from "../../../ui/language";

/** The translations of what the indexer measures the spread of. */
const SUBJECTS: Readonly<Record<string, string>> = {
  "Signers, by operator": t("Signers, by operator"),
  "Signers, by host": t("Signers, by host"),
  "Delegated COS, by signer": t("Delegated COS, by signer"),
  "Core nodes, by owner": t("Core nodes, by owner"),
  "Cellular nodes, by owner": t("Cellular nodes, by owner"),
};

export function OperationsPage() {
  return (
    <>
      <Title text={t("Operations")} />
      <Read<Condition[]> path="/operations">
        {(conditions) => (
          <section aria-label={t("Alerts")}>
            {conditions.every(({ level }) => level === "notice") && (
              <p class="lead">{t("All systems are operational.")}</p>
            )}
            {conditions.map(({ level, what, template = what, values, since, meaning }) => (
              <div class="card">
                <h2>
                  <Status word={level} /> {t(template, values)}
                </h2>
                <p>
                  {since !== undefined && `${t("Since {time}.", { time: momentText(since) })} `}
                  {t(meaning)}
                </p>
              </div>
            ))}
          </section>
        )}
      </Read>
      <Section title={t("Chains")}>
        <Table
          rows={useKnown().chains}
          columns={{
            [t("Chain")]: ({ name, chainId }) => `${chainName(chainId, name)} (${chainId})`,
            [t("Finalized block")]: ({ read }) =>
              read ? (
                <>
                  {read.block}, <Ago time={read.time} />
                </>
              ) : (
                t("not indexed yet")
              ),
            [t("Signers")]: ({ epoch }) =>
              epoch
                ? t("{signers} in epoch {epoch}", { signers: epoch.signers.length, epoch: epoch.epoch })
                : t("none"),
            [t("Valid until")]: ({ epoch }) => epoch && momentText(epoch.validUntil),
          }}
        />
      </Section>
      <Section title={t("Decentralization")}>
        <p>
          {t(
            "More than a third of the signers can halt messages, and two thirds can forge them. One person may control several addresses or servers.",
          )}
        </p>
        <Read<Validators> path="/validators">
          {({ spreads }) => (
            <Table
              rows={spreads.filter(({ parties }) => parties > 0)}
              columns={{
                [t("Type")]: ({ subject }) => SUBJECTS[subject] ?? subject,
                [t("Parties")]: ({ parties }) => parties,
                [t("Largest share")]: ({ largestBps }) => `${largestBps / 100}%`,
                [t("Needed for over 1/3")]: ({ third }) => third,
                [t("Needed for 2/3")]: ({ twoThirds }) => twoThirds,
              }}
            />
          )}
        </Read>
      </Section>
    </>
  );
}
