import type { Condition, Validators } from "../../../../../protocol/api/indexerApi";
import { chainName } from "../format";
import { useKnown } from "../known";
import { Ago, Status, Read } from "../parts";
import { Section, Table, Title } from "../../../ui/parts";
import { momentText } from "../../../ui/text";
import { t } from "../../../ui/language";

export function OperationsPage() {
  return (
    <>
      <Title text={t("Operations")} />
      <Read<Condition[]> path="/operations">
        {(conditions) => (
          <section aria-label={t("Conditions")}>
            {conditions.every(({ level }) => level === "notice") && (
              <p class="lead">{t("Nothing is halted, late or low.")}</p>
            )}
            {conditions.map(({ level, what, since, meaning }) => (
              <div class="card">
                <h2>
                  <Status word={level} /> <span lang="en">{what}</span>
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
            [t("Final block")]: ({ read }) =>
              read ? (
                <>
                  {read.block}, <Ago time={read.time} />
                </>
              ) : (
                t("not read yet")
              ),
            [t("Signers")]: ({ epoch }) =>
              epoch
                ? t("{signers} in epoch {epoch}", { signers: epoch.signers.length, epoch: epoch.epoch })
                : t("none"),
            [t("Valid until")]: ({ epoch }) => epoch && momentText(epoch.validUntil),
          }}
        />
      </Section>
      <Section title={t("Spread")}>
        <p>
          {t(
            "More than a third of the seats can stop messages, and two thirds can forge them. One person may be behind several addresses or hosts.",
          )}
        </p>
        <Read<Validators> path="/validators">
          {({ spreads }) => (
            <Table
              rows={spreads.filter(({ parties }) => parties > 0)}
              columns={{
                [t("What")]: ({ subject }) => subject,
                [t("Parties")]: ({ parties }) => parties,
                [t("The largest has")]: ({ largestBps }) => `${largestBps / 100} %`,
                [t("Fewest over a third")]: ({ third }) => third,
                [t("Fewest with two thirds")]: ({ twoThirds }) => twoThirds,
              }}
            />
          )}
        </Read>
      </Section>
    </>
  );
}
